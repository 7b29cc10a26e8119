import { formatLength } from '#basics/text/elapsed.ts';
import { holds, Offenders, type Invariant } from '../invariant.ts';

/**
 * If the experiment's own process stalled for this long, its measured times say nothing about the cluster, because the
 * stall could be as long as an election.
 */
const ASLEEP_MS = 5_000;

export const awake: Invariant = {
  id: 'awake',
  title: 'The machine did not stop during the run',
  kind: 'validity',
  check({ history: { stalls } }) {
    const slept = new Offenders();
    for (const { at, lengthMs } of stalls) {
      if (lengthMs >= ASLEEP_MS) slept.add(() => `${formatLength(lengthMs)} from ${(at / 1_000).toFixed(1)} s on`);
    }
    return slept.result(
      () => 'The machine or Jetlab stopped for some time, so the times of this run are not reliable.',
      () => holds(`It never stopped for ${formatLength(ASLEEP_MS)} or more.`),
    );
  },
};
