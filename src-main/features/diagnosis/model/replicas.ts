import { z } from 'zod';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import type { Remedy } from './finding.ts';
import { action, advice, command, type Evidence } from './format.ts';

/** A member of a Raft group as its leader sees it, and whether Jetlab knows that its server is down. */
export const Replica = z.object({
  node: z.string(),
  current: z.boolean(),
  isDown: z.boolean(),
  /** How the lab can bring the node back; `null` if it is running, or is not a node of the lab. */
  revive: z.enum(['start', 'resume']).nullable(),
  /** Set for a node of the lab whose process runs. If it is away, it is cut off from the others. */
  isRunning: z.literal(true).optional(),
  /** The node has been removed from the cluster, and the group still lists it. */
  isRemoved: z.literal(true).optional(),
  lag: z.number(),
  /** Milliseconds since the leader's last contact with the replica; `null` if not reported. */
  silentMs: z.number().nullable(),
});
export type Replica = z.infer<typeof Replica>;

/**
 * For each node state, the command that brings a lab node back. In any other state, a node refuses both `start` and
 * `resume`.
 */
export const REVIVE: Partial<Record<NodeState['at'], Replica['revive']>> = {
  stopped: 'start',
  crashed: 'start',
  paused: 'resume',
};

/**
 * A replica or origin counts as unreachable after this time without contact. Normally there is contact once a second.
 */
export const SILENT_MS = 5_000;

export const START_SERVERS: Remedy = {
  ...advice(
    'Start the servers that are down, if any, and check the routes between the others. With several replicas, an election then takes up to 9 s',
  ),
  seeks: 'servers',
};

/** The warning that every remedy that restarts a server must include. */
export const RESTART_LOSS =
  'A restart deletes what only this server has in memory: the messages of memory streams, and the state of consumers in memory';

/** The caveat for a server that does not answer Jetlab: it may only be cut off, and still serve its own clients. */
export const IF_CUT_OFF = 'A server that is only cut off can still serve its own clients from a single replica.';

/** The caveat that the replicas on the other side of a network partition may still have a quorum. */
export const IF_MAJORITY_RUNS =
  'If the silent replicas run and reach each other, they have the quorum and serve their own clients.';

/** The advice for a group that still lists removed nodes. Only its leader can drop them. */
export function afterRemoval(nodes: readonly string[]): Remedy {
  return advice(
    `Nobody can start ${nodes.join(' and ')} again after the removal. Wait a minute for an election. If no leader follows, no remaining replica has caught up, and you can only delete the stream or consumer, with its data`,
  );
}

/** Remedies that bring back the lab's nodes that are down. */
export function reviveAll(replicas: readonly Replica[]): Remedy[] {
  const remedies = replicas.flatMap(({ node, revive }) =>
    revive === null
      ? []
      : action(`node.${revive}`, { node }, command(`${revive === 'start' ? 'Start' : 'Resume'} ${node}`, revive, node)),
  );
  if (remedies.length > 0) return remedies;
  const removed = replicas.filter(({ isRemoved }) => isRemoved).map(({ node }) => node);
  if (removed.length > 0) return [afterRemoval(removed)];
  const cutOff = replicas.filter((replica) => isAway(replica) && replica.isRunning).map(({ node }) => node);
  if (cutOff.length > 0)
    return [command(`Look for a fault that cuts off ${cutOff.join(' and ')}, whose process runs`, 'fault', 'list')];
  const away = replicas.filter(isAway).map(({ node }) => node);
  return [away.length === 0 ? START_SERVERS : startOrReconnect(away)];
}

/** The advice for servers that do not answer, and whose processes Jetlab cannot see. */
export function startOrReconnect(nodes: readonly string[]): Remedy {
  return advice(`Start ${nodes.join(' and ')} if down, or else check the routes to the other servers`);
}

export const isAway = ({ isDown, silentMs, current }: Replica): boolean =>
  isDown || (silentMs === null ? !current : silentMs > SILENT_MS);

/** Returns a text that explains why the stream or consumer `name` has no leader. `members` are all its replicas. */
export function noLeaderFor(name: string, members: readonly Replica[]): string {
  const away = members.filter(isAway).map(({ node }) => node);
  const [current, needed] = [members.filter((member) => member.current).length, Math.floor(members.length / 2) + 1];
  if (away.length === 0 && members.length > 1 && current < needed)
    return `The server that answers sees no leader for ${name}. Reported as current: ${current} of ${members.length} replicas, and a quorum is ${needed}.`;
  if (away.length === 0)
    return `No leader answers for ${name}. Its servers may be down, cut off, busy, or in an election.${members.length === 0 ? ' Whether it exists is not checked.' : ''}`;
  const silent = `${away.join(' and ')} ${away.length === 1 ? 'does' : 'do'} not answer`;
  const online = members.length - away.length;
  if (mayBeCutOff(members)) return `${silent}, so no leader answers for ${name}: its only replica is there.`;
  if (members.length === 1) return `${silent}, so ${name} has no leader: its only replica is there.`;
  if (online > members.length / 2) return `${silent}, and no leader answers for ${name}.`;
  if (mayHaveQuorumElsewhere(members))
    return `${silent}, so Jetlab sees no leader and no quorum for ${name}: ${online} of ${members.length} replicas.`;
  return `${silent}, so ${name} has no leader and no quorum: ${online} of ${members.length} replicas.`;
}

/**
 * Whether the unreachable replicas could form a majority among themselves. The server that answers may itself be the
 * one that is cut off. Jetlab can rule that out only in the lab, where it knows which processes are running.
 *
 * @param size the number of members; pass it if `listed` lacks the leader
 */
export function mayHaveQuorumElsewhere(listed: readonly Replica[], size = listed.length): boolean {
  const mayRun = listed.filter((replica) => isAway(replica) && replica.revive === null && !replica.isRemoved);
  return size > 1 && mayRun.length > size / 2;
}

/** Says that the group has no quorum from the viewpoint of the server that answers. */
export function noQuorumHere(name: string, listed: readonly Replica[], size = listed.length): string {
  const away = listed.filter(isAway).map(({ node }) => node);
  return `The server that answers does not hear ${away.join(' and ')}, so it sees no quorum for ${name}: ${size - away.length} of ${size} replicas.`;
}

/** Whether there is a quorum: the leader and the reachable followers in `replicas` form a majority. */
export const quorumOf = (replicas: readonly Replica[]): boolean =>
  replicas.filter((replica) => !isAway(replica)).length + 1 > (replicas.length + 1) / 2;

/** Whether the only replica of a group may still run, although it does not answer. */
export const mayBeCutOff = (members: readonly Replica[]): boolean =>
  members.length <= 1 && members.every(({ revive, isRemoved }) => revive === null && !isRemoved);

export function states(replicas: readonly Replica[]): Evidence {
  return replicas.map((replica) => ({ label: `replica ${replica.node}`, value: stateOf(replica) }));
}

/** After this time without contact, a replica has missed a heartbeat, so its reported figures are out of date. */
const STALE_MS = 1_500;

function stateOf({ isDown, isRunning, revive, current, lag, silentMs }: Replica): string {
  if (revive !== null) return revive === 'resume' ? 'paused' : 'down';
  if (isDown) return isRunning ? 'runs, but is not reached' : 'reported as offline';
  if (silentMs === null) return !current ? 'not heard' : isRunning ? 'runs' : 'not reported as offline';
  if (silentMs > STALE_MS) return `not heard for ${Math.round(silentMs / 1_000)} s`;
  return current ? 'current' : lag === 0 ? 'not current' : `${lag} entries behind`;
}

/**
 * Returns the most recent time at which one of the unreachable replicas stopped responding; `null` if no such time is
 * known.
 */
export function sinceSilent(replicas: readonly Replica[], now: number): number | null {
  const silent = replicas.filter(isAway).flatMap(({ silentMs }) => silentMs ?? []);
  return silent.length === 0 ? null : now - Math.min(...silent);
}

/** The advice for a copy whose origin does not answer. In the lab, `withClearing` replaces it with commands. */
export const START_ORIGIN: Remedy = { ...advice('If servers of the origin are down, start them'), seeks: 'origin' };
