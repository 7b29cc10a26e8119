import { junitReport, type JunitCase } from '#basics/text/junit.ts';
import { whoAnswered } from '../mock/who-answered.ts';
import { caveatLines, failures, uncheckedLines, type RequestOutcome, type StepOutcome } from './outcome.ts';

/** A warning about a file of a run. `text` names the file too. */
export interface FileWarning {
  file: string;
  text: string;
}

/**
 * Returns a JUnit XML report for CI servers, with a suite for each request file and a test case for each step. If a
 * file was sent several times, its runs are numbered, because CI servers merge test cases with equal names.
 *
 * @param warnings each is added to its file's first suite, or to the report's first suite if the file was not sent
 * @param error why the run could not begin or finish. It follows the results, so that they do not read as a pass
 */
export function junitText(
  outcomes: readonly { file: string; outcome: RequestOutcome }[],
  warnings: readonly FileWarning[] = [],
  error?: { message: string; at: number },
): string {
  const rounds = Map.groupBy(outcomes, ({ file }) => file);
  const suites = outcomes.map((sent) => {
    const { name, steps, unsent = [], tookMs, at } = sent.outcome;
    const runs = rounds.get(sent.file) ?? [];
    const round = runs.length > 1 ? ` (round ${runs.indexOf(sent) + 1})` : '';
    const cases: JunitCase[] = [
      ...steps.map(caseOf),
      ...unsent.map((step) => ({ name: step, tookMs: 0, failures: [], skipped: 'An earlier step has failed' })),
    ];
    const isShared = (own: string): boolean => cases.filter((other) => other.name === own).length > 1;
    const named = cases.map((one, i) => ({
      ...one,
      name: `${one.name}${isShared(one.name) ? ` (step ${i + 1})` : ''}${round}`,
    }));
    const own = warnings.filter(({ file }) => (rounds.get(file) ?? outcomes)[0] === sent).map(({ text }) => text);
    const answerers = steps.flatMap(({ result }) => whoAnswered(result) ?? []);
    return {
      name: name + round,
      file: sent.file,
      tookMs,
      at,
      cases: named,
      warnings: [...own, ...answerers, ...steps.flatMap(caveatLines)],
    };
  });
  return junitReport('jetlab request run', error ? [...suites, errorSuite(error.message, error.at)] : suites);
}

/**
 * JUnit has no result for "not checked". Report a step with unchecked expectations as skipped, so that it does not
 * count as passed.
 */
function caseOf(step: StepOutcome): JunitCase {
  const [wrong, open] = [failures(step), uncheckedLines(step)];
  // CI servers follow a test by its name, so the name must not have values that differ between runs.
  const head = { name: step.writtenSubject ?? step.name, tookMs: step.tookMs ?? step.result?.tookMs ?? 0 };
  if (wrong.length > 0) return { ...head, failures: [...wrong, ...open] };
  return { ...head, failures: [], skipped: open.join('\n') || null };
}

function errorSuite(message: string, at: number) {
  const cases = [{ name: 'The requests are sent', tookMs: 0, failures: [], errors: [message] }];
  return { name: 'jetlab request run', at, tookMs: 0, cases };
}
