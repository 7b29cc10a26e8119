import { stopsReplicas, type NodeStops } from '#features/teaching/model/lesson/node-stops.ts';
import { confirmStop } from '#renderer/actions/index.ts';
import type { World } from '#renderer/state/world.ts';

/**
 * Starts a lesson or lecture. Asks the user for confirmation first if it would stop nodes and could thereby empty the
 * user's streams with memory storage.
 */
export function confirmNodeStops(
  world: World,
  { what, title, stops }: { what: 'lesson' | 'lecture'; title: string; stops: NodeStops },
  start: () => Promise<void>,
): Promise<void> {
  return stops === null ? start() : confirmStop(world, { title, cause: stopsReplicas(what), stops }, start);
}
