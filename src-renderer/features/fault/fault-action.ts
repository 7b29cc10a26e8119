import type { FaultRecipe, Injection } from '#broker/cluster/fault/model/fault.ts';
import { writeFaultCommand } from '#features/fault/model/fault-command.ts';
import type { ActionTools } from '#renderer/actions/action.ts';
import { defineAction, type Action } from '#renderer/actions/index.ts';
import { useFaultBound } from '#renderer/state/fault-bound.ts';
import type { World } from '#renderer/state/world.ts';

interface FaultSpec<C> extends Pick<
  Action<C>,
  'id' | 'icon' | 'title' | 'label' | 'detail' | 'available' | 'done' | 'keys'
> {
  /** Set to `hold` if the fault kills a process or loses data. The user must then hold the button down to inject it. */
  kind?: Action<C>['kind'];
  recipe: (context: C, world: World) => FaultRecipe;
}

/**
 * Defines an action that injects the fault which `recipe` describes. The action's `run` function and its equivalent CLI
 * command are both derived from that recipe.
 */
export function faultAction<C>({ recipe, kind = 'plain', ...spec }: FaultSpec<C>): Action<C> {
  return defineAction<C>({
    ...spec,
    kind,
    available(context, world) {
      const runs = isRunning(world);
      return runs === true ? (spec.available?.(context, world) ?? true) : runs;
    },
    cli: (context, world) => writeFaultCommand(recipe(context, world), { boundMs: useFaultBound.getState().boundMs }),
    run: (context, tools) => inject(recipe(context, tools.world), tools),
  });
}

/**
 * Injects a fault with the time limit that is chosen in this window. Resolves when the fault is in place; its proof
 * arrives later.
 */
export function inject(recipe: FaultRecipe, { host }: ActionTools): Promise<Injection> {
  return host.call('fault.inject', { recipe, boundMs: useFaultBound.getState().boundMs });
}

export function isRunning({ lab }: World): true | string {
  const runs = lab !== undefined && ['ready', 'degraded', 'no-quorum'].includes(lab.phase);
  return runs || 'The cluster is not running.';
}
