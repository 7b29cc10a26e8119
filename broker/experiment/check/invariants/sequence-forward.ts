import { formatCountOf } from '#basics/text/count.ts';
import type { Evidence } from '../evidence.ts';
import { holds, notAsked, Offenders, type Invariant } from '../invariant.ts';
import { ackOf } from './acked-stored.ts';

/**
 * Checks that stream sequences only increase. A message that was published after an ack had arrived must get a higher
 * sequence than the one in that ack, and no sequence may occur twice. Acks of duplicates are ignored, because they name
 * the sequence of the earlier message.
 */
export const sequenceForward: Invariant = {
  id: 'sequence-forward',
  title: 'Sequences never go back',
  kind: 'safety',
  check(evidence) {
    const { operations, replicas } = evidence.history;
    const back = new Offenders();
    const compared = inTime(evidence, back);
    for (const { node, stored } of replicas) {
      for (let index = 1; index < stored.length; index += 1) {
        if (stored.sequence[index]! > stored.sequence[index - 1]!) continue;
        back.add(() => `sequence ${stored.sequence[index]} comes after ${stored.sequence[index - 1]} on ${node}`);
      }
    }
    if (operations.length === 0) return notAsked('Nothing was published.');
    return back.result(
      (count) => `${formatCountOf(count, 'sequence')} went back.`,
      () => holds(`${formatCountOf(compared, 'ack')} in order.`),
    );
  },
};

/**
 * Replays the publishes and their acks in time order, and records in `back` each sequence that went backwards. Returns
 * how many acks it compared.
 */
function inTime(evidence: Evidence, back: Offenders): number {
  const { operations } = evidence.history;
  const { ended } = evidence;
  const isCompared = (row: number): boolean => evidence.isAcked(row) && !evidence.isDuplicateAck(row);
  const givenTwice = sequencesGivenTwice(evidence);
  let compared = 0;
  let nextEnd = 0;
  let highest = 0;
  let highestRow = -1;
  for (let row = 0; row < operations.length; row += 1) {
    for (; nextEnd < ended.length; nextEnd += 1) {
      const earlier = ended[nextEnd]!;
      if (operations.endedAt[earlier]! >= operations.invokedAt[row]!) break;
      if (!isCompared(earlier) || operations.sequence[earlier]! < highest) continue;
      highest = operations.sequence[earlier]!;
      highestRow = earlier;
    }
    if (!isCompared(row)) continue;
    compared += 1;
    const reached = highestRow;
    if (operations.sequence[row]! <= highest) {
      back.add(() => `${ackOf(evidence, row)}, published after ${ackOf(evidence, reached)}`);
    } else if (givenTwice.has(operations.sequence[row]!)) {
      back.add(() => `${ackOf(evidence, row)}, which another message also has`);
    }
  }
  return compared;
}

function sequencesGivenTwice(evidence: Evidence): Set<number> {
  const { operations } = evidence.history;
  const given = new Float64Array(operations.length);
  let count = 0;
  for (let row = 0; row < operations.length; row += 1) {
    if (!evidence.isAcked(row) || evidence.isDuplicateAck(row)) continue;
    given[count] = operations.sequence[row]!;
    count += 1;
  }
  const sorted = given.subarray(0, count).sort();
  const twice = new Set<number>();
  for (let i = 1; i < count; i += 1) if (sorted[i] === sorted[i - 1]) twice.add(sorted[i]!);
  return twice;
}
