import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { junitReport } from '#basics/text/junit.ts';
import { formatMessage } from '#broker/cluster/fault/model/format-trip.ts';
import type { Harm } from '#broker/observe/verdict/model/verdict.ts';
import { COUNTED, countOf } from './checks.ts';
import type { ExplainedMistake, SituationResult, TrialReport } from './report.ts';

export const FIGURE_TITLES = ['Went on', 'Longest pause', 'Lost', 'Stored twice', 'Handled twice', 'Out of order'];

/**
 * Returns the table cells of a situation, one for each column in `FIGURE_TITLES`. A dash means that a check does not
 * apply. A question mark means that the check was not made.
 */
export function figuresOf({ wentOn, verdict, skipped, checks }: SituationResult): string[] {
  if (verdict === null || skipped !== null) return FIGURE_TITLES.map(() => (skipped === null ? '?' : '–'));
  return [
    wentOn === null ? '–' : wentOn ? 'yes' : 'no',
    wentOn === false ? '–' : formatLength(verdict.longestPauseMs),
    ...COUNTED.map((harm) => {
      const result = checks[harm]?.result;
      return result === undefined ? '–' : result === 'not-checked' ? '?' : formatCount(countOf(harm, verdict));
    }),
  ];
}

const HARM_LABELS: Record<Harm, (messages: string) => string> = {
  lost: (messages) => `lost ${messages}`,
  'stored-twice': (messages) => `stored ${messages} twice`,
  'handled-twice': (messages) => `handled ${messages} twice`,
  'out-of-order': (messages) => `had ${messages} out of order`,
  'no-backoff': (messages) => `retried ${messages} without a pause`,
  stuck: () => 'did not go on',
  'two-holders': () => 'had two holders of one lease',
  'check-failed': () => 'failed your check',
};

/** The headline of a mistake, such as "orders-api stored 1 message twice". */
export function headlineOf({ program, harm, count }: ExplainedMistake): string {
  return `${program} ${HARM_LABELS[harm](formatCountOf(count, 'message'))}`;
}

/** Returns the paragraphs that explain a mistake, as pairs of label and text. The code example is left out. */
export function partsOf({ message, count, did, why, mend }: ExplainedMistake): [string, string][] {
  const example: [string, string][] =
    message === null ? [] : [[count === 1 ? 'Message' : 'First', formatMessage(message)]];
  return [...example, ['What', did], ['Why', why], ['Mend', mend]];
}

/** Lists each distinct mistake once, with the first situation that shows it and the ids of the others (`alsoIn`). */
export function mistakesOf({ situations }: TrialReport) {
  const all = situations.flatMap((situation) => situation.mistakes.map((mistake) => ({ situation, mistake })));
  const groups = [...Map.groupBy(all, ({ mistake }) => `${mistake.program} ${mistake.kind}`).values()];
  return groups
    .flatMap(([first, ...rest]) => (first ? [{ ...first, alsoIn: rest.map(({ situation }) => situation.id) }] : []))
    .toSorted((a, b) => Number(a.mistake.isAllowed) - Number(b.mistake.isAllowed));
}

/** Returns the notes that accompany the result table: which situations were skipped, and what could not be observed. */
export function remarksOf({ situations, fed, notes }: TrialReport): string[] {
  // Do not list these two situations as skipped: they apply to few programs, so nearly every report would name them.
  const usual = situations.filter(({ id }) => id !== 'holder-stalled' && id !== 'node-killed');
  const skipped = Map.groupBy(situations.length > 2 ? usual : situations, (situation) => situation.skipped);
  const unknown = Map.groupBy(
    situations.flatMap(({ id, unknown: texts }) => texts.map((text) => ({ id, text }))),
    ({ text }) => text,
  );
  return [
    ...(fed.length === 0 ? [] : [`Jetlab sent the messages on ${fed.join(', ')}.`]),
    ...notes,
    ...[...skipped].flatMap(([why, all]) =>
      why === null ? [] : [`Not played: ${all.map(({ id }) => id).join(', ')}. ${why}`],
    ),
    ...[...unknown].map(([text, all]) => `${all.map(({ id }) => id).join(', ')}: ${text}`),
  ];
}

/** What the trial has proved and what it has not, as labelled paragraphs. */
export function scopeOf({ proved, notProved }: TrialReport): [string, string][] {
  const parts = { Proved: proved.join(' '), 'Not proved': notProved.join(' ') };
  return Object.entries(parts).filter(([, text]) => text !== '');
}

/** The summary of a trial, such as "orders-api failed 2 of 6 situations." */
export function summaryOf({ outcome, programs, situations }: TrialReport): string {
  const names = programs.map(({ name }) => name).join(', ');
  const played = situations.filter((situation) => situation.outcome !== 'skipped');
  const count = (word: string) =>
    `${played.filter((result) => result.outcome === word).length} of ${formatCountOf(played.length, 'situation')}`;
  if (outcome === 'fail') return `${names} failed ${count('fail')}.`;
  if (outcome === 'pass') return `${names} passed ${count('pass')}.`;
  return played.length > 1 && played.some((result) => result.outcome === 'unknown')
    ? `Jetlab found no mistake of ${names}, but cannot judge ${count('unknown')}.`
    : `Jetlab could play no fault on ${names}.`;
}

/** Returns a JUnit XML report with a test case for each situation. A situation that cannot be judged is an error. */
export function trialJunit(report: TrialReport): string {
  const name = report.programs.map((program) => program.name).join(', ');
  const cases = report.situations.map(({ id, title, tookMs, outcome, mistakes, unknown, skipped }) => ({
    name: `${id}: ${title}`,
    tookMs,
    skipped: outcome === 'skipped' ? skipped : null,
    failures: mistakes
      .filter(({ isAllowed }) => !isAllowed)
      .flatMap((mistake) => [headlineOf(mistake), ...partsOf(mistake).map((part) => part.join(': '))]),
    errors: outcome === 'unknown' ? unknown : [],
  }));
  return junitReport('jetlab try', [{ name, at: report.startedAt, tookMs: report.endedAt - report.startedAt, cases }]);
}
