import type { Verdict } from '../../model/finding.ts';

/** The sentences of the checks that a verdict has ruled out. */
export function ruledOut({ checks }: Pick<Verdict, 'checks'>): string[] {
  return checks.flatMap(({ result, text }) => (result === 'ruled-out' ? text : []));
}
