import { stopsReplicas, type NodeStops } from '#features/teaching/model/lesson/node-stops.ts';
import { confirmStop } from '#renderer/actions/index.ts';
import type { World } from '#renderer/state/world.ts';

/**
 * Starts a lesson or lecture. If it stops nodes, and that could empty the user's memory streams, asks for confirmation
 * first.
 */
export function confirmNodeStops(
  world: World,
  { what, title, stops }: { what: 'lesson' | 'lecture'; title: string; stops: NodeStops },
  start: () => Promise<void>,
): Promise<void> {
  return stops === null ? start() : confirmStop(world, { title, cause: stopsReplicas(what), stops }, start);
}
