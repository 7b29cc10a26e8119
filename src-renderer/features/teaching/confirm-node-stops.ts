import type { Host } from '#features/contracts.ts';
import { stopsReplicas, type NodeStops } from '#features/teaching/model/lesson/node-stops.ts';
import { confirmStop } from '#renderer/actions/index.ts';

/**
 * Starts a lesson or lecture. Asks the user for confirmation first if it would stop nodes and could thereby empty the
 * user's streams with memory storage.
 */
export function confirmNodeStops(
  host: Pick<Host, 'call'>,
  { what, title, stops }: { what: 'lesson' | 'lecture'; title: string; stops: NodeStops },
  start: () => Promise<void>,
): Promise<void> {
  return stops === null ? start() : confirmStop(host, { title, cause: stopsReplicas(what), stops }, start);
}
