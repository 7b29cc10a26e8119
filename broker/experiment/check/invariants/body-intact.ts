import { formatCountOf } from '#basics/text/count.ts';
import { holds, notAsked, Offenders, unknown, type Invariant } from '../invariant.ts';

export const bodyIntact: Invariant = {
  id: 'body-intact',
  title: 'Every stored message has its original body and subject',
  kind: 'safety',
  check(evidence) {
    const { operations, replicas, subjects } = evidence.history;
    if (replicas.length === 0) return unknown('The stream was not read back.');
    const changed = new Offenders();
    let compared = 0;
    for (const { node, stored } of replicas) {
      for (let index = 0; index < stored.length; index += 1) {
        const row = evidence.operationOf(stored, index);
        if (row < 0) continue;
        compared += 1;
        const where = (): string => `${evidence.nameOf(row)} at sequence ${stored.sequence[index]} on ${node}`;
        if (stored.hash[index] !== operations.hash[row]) changed.add(() => `${where()} has another body`);
        else if (stored.subject[index] !== operations.subject[row]) {
          changed.add(() => `${where()} has the subject ${subjects[stored.subject[index]!] ?? 'that nobody used'}`);
        }
      }
    }
    if (compared === 0) return notAsked('No message of this run is stored.');
    return changed.result(
      (count) => `${formatCountOf(count, 'message')} changed.`,
      () => holds(`Jetlab compared the SHA-256 of ${formatCountOf(compared, 'body', 'bodies')}.`),
    );
  },
};
