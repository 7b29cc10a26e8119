import { html, htmlPage, type Markup } from '#basics/page/index.ts';
import { formatCount } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { InvariantResult } from '../../model/experiment-verdict.ts';
import type { ExperimentRun, GapStory, StepStatus } from '../../model/experiment.ts';
import type { ReportFile } from '../report-file.ts';
import { drawChart, latencyGrid, rateGrid } from './chart.ts';

/** Renders a report as a single HTML page that needs no scripts, other files or network requests. */
export function reportPage(report: ReportFile): string {
  const { run, verdict, made, experiment } = report;
  const when = new Date(run.startedAt).toISOString().replace('T', ' ').slice(0, 19);
  const content = html`
    <h1>${run.name}</h1>
    <p class="faint">
      Run ${run.number} (${run.runId}), seed ${run.seed}, ${when} UTC. nats-server ${made.natsServer}, Jetlab
      ${made.jetlab}, ${made.platform}, ${made.cores} cores.
    </p>
    <section class="verdict ${verdict.word}">
      <b>${verdict.word}</b>
      <p>${verdict.because}</p>
    </section>
    <h2>Hypothesis</h2>
    <p>${run.hypothesis}</p>
    ${paragraphs(run.explanation)}
    <h2>Figures</h2>
    ${figures(run)}
    <h2>What happened</h2>
    ${charts(run)} ${run.why ? story(run.why) : null}
    <h2>Verdict by invariant</h2>
    ${invariants(verdict.findings)}
    <h2>What this run does not show</h2>
    <ul>
      ${verdict.cannotSay.map((sentence) => html`<li>${sentence}</li>`)}
    </ul>
    <h2>Steps</h2>
    ${steps(run.steps)}
    <h2>Faults</h2>
    ${faults(report)}
    <h2>The experiment</h2>
    <pre class="mono">${experiment}</pre>
    <p class="faint">
      The JSON file of this run contains its complete history.
      <span class="mono">jetlab experiment verify FILE</span>
      checks it again.
    </p>
  `;
  return htmlPage(`${run.name}: ${verdict.word}`, content);
}

function paragraphs(text: string): readonly Markup[] {
  const blocks = text.split(/\n\s*\n/).filter((block) => block.trim() !== '');
  return blocks.map((block) => html`<p>${block.replaceAll(/\s+/g, ' ').trim()}</p>`);
}

function figures({ figures: counts }: ExperimentRun): Markup {
  const all: [string, string][] = [
    [formatCount(counts.acked), 'acked'],
    [formatCount(counts.lost), 'lost'],
    [formatCount(counts.duplicated), 'duplicated'],
    [formatLength(counts.unavailableMs), 'unavailable at most'],
    [formatCount(counts.retriedThenAcked), 'retried, then acked'],
  ];
  return html`<dl class="figures">
    ${all.map(
      ([value, name]) =>
        html`<div>
          <dd>${value}</dd>
          <dt>${name}</dt>
        </div>`,
    )}
  </dl>`;
}

function charts({ samples, bands, marks, lengthMs }: ExperimentRun): Markup {
  const elections = marks.filter(
    (mark) => mark.kind === 'elected' && mark.at > 0 && mark.at < (samples.at(-1)?.at ?? 0),
  );
  const common = { lengthMs: Math.min(lengthMs, (samples.at(-1)?.at ?? lengthMs) + 500), bands, marks: elections };
  const latency = drawChart({
    ...common,
    title: 'Publish latency, p50 and p99, on a logarithmic scale',
    height: 170,
    grid: latencyGrid(samples),
    scale: 'log',
    lines: [
      { variant: 'second', values: samples.map(({ at, p99Ms }) => ({ at, value: p99Ms })) },
      { variant: 'first', values: samples.map(({ at, p50Ms }) => ({ at, value: p50Ms })) },
    ],
    hasTimes: false,
  });
  const throughput = drawChart({
    ...common,
    title: 'Acked messages per second',
    height: 110,
    grid: rateGrid(samples),
    scale: 'linear',
    lines: [{ variant: 'area', values: samples.map(({ at, ackedPerSecond }) => ({ at, value: ackedPerSecond })) }],
    hasTimes: true,
  });
  return html`<figure>
    <figcaption>
      Publish latency: p50 as a line, p99 dashed, logarithmic. Hatched: a fault. Red: no leader with a quorum.
    </figcaption>
    ${latency}
    <figcaption>Acked messages per second</figcaption>
    ${throughput}
  </figure>`;
}

const PART_COLOURS: Record<GapStory['parts'][number]['what'], string> = {
  before: 'var(--line-2)',
  fault: 'var(--fault)',
  waiting: 'var(--late)',
  client: 'var(--series-1)',
  unknown: 'var(--text-3)',
};

function story({ lengthMs, publisher, parts, text }: GapStory): Markup {
  const bars = parts.map(({ ms, what, title }) => {
    return html`<span
      style="width:${((100 * ms) / lengthMs).toFixed(1)}%;background:${PART_COLOURS[what]}"
      title="${title}"
    ></span>`;
  });
  return html`<h2>Why ${publisher} had no ack for ${formatLength(lengthMs)}</h2>
    <p>${text}</p>
    <div class="bar">${bars}</div>`;
}

const STATE_LABELS: Record<InvariantResult['state'], string> = {
  holds: 'Holds',
  violated: 'Violated',
  unknown: 'Not known',
  'not-asked': 'Not asked',
};

function invariants(all: readonly InvariantResult[]): Markup {
  const rows = all.map(({ title, state, text, named, count }) => {
    const names = named.map((name) => html`<li class="mono">${name}</li>`);
    const more =
      count > named.length ? html`<li class="faint">and ${formatCount(count - named.length)} more</li>` : null;
    return html`<tr>
      <td>${title}</td>
      <td class="${state}">${STATE_LABELS[state]}</td>
      <td>
        ${text}${
          named.length > 0
            ? html`<ul>
                ${names}${more}
              </ul>`
            : null
        }
      </td>
    </tr>`;
  });
  return html`<table>
    <thead>
      <tr>
        <th>Invariant</th>
        <th>State</th>
        <th>Evidence</th>
      </tr>
    </thead>
    <tbody>
      ${rows}
    </tbody>
  </table>`;
}

function steps(all: readonly StepStatus[]): Markup {
  const rows = all.map(({ title, state, startedAt, tookMs, evidence }) => {
    return html`<tr>
      <td class="number">${startedAt === null ? '' : `${(startedAt / 1_000).toFixed(1)} s`}</td>
      <td>${title}</td>
      <td class="${state}">${state}</td>
      <td class="number">${tookMs === null ? '' : formatLength(tookMs)}</td>
      <td>${evidence}</td>
    </tr>`;
  });
  return html`<table>
    <thead>
      <tr>
        <th>At</th>
        <th>Step</th>
        <th>State</th>
        <th>Took</th>
        <th>Evidence</th>
      </tr>
    </thead>
    <tbody>
      ${rows}
    </tbody>
  </table>`;
}

function faults({ history }: ReportFile): Markup {
  const rows = history.faults.map(({ title, startedAt, endedAt, proof, healed }) => {
    const length = endedAt === null ? 'still set' : formatLength(endedAt - startedAt);
    return html`<tr>
      <td class="number">${(startedAt / 1_000).toFixed(1)} s</td>
      <td>${title}</td>
      <td class="number">${length}</td>
      <td class="${proof.state === 'proved' ? 'holds' : 'unproved'}">${proof.state}</td>
      <td>${proof.evidence}</td>
      <td>${healed === null ? '–' : healed.evidence}</td>
    </tr>`;
  });
  return html`<table>
    <thead>
      <tr>
        <th>At</th>
        <th>Fault</th>
        <th>Lasted</th>
        <th>Proof</th>
        <th>Evidence</th>
        <th>Recovery</th>
      </tr>
    </thead>
    <tbody>
      ${rows}
    </tbody>
  </table>`;
}
