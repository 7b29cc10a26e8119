import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Stored } from '../../history/stored.ts';
import { indexOf, type Evidence } from '../evidence.ts';
import { holds, notAsked, Offenders, unknown, type Invariant, type Result } from '../invariant.ts';

/**
 * Checks that no message is lost. A message is lost if it was acked, but the stream's leader did not have it at the end
 * of the run.
 */
export const ackedStored: Invariant = {
  id: 'acked-stored',
  title: 'Every acked message is stored',
  kind: 'safety',
  check(evidence) {
    const { operations, stream } = evidence.history;
    const { served } = evidence;
    if (!served) return unknown('The stream was not read back.');
    const lost = new Offenders();
    let acked = 0;
    for (let row = 0; row < operations.length; row += 1) {
      if (!evidence.isAcked(row)) continue;
      acked += 1;
      const answered = operations.words[operations.word[row]!] ?? stream.name;
      if (answered !== stream.name) lost.add(() => `${ackOf(evidence, row)} by the stream ${answered}`);
      else if (!isStored(evidence, served.stored, row)) lost.add(() => ackOf(evidence, row));
    }
    if (acked === 0) return notAsked('No message was acked.');
    const found = `${formatCount(acked)} acked, ${formatCount(acked - lost.count)} found`;
    const whenNone = (): Result => holds(`${found} on ${served.node}.`);
    if (served.read.state === 'partial' && lost.count > 0) {
      return unknown(`${found} before the reading ended: ${served.read.reason}.`);
    }
    return lost.result((count) => `${found}: ${formatCountOf(count, 'message')} lost.`, whenNone);
  },
};

function isStored(evidence: Evidence, stored: Stored, row: number): boolean {
  const index = indexOf(stored, evidence.history.operations.sequence[row]!);
  return (index >= 0 && evidence.isAckedBy(stored, index, row)) || evidence.indexElsewhere(row) >= 0;
}

/** Describes an acked message: "p1 #42, acked at sequence 17". */
export function ackOf(evidence: Evidence, row: number): string {
  return `${evidence.nameOf(row)}, acked at sequence ${evidence.history.operations.sequence[row]}`;
}
