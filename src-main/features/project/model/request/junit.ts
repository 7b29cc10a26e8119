import { junitReport, type JunitCase } from '#domain/text/junit.ts';
import { failures, type RequestOutcome } from './outcome.ts';

/**
 * Returns a JUnit XML report for CI servers, with a suite for each request file and a test case for each step. If a
 * file was sent several times, its runs are numbered, because CI servers merge test cases with equal names.
 */
export function junitText(outcomes: readonly { file: string; outcome: RequestOutcome }[]): string {
  const rounds = Map.groupBy(outcomes, ({ file }) => file);
  const suites = outcomes.map((sent) => {
    const { name, steps, unsent = [], tookMs, at } = sent.outcome;
    const runs = rounds.get(sent.file) ?? [];
    const round = runs.length > 1 ? ` (round ${runs.indexOf(sent) + 1})` : '';
    const cases: JunitCase[] = [
      ...steps.map((step) => ({ name: step.name, tookMs: step.result?.tookMs ?? 0, failures: failures(step) })),
      ...unsent.map((step) => ({ name: step, tookMs: 0, failures: [], skipped: 'An earlier step has failed' })),
    ];
    const isShared = (own: string): boolean => cases.filter((other) => other.name === own).length > 1;
    const named = cases.map((one, i) => ({
      ...one,
      name: `${one.name}${isShared(one.name) ? ` (step ${i + 1})` : ''}${round}`,
    }));
    return { name: name + round, file: sent.file, tookMs, at, cases: named };
  });
  return junitReport('jetlab request run', suites);
}

/**
 * Returns a JUnit XML report for a run that could not begin or finish. Without it, a CI server would show the report of
 * an earlier run.
 */
export function junitError(message: string, at: number): string {
  const cases = [{ name: 'The requests are sent', tookMs: 0, failures: [], errors: [message] }];
  return junitReport('jetlab request run', [{ name: 'jetlab request run', at, tookMs: 0, cases }]);
}
