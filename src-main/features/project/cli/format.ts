import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { firstOfEachKind } from '#basics/text/first-of-kind.ts';
import type { Style } from '#cli/format/style.ts';
import {
  countExpectations,
  countRuns,
  failures,
  notesOf,
  notesOfRun,
  verdictOf,
  type RequestOutcome,
} from '../model/request/outcome.ts';
import type { ExperimentEnd } from './during.ts';

/** How many different failures and notes of one file a run with `--during` prints. */
const MAX_REASONS = 5;

interface Sent {
  file: string;
  outcome: RequestOutcome;
}

interface Problem {
  line: number;
  column: number;
  text: string;
}

/**
 * Formats the outcome of a request: one line for the request, one for each expectation that did not hold, and one for
 * each answer of a mock.
 */
export function outcomeLines({ file, outcome }: Sent, style: Style): string[] {
  const { name, tookMs } = outcome;
  return [
    `${wordFor([outcome], style)} ${style.strong(name)}  ${style.faint(`${file}, ${formatLength(tookMs)}`)}`,
    ...notesOfRun(outcome).map((text) => `       ${text}`),
  ];
}

/** Summarizes the runs of one request. The result is "ok" only if every expectation was checked and met. */
function wordFor(outcomes: readonly RequestOutcome[], style: Style): string {
  if (outcomes.some(({ isMet }) => !isMet)) return style.bad('failed');
  const verdicts = outcomes.map(verdictOf);
  if (verdicts.every((verdict) => verdict === 'as expected')) return style.good('ok    ');
  return style.late(verdicts.every((verdict) => verdict === 'not checked') ? 'not checked' : 'partly checked');
}

export function totalLine(all: readonly Sent[], style: Style): string {
  const outcomes = all.map(({ outcome }) => outcome);
  const runs = `${countRuns(outcomes)}.`;
  return `${outcomes.every(({ isMet }) => isMet) ? runs : style.bad(runs)} ${countExpectations(outcomes)}.`;
}

/** Says how the experiment of `--during` ended, and which faults it set. */
export function describeExperiment(end: ExperimentEnd): string[] {
  const { name, verdict, isInterrupted, faults, hasLinkFault } = end;
  const reason = verdict === null || verdict.word === 'pass' ? '' : ` ${verdict.because}`;
  return [
    `The experiment “${name}” ${isInterrupted ? 'was interrupted' : 'ended'}. Its own verdict, apart from the requests: ${verdict?.word ?? 'none'}.${reason}`,
    ...causesOf(end).map((text) => `  ${text}`),
    `Faults: ${faults.join(', ') || 'none on the servers'}.`,
    `The longest round of requests took ${formatLength(end.longestRoundMs)}. A shorter outage can fall between two messages.`,
    ...(hasLinkFault
      ? [
          'A fault of a link, even a delay, also resets its connections, at the latest when it ends. Requests can fail for that.',
        ]
      : []),
  ];
}

/** Says for each stream and consumer of the requests whether the faults hit its leader, and their client link. */
export function describeHits({ streams, consumers, clientLink }: ExperimentEnd): { text: string; isHit: boolean }[] {
  const hits = [...streams, ...consumers].map(({ name, leader, isHit, links }) => {
    const missed =
      leader === null
        ? `${name} had no known leader at the start.`
        : `No fault hit the leader of ${name} at the start, ${leader}.`;
    const node = `${leader}, the leader of ${name}`;
    const hit = links ? `A fault hit these links of ${node}: ${links.join(', ')}.` : `A fault hit ${node}.`;
    return { isHit, text: isHit ? hit : missed };
  });
  const unaimed = {
    text: 'Jetlab found no stream that the requests use, so the faults were not aimed at them.',
    isHit: false,
  };
  const ofLink = [clientLink ?? []].flat().map(({ node, isHit }) => ({
    isHit,
    text: `${isHit ? 'A' : 'No'} fault hit the client link of ${node}, through which the requests connected at the start. Mocks do not use such links.`,
  }));
  return [...ofLink, ...hits, ...(streams.length === 0 && !clientLink?.isHit ? [unaimed] : [])];
}

/** The details behind a verdict other than pass, or behind a missing one. */
function causesOf({ steps, findings, failure }: ExperimentEnd): string[] {
  return [
    ...(failure === null ? [] : [failure.message]),
    ...steps.flatMap(({ state, title, evidence }) => (state === 'failed' ? `${title}: failed. ${evidence}` : [])),
    ...findings.flatMap(({ state, kind, named }) =>
      state === 'violated' && kind === 'validity' ? named.slice(0, 3) : [],
    ),
  ];
}

/** Formats the results of the requests that were sent during an experiment, with one line for each request file. */
export function duringLines(run: ExperimentEnd, all: readonly Sent[], style: Style): string[] {
  const files = new Map<string, Sent[]>();
  for (const sent of all) files.set(sent.file, [...(files.get(sent.file) ?? []), sent]);
  return [
    '',
    ...describeExperiment(run),
    ...describeHits(run).map(({ text, isHit }) => (isHit ? text : style.late(text))),
    'Sent once before it, and then during it:',
    ...[...files].flatMap(([file, runs]) => {
      const wrong = runs.filter(({ outcome }) => !outcome.isMet);
      const word = wordFor(
        runs.map(({ outcome }) => outcome),
        style,
      );
      const line = `${word} ${file}  ${formatCountOf(runs.length, 'time')}`;
      const reasons = new Set(wrong.flatMap(({ outcome }) => outcome.steps.flatMap(failures)));
      const notes = runs.flatMap(({ outcome }) => outcome.steps.flatMap(notesOf));
      // One failure recurs with other sequences and times, so list the first of each kind before its repetitions.
      const said = [...reasons, ...notes];
      const texts = [...new Set([...firstOfEachKind(said, String), ...said])];
      const more = texts.length - MAX_REASONS;
      return [
        wrong.length === 0 ? line : `${line}, ${formatCount(wrong.length)} not as expected`,
        ...texts.slice(0, MAX_REASONS).map((text) => `       ${text}`),
        ...(more > 0 ? [`       and ${formatCount(more)} more`] : []),
      ];
    }),
  ];
}

/** Formats the output of `jetlab request check`. */
export function checkLines(
  checked: readonly { file: string; problems: readonly Problem[]; remarks: readonly Problem[] }[],
  style: Style,
): string[] {
  const lines = checked.flatMap(({ file, problems, remarks }) => [
    ...problems.map(({ line, column, text }) => `${style.bad('error  ')} ${file}:${line}:${column}  ${text}.`),
    ...remarks.map(({ line, column, text }) => `${style.late('warning')} ${file}:${line}:${column}  ${text}.`),
  ]);
  return lines.length > 0 ? lines : [`${formatCountOf(checked.length, 'file')} without mistakes.`];
}
