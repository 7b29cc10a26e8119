import { z } from 'zod';
import { found, notChecked, ruledOut, type CheckResult } from '#basics/check/check-result.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { PublishResult } from '#features/message/model/publish.ts';
import { whoAnswered } from '../mock/who-answered.ts';

/** The result of one expectation of a request. */
export const RequestCheck = z.object({
  /** The outcome as a sentence: "ORDERS stores the message", or "ORDERS did not store the message". */
  text: z.string(),
  /** Whether the expectation held. Also `true` if it could not be checked. */
  isMet: z.boolean(),
  /** What Jetlab observed, or why it did not check the expectation. */
  found: z.string().nullable(),
  /**
   * The result of looking for a violation of the expectation: `found` means that the expectation failed, and
   * `ruled-out` that it held. Runs stored by older Jetlab versions lack this field, and their `text` states the
   * expectation instead of the outcome.
   */
  result: z.enum(['found', 'ruled-out', 'not-checked']).optional(),
  /** Set if the expectation held on less evidence than usual. `text` says what is lacking. */
  hasCaveat: z.boolean().optional(),
});
export type RequestCheck = z.infer<typeof RequestCheck>;

function checkOf(check: CheckResult): RequestCheck {
  const seen = check.result === 'not-checked' ? check.because : check.evidence.map(({ value }) => value).join('; ');
  return { text: check.text, isMet: check.result !== 'found', found: seen, result: check.result };
}

export const held = (text: string, seen: string): RequestCheck => checkOf(ruledOut(text, { seen }));
export const failed = (text: string, seen: string): RequestCheck => checkOf(found(text, { seen }));
export const unchecked = (text: string, because: string): RequestCheck => checkOf(notChecked(text, because));
/** Fails an expectation that the evidence can neither prove nor refute. */
export const cannotCheck = (whether: string, because: string): RequestCheck =>
  failed(`Jetlab cannot check whether ${whether}`, because);

/** Builds the result of an expectation, with the first sentence if it held and the second if it failed. */
export function judged(isMet: boolean, [yes, no]: readonly [held: string, failed: string], seen: string): RequestCheck {
  return isMet ? held(yes, seen) : failed(no, seen);
}

export const StepOutcome = z.object({
  name: z.string(),
  subject: z.string(),
  /** For a step without a name whose subject has `{{…}}` fields: that subject before they were filled in. */
  writtenSubject: z.string().optional(),
  /** The result of publishing the step's message; `null` if it was not sent. */
  result: PublishResult.nullable(),
  /** The answer as text; `null` if there is none, or if it is not text. */
  answer: z.string().nullable(),
  checks: z.array(RequestCheck),
  /** The time of the whole step, with the waits for its expectations. Missing in runs of older versions. */
  tookMs: z.number().optional(),
});
export type StepOutcome = z.infer<typeof StepOutcome>;

export const RequestOutcome = z.object({
  name: z.string(),
  /** Milliseconds since the epoch. */
  at: z.number(),
  tookMs: z.number(),
  /** The outcomes of the steps, up to and including the first step that failed an expectation. */
  steps: z.array(StepOutcome),
  /** The names of the steps that were not sent, because an earlier step failed. */
  unsent: z.array(z.string()).optional(),
  isMet: z.boolean(),
  /** The name of the project's environment that the request used; missing if it used none. */
  environment: z.string().optional(),
  /** In a stored run, the version of the text that was sent. Runs stored by older Jetlab versions lack it. */
  version: z.string().optional(),
  /** In a stored run, the names of the variables that the request got from `--var`. */
  typedVariables: z.array(z.string()).optional(),
});
export type RequestOutcome = z.infer<typeof RequestOutcome>;

/** The failed run of a request that was not sent, because its file has these mistakes. */
export function unsentOutcome(
  name: string,
  mistakes: readonly { line: number; text: string }[],
  at: number,
): RequestOutcome {
  const checks = mistakes.map(({ line, text }) => failed(`Not sent, because of line ${line}`, text));
  return { name, at, tookMs: 0, isMet: false, steps: [{ name, subject: '', result: null, answer: null, checks }] };
}

/**
 * Formats the result of an expectation as one line. The words alone must show whether it failed, because JUnit reports
 * and case files have no icons.
 */
export function describeCheck({ text, isMet, found: seen, result }: RequestCheck): string {
  if (isMet && result !== 'not-checked') return text;
  const prefix = result === undefined ? 'Not true: ' : result === 'not-checked' ? 'Not checked: ' : '';
  return `${prefix}${text}${seen === null ? '' : `: ${seen}`}`;
}

/** Returns a line for each failed expectation of a step. */
export function failures({ checks }: StepOutcome): string[] {
  return checks.filter(({ isMet }) => !isMet).map(describeCheck);
}

/** Returns a line for each expectation of a step that was not checked. */
export function uncheckedLines({ checks }: StepOutcome): string[] {
  return checks.filter(({ result }) => result === 'not-checked').map(describeCheck);
}

/** Returns a line for each expectation of a step that held on less evidence than usual. */
export function caveatLines({ checks }: StepOutcome): string[] {
  return checks.filter(({ hasCaveat }) => hasCaveat).map(describeCheck);
}

/** Returns a line for each expectation that failed, was not checked or has a caveat, and one if a mock answered. */
export function notesOf({ checks, result }: StepOutcome): string[] {
  const open = checks.filter((check) => check.result !== 'ruled-out' || check.hasCaveat).map(describeCheck);
  return [...open, ...[whoAnswered(result) ?? []].flat()];
}

/** The notes of all steps. If the request has several steps, each note begins with the name of its own. */
export function notesOfRun({ steps, unsent = [] }: RequestOutcome): string[] {
  const names = [...steps.map((step) => step.name), ...unsent];
  return steps.flatMap((step, at) => {
    const isShared = names.indexOf(step.name) !== names.lastIndexOf(step.name);
    const label = isShared ? `${step.name} (step ${at + 1}): ` : names.length > 1 ? `${step.name}: ` : '';
    return notesOf(step).map((text) => label + text);
  });
}

/** The result of a run in a few words. It is "as expected" only if every expectation was checked. */
export function verdictOf({ isMet, steps }: RequestOutcome) {
  if (!isMet) return 'not as expected';
  const checks = steps.flatMap((step) => step.checks);
  const open = steps.flatMap(uncheckedLines).length;
  return open === 0 ? 'as expected' : open === checks.length ? 'not checked' : 'partly checked';
}

/** Counts some runs by their results: "3 requests as expected", or "1 of 3 requests not fully checked". */
export function countRuns(outcomes: readonly RequestOutcome[]): string {
  const total = formatCountOf(outcomes.length, 'request');
  const wrong = outcomes.filter(({ isMet }) => !isMet).length;
  if (wrong > 0) return `${formatCount(wrong)} of ${total} not as expected`;
  const open = outcomes.filter((outcome) => verdictOf(outcome) !== 'as expected').length;
  return open > 0 ? `${formatCount(open)} of ${total} not fully checked` : `${total} as expected`;
}

/** Counts the expectations of some runs: "7 of 8 expectations held, 1 not checked". */
export function countExpectations(outcomes: readonly RequestOutcome[]): string {
  const checks = outcomes.flatMap(({ steps }) => steps.flatMap((step) => step.checks));
  const open = checks.filter(({ result }) => result === 'not-checked').length;
  const good = checks.filter(({ isMet }) => isMet).length - open;
  const unsent = outcomes.reduce((sum, outcome) => sum + (outcome.unsent?.length ?? 0), 0);
  return [
    `${good === checks.length ? '' : `${formatCount(good)} of `}${formatCountOf(checks.length, 'expectation')} held`,
    ...(open === 0 ? [] : [`${formatCount(open)} not checked`]),
    ...(unsent === 0 ? [] : [`${formatCountOf(unsent, 'later step')} not sent`]),
  ].join(', ');
}
