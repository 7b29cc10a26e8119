import { html, htmlPage, type Markup } from '#basics/page/index.ts';
import { markdownCell } from '#basics/text/markdown.ts';
import { nameOfAsset } from '#features/diagnosis/model/asset.ts';
import type { ShownRemedy } from '#features/diagnosis/model/for-target.ts';
import { CHECKS } from '../model/checks/index.ts';
import { describeChecks, describeDetail, type ShownReport } from '../model/report.ts';

const RESULTS = { ok: 'Nothing found', found: 'Found', unknown: 'Not checked' } as const;
const SEVERITY_STYLES = {
  critical: 'fail',
  warning: 'inconclusive',
  info: '',
  ok: 'holds',
  found: 'violated',
  unknown: 'unknown',
};

const commandsOf = ({ command, nats }: ShownRemedy): string[] => [command, nats].filter((item) => item !== null);

function tableOf(titles: readonly string[], rows: readonly Markup[]): Markup {
  return html`<table>
    <thead>
      <tr>
        ${titles.map((title) => html`<th>${title}</th>`)}
      </tr>
    </thead>
    <tbody>
      ${rows}
    </tbody>
  </table>`;
}

/** The result of an audit as a single HTML page without scripts, other files or network requests. */
export function auditPage({ at, findings, checks }: ShownReport): string {
  const when = new Date(at).toISOString().replace('T', ' ').slice(0, 19);
  const found = findings.map(
    ({ severity, about, code, cause, effect, evidence, ways }) =>
      html`<tr>
        <td class="${SEVERITY_STYLES[severity]}">${severity}</td>
        <td>${nameOfAsset(about)}</td>
        <td>
          <b>${cause}</b> ${effect}
          <ul>
            ${ways.map((remedy) => html`<li>${remedy.text} ${commandsOf(remedy).map((item) => html`<div class="mono">${item}</div>`)}</li>`)}
          </ul>
        </td>
        <td class="mono">${evidence.map(({ label, value }) => html`<div>${label}: ${value}</div>`)}</td>
        <td class="mono">${code}</td>
      </tr>`,
  );
  const checked = checks.map(
    (check) =>
      html`<tr>
        <td class="mono">${check.code}</td>
        <td>${check.title}</td>
        <td class="${SEVERITY_STYLES[check.result]}">${RESULTS[check.result]}</td>
        <td>${describeDetail(check)}</td>
        <td>${CHECKS.find(({ code }) => code === check.code)?.how ?? ''}</td>
      </tr>`,
  );
  const content = html`
    <h1>Audit of a NATS cluster</h1>
    <p class="faint">${when} UTC</p>
    <h2>Findings</h2>
    ${found.length === 0 ? html`<p>No findings.</p>` : tableOf(['Severity', 'About', 'Finding', 'Evidence', 'Code'], found)}
    <h2>Checks</h2>
    <p>${describeChecks(checks)}</p>
    ${tableOf(['Code', 'Looks for', 'Result', 'Figures or reason', 'How'], checked)}
  `;
  return htmlPage(`Audit of a NATS cluster, ${when}`, content);
}

/** The result of an audit as Markdown. */
export function auditMarkdown({ at, findings, checks }: ShownReport): string {
  const row = (...cells: string[]): string => `| ${cells.map(markdownCell).join(' | ')} |`;
  const rows = findings.map(({ severity, about, code, cause, effect, evidence }) =>
    row(
      severity,
      nameOfAsset(about),
      `${cause} ${effect}`,
      evidence.map(({ label, value }) => `${label}: ${value}`).join(', '),
      code,
    ),
  );
  return [
    `# Audit of a NATS cluster\n\n${new Date(at).toISOString()}\n\n## Findings\n`,
    ...(rows.length === 0
      ? ['No findings.']
      : ['| severity | about | finding | evidence | code |\n|---|---|---|---|---|', ...rows]),
    ...(findings.some(({ ways }) => ways.length > 0) ? ['\n## What to do', ...findings.flatMap(remediesMarkdown)] : []),
    `\n## Checks\n\n${describeChecks(checks)}\n\n| code | looks for | result | figures or reason |\n|---|---|---|---|`,
    ...checks.map((check) => row(check.code, check.title, RESULTS[check.result], describeDetail(check))),
    '',
  ].join('\n');
}

function remediesMarkdown({ about, code, ways }: ShownReport['findings'][number]): string[] {
  if (ways.length === 0) return [];
  // Use an indented code block, because a name in the command could close a fenced one.
  const block = (command: string): string => `\n${command.replaceAll(/^/gm, '      ')}\n`;
  return [
    `\n### ${markdownCell(nameOfAsset(about))}, ${code}\n`,
    ...ways.flatMap((remedy) => [`- ${markdownCell(remedy.text)}`, ...commandsOf(remedy).map(block)]),
  ];
}
