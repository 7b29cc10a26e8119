import type { FaultRecipe } from '#domain/lab/fault.ts';
import type { Situation, SituationAim, SituationId } from '#domain/program/situations.ts';
import { isTrip } from '#domain/program/trip.ts';
import type { ProgramVerdict } from '#domain/program/verdict.ts';

/* If a worker's inputs do not all get the same results, a fault can hit one that shows nothing. It is then repeated. */

/** How often a trip is set at most, while looking for an input whose results show what the worker does. */
const MAX_TRIPS = 8;
/** Like `MAX_TRIPS`, for the kills of `crash`, which take longer. */
const MAX_CRASHES = 3;
/** How many deliveries in a row are lost when that trip is repeated, so that it cannot keep missing every third one. */
const LOST_IN_A_ROW = 4;

/** How often a situation's faults may be set. A fault of the lab takes too long to be repeated. */
export function maxHits({ process, faults }: Situation, aims: readonly SituationAim[]): number {
  if (process !== undefined) return process === 'killed' ? MAX_CRASHES : 1;
  const recipes = aims.flatMap((aim) => faults(aim));
  return recipes.length > 0 && recipes.every(isTrip) ? MAX_TRIPS : 1;
}

/** Whether the inputs that were hit so far got no result afterwards, and may have needed none. */
export function hasShownNothing(id: SituationId, verdict: ProgramVerdict | null): boolean {
  if (verdict === null || verdict.lost > 0) return false;
  return verdict.work.some(
    ({ resultsIn, isResultDue, again, againUnseen, unsure }) =>
      unsure > 0 || (id === 'redelivery' && resultsIn.length > 0 && !isResultDue && again > 0 && againUnseen === again),
  );
}

/** The form of a fault for its repetition. */
export function repeated(recipe: FaultRecipe): FaultRecipe {
  return recipe.kind === 'program.lose-delivery' ? { ...recipe, count: LOST_IN_A_ROW } : recipe;
}
