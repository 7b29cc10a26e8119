import { html, htmlPage } from '#basics/page/index.ts';
import { formatDateAndClock, formatLength } from '#basics/text/elapsed.ts';
import { EXAMPLE } from '../model/advice.ts';
import {
  FIGURE_TITLES,
  figuresOf,
  headlineOf,
  mistakesOf,
  partsOf,
  remarksOf,
  scopeOf,
  summaryOf,
} from '../model/format-report.ts';
import type { TrialReport } from '../model/report.ts';
import type { TrialPlan } from '../service/run/plan.ts';
import { againCommand } from './format.ts';

/** Renders the report of a trial as a single HTML page to share. The page has no script, and loads nothing. */
export function trialPage(report: TrialReport, plan: TrialPlan): string {
  const { programs, lab, startedAt, endedAt, outcome, allowed } = report;
  const played = report.situations.filter((situation) => situation.outcome !== 'skipped');
  const names = programs.map(({ name }) => name).join(', ');
  const clients = programs.map(({ language, version }) => [language, version].filter(Boolean).join(' '));
  const rows = played.map(
    (result) =>
      html`<tr>
        <td>${result.title} <span class="faint">${result.id}</span></td>
        <td class="${result.outcome}">${result.outcome}</td>
        ${figuresOf(result).map((cell) => html`<td class="number">${cell}</td>`)}
      </tr>`,
  );
  const mistakes = mistakesOf(report).map(
    ({ situation, mistake, alsoIn }) =>
      html` <h2 class="${mistake.isAllowed ? '' : 'fail'}">
          ${headlineOf(mistake)}${mistake.isAllowed ? ' (allowed)' : ''}
        </h2>
        <p class="faint">${situation.title}.${alsoIn.length === 0 ? '' : ` Also in ${alsoIn.join(', ')}.`}</p>
        <table>
          ${[...partsOf(mistake), ['Again', againCommand(situation.id, plan)] as const].map(
            ([name, text]) =>
              html`<tr>
                <td class="faint" width="90">${name}</td>
                <td>
                  ${text}${
                    name === 'Mend' && mistake.code !== null
                      ? html`<p>${EXAMPLE}</p>
                          <pre class="mono">${mistake.code}</pre>`
                      : null
                  }
                </td>
              </tr>`,
          )}
        </table>`,
  );
  const proofs = played
    .filter((result) => result.proofs.length > 0)
    .map(
      (result) =>
        html`<tr>
          <td>${result.title}</td>
          <td>${result.proofs.join(' ')}</td>
        </tr>`,
    );
  const content = html`
    <h1>Trial of ${names}</h1>
    <p class="faint">
      ${[...new Set(clients)].join(', ')} · nats-server ${lab.server ?? 'of unknown version'} on ${lab.nodes}
      ${lab.nodes === 1 ? 'node' : 'nodes'} · ${formatDateAndClock(startedAt)} · ${formatLength(endedAt - startedAt)}
    </p>
    <p class="mono">${againCommand(null, plan)}</p>
    <div class="verdict ${outcome}">
      <b>${outcome}</b>
      <p>${summaryOf(report)} ${allowed.length === 0 ? '' : `Allowed: ${allowed.join(', ')}.`}</p>
      ${scopeOf(report).map(([name, text]) => html`<p>${name}: ${text}</p>`)}
    </div>
    <table>
      <tr>
        <th>Situation</th>
        <th>Result</th>
        ${FIGURE_TITLES.map((title) => html`<th class="number">${title}</th>`)}
      </tr>
      ${rows}
    </table>
    <ul class="faint">
      ${remarksOf(report).map((text) => html`<li>${text}</li>`)}
    </ul>
    ${mistakes}
    ${
      proofs.length === 0
        ? null
        : html`<h2>Proof of the faults</h2>
            <table>
              ${proofs}
            </table>`
    }
  `;
  return htmlPage(`Trial of ${names}`, content);
}
