import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { LastKnownStream, type StreamSummary } from '../model/stream.ts';

/**
 * Updates Jetlab's record of which streams exist on which nodes, from new responses of the nodes. Keeps the earlier
 * entries for nodes that do not respond. Forgets a stream when every node that had it is ready and no longer reports
 * it, or when it is among the `deleted`.
 */
export function rememberStreams(
  seen: readonly SeenStream[],
  listed: readonly StreamSummary[],
  readyNodes: ReadonlySet<NodeName>,
  deleted: ReadonlySet<string> = new Set(),
): readonly SeenStream[] {
  const now = listed.map(({ leader: _leader, stale: _stale, ...stream }) => stream);
  const names = new Set(now.map((stream) => stream.name));
  const silent = seen.filter(
    ({ name, replicas }) => !names.has(name) && !deleted.has(name) && replicas.some((node) => !readyNodes.has(node)),
  );
  const next = [...now, ...silent];
  return isDeepStrictEqual(next, seen) ? seen : next;
}

/**
 * The last known state of a stream, including its replicas. While no server responds, Jetlab uses it to show what
 * wiping a node would lose. Fields not listed here are optional, because older versions of Jetlab did not save them.
 */
export const SeenStream = LastKnownStream.partial().extend({
  name: z.string(),
  messages: z.number().nullable(),
  bytes: z.number().nullable(),
  replicas: z.array(NodeName),
});
export type SeenStream = z.infer<typeof SeenStream>;
