import { formatCountOf } from '#basics/text/count.ts';
import { holds, Offenders, unknown, type Invariant } from '../invariant.ts';

export const onlyAttempted: Invariant = {
  id: 'only-attempted',
  title: 'The stream has only messages that this run published',
  kind: 'safety',
  check(evidence) {
    const { replicas } = evidence.history;
    if (replicas.length === 0) return unknown('The stream was not read back.');
    const phantoms = new Offenders();
    for (const { node, stored } of replicas) {
      for (let index = 0; index < stored.length; index += 1) {
        if (evidence.operationOf(stored, index) >= 0) continue;
        const name = evidence.nameOfMessage(stored.publisher[index]!, stored.number[index]!);
        phantoms.add(() => `${name} at sequence ${stored.sequence[index]} on ${node} was never published`);
      }
    }
    return phantoms.result(
      (count) => `${formatCountOf(count, 'message')} in the stream that this run did not publish.`,
      () => holds('Each stored message was published by this run.'),
    );
  },
};
