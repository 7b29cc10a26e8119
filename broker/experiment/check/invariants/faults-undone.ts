import { formatCountOf } from '#basics/text/count.ts';
import type { FaultRecord } from '../../history/history.ts';
import { holds, notAsked, Offenders, type Invariant } from '../invariant.ts';

export const faultsUndone: Invariant = {
  id: 'faults-undone',
  title: 'The lab recovered from every fault',
  kind: 'validity',
  check({ history: { faults } }) {
    if (faults.length === 0) return notAsked('No fault was injected.');
    const left = new Offenders();
    for (const { title, endedAt, healed } of faults) {
      if (endedAt === null) left.add(() => `${title} was still active`);
      else if (healed !== null && healed.state !== 'proved') left.add(() => `${title}: ${healed.evidence}`);
    }
    return left.result(
      (count) => `${formatCountOf(count, 'fault')} still active when the run ended.`,
      () => holds(describe(faults)),
    );
  },
};

function describe(faults: readonly FaultRecord[]): string {
  const seen = faults.filter(({ healed }) => healed !== null).length;
  const ended = `${formatCountOf(faults.length, 'fault')} ended before the stream was read back`;
  return seen === 0 ? `${ended}.` : `${ended}; the servers and links prove the recovery from ${seen}.`;
}
