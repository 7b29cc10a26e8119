import { stopsReplicas, type NodeStops } from '#features/teaching/model/lesson/node-stops.ts';
import { confirmStop } from '#renderer/actions/index.ts';
import type { World } from '#renderer/state/world.ts';

/** Starts a lesson or lecture. Asks first if the nodes that it stops can empty the user's streams in memory. */
export function confirmNodeStops(
  world: World,
  { what, title, stops }: { what: 'lesson' | 'lecture'; title: string; stops: NodeStops },
  start: () => Promise<void>,
): Promise<void> {
  return stops === null ? start() : confirmStop(world, { title, cause: stopsReplicas(what), stops }, start);
}
