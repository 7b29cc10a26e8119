import { isDeepStrictEqual } from 'node:util';
import type { NodeName } from '#domain/lab/node.ts';
import type { SeenStream } from '#platform/workspace/lab-store.ts';
import type { StreamSummary } from '../model/stream.ts';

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
