import { formatCountOf } from '#basics/text/count.ts';
import { holds, Offenders, type Invariant } from '../invariant.ts';

export const faultsProved: Invariant = {
  id: 'faults-proved',
  title: 'Every fault took effect',
  kind: 'validity',
  check({ history: { faults } }) {
    const unproved = new Offenders();
    if (faults.length === 0) unproved.add(() => 'no fault was injected');
    for (const { title, proof } of faults) {
      if (proof.state !== 'proved') unproved.add(() => `${title}: ${proof.evidence || 'no proof was found'}`);
    }
    return unproved.result(
      () => 'Without proof of its faults, a run says nothing about them.',
      () => holds(`The servers prove ${formatCountOf(faults.length, 'fault')}.`),
    );
  },
};
