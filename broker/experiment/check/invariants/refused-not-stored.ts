import { formatCountOf } from '#basics/text/count.ts';
import { REFUSED } from '../../history/outcome.ts';
import { holds, notAsked, Offenders, unknown, type Invariant } from '../invariant.ts';

export const refusedNotStored: Invariant = {
  id: 'refused-not-stored',
  title: 'The stream has no refused messages',
  kind: 'safety',
  check(evidence) {
    const { operations, replicas } = evidence.history;
    const refused = operations.outcome.reduce((count, outcome) => count + (outcome === REFUSED ? 1 : 0), 0);
    if (refused === 0) return notAsked('No message was refused.');
    if (replicas.length === 0) return unknown('The stream was not read back.');
    const contradictions = new Offenders();
    for (const replica of replicas) {
      const indexes = evidence.indexesIn(replica);
      for (let row = 0; row < operations.length; row += 1) {
        if (operations.outcome[row] !== REFUSED || indexes[row]! < 0) continue;
        const sequence = replica.stored.sequence[indexes[row]!];
        const reason = operations.words[operations.word[row]!] ?? 'no reason given';
        contradictions.add(() => `${evidence.nameOf(row)} was refused (${reason}) and is stored at ${sequence}`);
      }
    }
    return contradictions.result(
      (count) => `${formatCountOf(count, 'refused message')} found in the stream.`,
      () => holds(`${formatCountOf(refused, 'refused message')}, none stored.`),
    );
  },
};
