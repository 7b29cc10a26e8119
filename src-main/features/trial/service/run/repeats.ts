import type { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import { isTrip } from '#broker/cluster/fault/model/trip.ts';
import type { Situation, SituationAim, SituationId } from '#broker/observe/verdict/model/situations.ts';
import type { ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';

/*
 * Some workers publish a result for only some of their inputs. A fault that hits another input reveals nothing about
 * the worker, so Jetlab repeats the fault.
 */

/** The maximum number of times that a trip is injected in order to hit an input that has a result. */
const MAX_TRIPS = 8;
/** Like `MAX_TRIPS`, for the kills of `crash`, which take longer. */
const MAX_CRASHES = 3;
/**
 * How many consecutive deliveries a repeated `program.lose-delivery` drops. If only every third input has a result,
 * dropping a single delivery could miss those inputs every time.
 */
const LOST_IN_A_ROW = 4;

/**
 * Returns the maximum number of times that a situation's faults are injected. Faults of nodes and links are injected
 * once, because they take long.
 */
export function maxHits({ process, faults }: Situation, aims: readonly SituationAim[]): number {
  if (process !== undefined) return process === 'killed' ? MAX_CRASHES : 1;
  const recipes = aims.flatMap((aim) => faults(aim));
  return recipes.length > 0 && recipes.every(isTrip) ? MAX_TRIPS : 1;
}

/**
 * Whether the situation is inconclusive so far. That is so if the fault hit only inputs that have no result, and the
 * worker might not have published a result for them even without the fault.
 */
export function hasShownNothing(id: SituationId, verdict: ProgramVerdict | null): boolean {
  if (verdict === null || verdict.lost > 0) return false;
  return verdict.work.some(
    ({ resultsIn, isResultDue, again, againUnseen, unsure }) =>
      unsure > 0 || (id === 'redelivery' && resultsIn.length > 0 && !isResultDue && again > 0 && againUnseen === again),
  );
}

/** Returns the recipe to use when a fault is repeated. A lost delivery becomes `LOST_IN_A_ROW` lost deliveries. */
export function repeated(recipe: FaultRecipe): FaultRecipe {
  return recipe.kind === 'program.lose-delivery' ? { ...recipe, count: LOST_IN_A_ROW } : recipe;
}
