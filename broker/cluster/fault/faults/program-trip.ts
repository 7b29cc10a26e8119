import { setTimeout as delay } from 'node:timers/promises';
import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { defineFault, type Facts, type Fault } from '../fault.ts';
import { faultError } from '../model/fault-errors.ts';
import { tripEvidence, tripTitle } from '../model/format-trip.ts';
import type { Trip, TripKind, TripState } from '../model/trip.ts';

const POLL_MS = 25;

/**
 * Defines the fault for one kind of trip. The client link through which the program is connected applies the trip to
 * the program's next messages, and reports each hit. The fault is over after the requested number of hits.
 */
export function programTrip(kind: TripKind): Fault {
  return defineFault({
    kind,
    undo: 'heals',
    aim: async (trip, roles) => {
      const [problem] = trip.subject === undefined ? [] : checkSubject(trip.subject);
      if (problem)
        throw faultError('fault-impossible', { fault: 'This fault', reason: describeSubjectProblem(problem) });
      return { title: tripTitle(trip), resolved: [await roles.program(trip.program)], nodes: [], links: [] };
    },
    inject: async ({ id, recipe, target, context: { programs } }) => {
      const trip: Trip = { ...recipe, program: target.resolved[0] ?? recipe.program };
      await programs.setTrip(id, trip);
      let ended: Promise<TripState> | null = null;
      const end = () => (ended ??= programs.endTrip(id));
      return {
        facts: { program: recipe.program },
        isOver: 'at-proof',
        heal: async () => {
          await end();
        },
        prove: async (signal) => {
          while (!signal.aborted && (await programs.tripState(id)).count < trip.count) await delay(POLL_MS);
          const state = await end();
          return {
            state: state.count > 0 ? 'proved' : 'unproved',
            evidence: tripEvidence(recipe, state),
            facts: factsOf(state),
          };
        },
      };
    },
  });
}

/** Returns the facts of a trip: the number of hits, and the first message that was hit. */
function factsOf({ count, hits: [first] }: TripState): Facts {
  return { hits: count, ...first };
}
