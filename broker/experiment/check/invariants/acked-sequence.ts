import { formatCountOf } from '#basics/text/count.ts';
import { indexOf } from '../evidence.ts';
import { holds, notAsked, Offenders, unknown, type Invariant } from '../invariant.ts';
import { ackOf } from './acked-stored.ts';

export const ackedSequence: Invariant = {
  id: 'acked-sequence',
  title: 'Every acked message has the sequence that its ack named',
  kind: 'safety',
  check(evidence) {
    const { operations } = evidence.history;
    const { served } = evidence;
    if (!served) return unknown('The stream was not read back.');
    const moved = new Offenders();
    let compared = 0;
    for (let row = 0; row < operations.length; row += 1) {
      if (!evidence.isAcked(row)) continue;
      const index = indexOf(served.stored, operations.sequence[row]!);
      const isThere = index >= 0 && evidence.isAckedBy(served.stored, index, row);
      // A message that is not stored at any sequence is lost. This invariant skips it, because `acked-stored` reports
      // it.
      const elsewhere = isThere ? -1 : evidence.indexElsewhere(row);
      if (isThere || elsewhere >= 0) compared += 1;
      if (elsewhere >= 0) {
        moved.add(() => `${ackOf(evidence, row)}, found at ${served.stored.sequence[elsewhere]}`);
      }
    }
    if (compared === 0) return notAsked('No acked message was found.');
    return moved.result(
      (count) => `${formatCountOf(count, 'message')} found at another sequence than acked.`,
      () => holds(`${formatCountOf(compared, 'message')} compared.`),
    );
  },
};
