import type { NodeName } from '../../lab/model/node.ts';
import type { Survey, SurveyedGroup } from './survey.ts';

/**
 * Returns, for each stream, the nodes that lack the free storage to reserve its `max_bytes`. The servers place no
 * replica on those nodes. Assumes that the streams are placed one after the other, each on the node with the most free
 * storage, which leaves less storage for the following streams.
 *
 * @param takers the nodes that could otherwise take a replica of a stream
 */
export function nodesWithoutRoom(
  streams: readonly SurveyedGroup[],
  { room, limits }: Survey,
  takers: (stream: SurveyedGroup) => readonly NodeName[],
): Map<string, NodeName[]> {
  const taken = new Map<string, number>();
  const full = new Map<string, NodeName[]>();
  for (const stream of streams) {
    if (stream.reserves === undefined) continue;
    const { storage, bytes } = stream.reserves;
    const key = (node: NodeName): string => `${node} ${storage}`;
    // A node that has not started yet has reported nothing. Assume that it is empty and has the same limits as the
    // other nodes.
    const left = (node: NodeName): number => (room.get(node) ?? limits)[storage] - (taken.get(key(node)) ?? 0);
    const nodes = takers(stream);
    full.set(
      stream.id,
      nodes.filter((node) => left(node) < bytes),
    );
    const [roomiest] = nodes.filter((node) => left(node) >= bytes).toSorted((a, b) => left(b) - left(a));
    if (roomiest !== undefined) taken.set(key(roomiest), (taken.get(key(roomiest)) ?? 0) + bytes);
  }
  return full;
}
