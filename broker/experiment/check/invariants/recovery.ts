import { formatLength } from '#basics/text/elapsed.ts';
import type { FaultRecord } from '../../history/history.ts';
import type { Evidence } from '../evidence.ts';
import { holds, notAsked, Offenders, unknown, type Invariant } from '../invariant.ts';

export const recovery: Invariant = {
  id: 'recovery',
  title: 'After a fault, publishing continues within the limit',
  kind: 'limit',
  check(evidence) {
    const { faults, limits } = evidence.history;
    const limitMs = limits.recoveryMs;
    if (limitMs === null) return notAsked('The experiment has no limit.');
    const late = new Offenders();
    const open: string[] = [];
    let longest = 0;
    for (const fault of faults) {
      const { tookMs, isOver } = recoveryOf(evidence, fault);
      longest = Math.max(longest, tookMs);
      if (tookMs > limitMs) late.add(() => `${fault.title}: ${isOver ? '' : 'no ack within '}${formatLength(tookMs)}`);
      else if (!isOver) open.push(`${fault.title}: a publisher ended without an ack, ${formatLength(tookMs)} later`);
    }
    const seen = `During faults, publishers waited at most ${formatLength(longest)} for an ack. The limit is ${formatLength(limitMs)}.`;
    return late.result(
      () => seen,
      () => (open.length === 0 ? holds(seen) : unknown(`${open.join('; ')}.`)),
    );
  },
};

/**
 * Returns how long the cluster took to recover from a fault: the longest period without an ack while the fault was
 * active. A period that began before the fault is measured from the start of the fault. A period that began later, for
 * example when a node started again, is measured from its own start.
 */
export function recoveryOf(evidence: Evidence, fault: FaultRecord): { tookMs: number; isOver: boolean } {
  const until = fault.endedAt ?? Infinity;
  const gaps = evidence.gaps.filter((gap) => gap.endedAt > fault.startedAt && gap.startedAt < until);
  return {
    tookMs: Math.max(0, ...gaps.map((gap) => gap.endedAt - Math.max(gap.startedAt, fault.startedAt))),
    isOver: gaps.every((gap) => gap.endedWithAck),
  };
}
