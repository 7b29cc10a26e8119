import { formatCountOf } from '#basics/text/count.ts';
import { holds, unknown, type Invariant } from '../invariant.ts';

/**
 * Checks that the experiment ran all its steps. A run that was stopped early never passes, because its outcome is
 * unknown.
 */
export const played: Invariant = {
  id: 'played',
  title: 'Jetlab finished every step',
  kind: 'validity',
  check({ history: { brokenOff } }) {
    if (brokenOff.length === 0) return holds('No step was stopped early.');
    const first = `“${brokenOff[0]}”`;
    return unknown(
      `The run stopped before ${formatCountOf(brokenOff.length, 'step')} had finished: ${first}${brokenOff.length > 1 ? ' and the next steps' : ''}.`,
    );
  },
};
