import type { JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { plainName } from '#basics/text/plain-name.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { isAssetName } from '#features/config/model/stream/checks/identity.ts';
import { streamError } from '../model/errors.ts';

/**
 * Refuses an invalid name. The name becomes part of a request's subject, so one that is not a single token would
 * address something else.
 *
 * @throws JetlabError `invalid-config`
 */
export function requireAssetName(kind: 'stream' | 'consumer', name: string): void {
  if (isAssetName(name)) return;
  const proposal = plainName(name);
  const use = proposal === null ? '' : `. Use, for example, ${proposal}`;
  const reason =
    name === '' ? `a ${kind} needs a name` : `${JSON.stringify(name)} cannot contain spaces or . * > / \\${use}`;
  throw natsError('invalid-config', { field: 'name', reason, serverCode: 10056 });
}

/**
 * Refuses at once if all servers with a replica are down, because such a stream never answers. Allows the request if
 * the state is unknown.
 *
 * @throws JetlabError `stream-offline` with the names of the servers
 */
export function requireStreamUp(groups: readonly RaftGroup[], stream: string): void {
  const why = whyDown(groups, stream);
  if (why !== null) throw why;
}

/** The error `stream-offline` if the servers of the stream are down; `null` if it can answer, or if that is unknown. */
export function whyDown(groups: readonly RaftGroup[], stream: string): JetlabError<'stream-offline'> | null {
  const group = groups.find((group) => group.id === streamGroupId(stream));
  if (group === undefined || group.leader !== null || group.quorum.held) return null;
  const down = group.members.filter((member) => member.role === 'offline').map((member) => member.node);
  return down.length > 0 ? streamError('stream-offline', { stream, down, needed: group.quorum.needed }) : null;
}
