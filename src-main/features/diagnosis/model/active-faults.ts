import type { Injection } from '#domain/lab/fault.ts';
import { formatUptime } from '#domain/text/elapsed.ts';
import type { Verdict } from './finding.ts';

/** Puts the lab's active faults first among the facts of a verdict. A slow link, for example, shows in no counter. */
export function withFaults(verdict: Verdict, faults: readonly Injection[] = []): Verdict {
  const active = faults
    .filter(({ endedAt }) => endedAt === null)
    .map(({ id, title, startedAt }) => ({
      label: `Active fault ${id}`,
      value: `${title}, for ${formatUptime(Math.max(0, verdict.at - startedAt))}`,
    }));
  return { ...verdict, facts: [...active, ...verdict.facts] };
}
