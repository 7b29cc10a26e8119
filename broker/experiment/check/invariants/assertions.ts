import { formatCountOf } from '#basics/text/count.ts';
import { holds, notAsked, Offenders, type Invariant } from '../invariant.ts';

export const assertions: Invariant = {
  id: 'assertions',
  title: 'Every assertion of the experiment is true',
  kind: 'limit',
  check({ history: { assertions: asserted } }) {
    if (asserted.length === 0) return notAsked('The experiment has no assertions.');
    const wrong = new Offenders();
    for (const { text, holds: isSo, evidence } of asserted) if (!isSo) wrong.add(() => `${text}: ${evidence}`);
    return wrong.result(
      (count) => `${count} of ${formatCountOf(asserted.length, 'assertion')} not true.`,
      () => holds(asserted.map(({ text, evidence }) => `${text}: ${evidence}`).join('; ')),
    );
  },
};
