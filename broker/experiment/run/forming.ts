import { formatLength } from '#basics/text/elapsed.ts';
import { INVARIANTS } from '../check/registry.ts';
import type { AssertionRecord, FaultRecord, Limits } from '../history/history.ts';
import type { LiveResult } from '../model/experiment.ts';

/**
 * The facts that are already known while an experiment runs. They are used to show violated invariants before the run
 * ends.
 */
export interface Forming {
  longestGapMs: number;
  limits: Limits;
  faults: readonly FaultRecord[];
  assertions: readonly AssertionRecord[];
}

type Description = Pick<LiveResult, 'state' | 'text'>;

/**
 * The state of an invariant that has no result yet. Most invariants need the whole stream, so Jetlab checks them only
 * at the end.
 */
const OPEN: Description = { state: 'open', text: '' };

/**
 * Returns the state of every invariant during the run. A violation shows at once, but an invariant is reported as
 * holding only at the end.
 */
export function formingResults(forming: Forming): LiveResult[] {
  return INVARIANTS.map(({ id, title, kind }) => ({ id, title, kind, named: [], count: 0, ...describe(id, forming) }));
}

function describe(id: string, { longestGapMs, limits, faults, assertions }: Forming): Description {
  switch (id) {
    case 'publish-gap': {
      const text =
        longestGapMs === 0 ? 'No gap over 250 ms so far.' : `The longest so far: ${formatLength(longestGapMs)}.`;
      if (limits.publishGapMs === null) return { state: 'not-asked', text };
      return { state: longestGapMs > limits.publishGapMs ? 'violated' : 'open', text };
    }
    case 'faults-proved': {
      const unproved = faults.filter((fault) => fault.proof.state === 'unproved');
      const proved = faults.filter((fault) => fault.proof.state === 'proved').length;
      const text = `${proved} of ${faults.length} proved so far.`;
      return { state: unproved.length > 0 ? 'violated' : 'open', text };
    }
    case 'assertions': {
      const wrong = assertions.filter((assertion) => !assertion.holds);
      if (wrong.length > 0)
        return { state: 'violated', text: wrong.map((assertionRecord) => assertionRecord.text).join('; ') };
      return { state: 'open', text: `${assertions.length} so far.` };
    }
    default:
      return OPEN;
  }
}
