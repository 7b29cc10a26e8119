import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { peerIdOf } from '#broker/cluster/lab/peer-id.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { findStreams } from '#features/target/service/find-streams.ts';
import type { Target } from '#features/target/service/target.ts';
import { REVIVE, type Replica } from '../model/replicas.ts';

/** The timeout for one request. Servers on one machine respond within milliseconds, unless they are busy. */
export const ANSWER_MS = 1_200;
/** The deadline for the first answer about a consumer, and for the facts about a publish. */
export const ALL_MS = 2_200;
/** The timeout for a sample of counters. It is longer, because there is no diagnosis without the sample. */
export const SAMPLE_MS = 3_000;

/**
 * Wraps a request whose result is helpful but not required. Returns the fallback `unknown` if the request is refused or
 * late.
 */
export function optional<T, U>(answer: Promise<T>, unknown: U): Promise<T | U> {
  return inTime(answer, unknown).catch(() => unknown);
}

/** Like `optional`, but rejects if the answer does. */
export function inTime<T, U>(answer: Promise<T>, late: U): Promise<T | U> {
  return Promise.race([answer, delay(ANSWER_MS, late, { ref: false })]);
}

/** The schema of the replica list in a stream's or consumer's info. The leader does not list itself. */
const Cluster = z.object({
  cluster: z.object({
    leader: z.string().optional(),
    replicas: z.array(
      z.object({
        name: z.string(),
        current: z.boolean().catch(false),
        offline: z.boolean().catch(false),
        lag: z.number().catch(0),
        /** Nanoseconds since the leader's last contact with the replica. */
        active: z.number().optional().catch(undefined),
      }),
    ),
  }),
});

/** The schema of a stream's info without a leader. Its replica list is then complete. */
const Leaderless = z.object({
  config: z.object({ name: z.string() }),
  cluster: z.object({ leader: z.literal('').optional() }),
});

/**
 * Returns the replicas that a leader lists in its info.
 *
 * @param info the leader's response to a stream or consumer info request
 */
export function replicasOf(target: Target, info: unknown): Replica[] {
  const { leader, replicas = [] } = Cluster.safeParse(info).data?.cluster ?? {};
  const named = replicas.map((replica) => ({ ...replica, name: knownName(target, replica.name) }));
  // Without a leader, a server reports a time without contact even for itself.
  const isLeaderless = !leader && replicas.length > 0;
  const reached = isLeaderless ? target.run.account.pick('the name of the server').info?.server_name : undefined;
  return named.map(({ name: node, current, offline, lag, active }) => ({
    node,
    current,
    isDown: offline || reviveOf(target, node) !== null,
    revive: reviveOf(target, node),
    ...standing(target, node),
    lag,
    // The server reports 0 for a replica with which it has had no contact.
    silentMs: node === reached ? 0 : active === undefined || (active === 0 && !current) ? null : active / 1e6,
  }));
}

/** Adds the leader that has answered to its followers, because it does not list itself. */
export function withLeader(leader: string | null, followers: Replica[]): Replica[] {
  if (leader === null) return followers;
  return [{ node: leader, current: true, isDown: false, revive: null, lag: 0, silentMs: 0 }, ...followers];
}

/**
 * Returns all members of a Raft group as Jetlab last knew them, for a group that does not respond itself. Empty if the
 * target does not know the group.
 */
export function membersOf(target: Target, group: string): Replica[] {
  return (target.status.group(group)?.members ?? []).map(({ node, role, behind }) => {
    const revive = reviveOf(target, node);
    const isAway = role === 'offline' || revive !== null;
    return {
      node,
      current: !isAway,
      isDown: isAway,
      revive,
      lag: behind ?? 0,
      silentMs: null,
      ...standing(target, node),
    };
  });
}

/**
 * Returns the members of a stream that does not respond. If the target has not seen them, they come from the list of
 * streams, which names a stream's servers once all of them are known to be offline. Empty if neither knows them.
 */
export async function membersOfSilentStream(target: Target, stream: string): Promise<Replica[]> {
  const known = membersOf(target, streamGroupId(stream));
  if (known.length > 0) return known;
  const listed = await optional(findStreams(target.run.account), null);
  const entry = listed?.infos.find((info) => Leaderless.safeParse(info).data?.config.name === stream);
  return replicasOf(target, entry);
}

/**
 * Whether Jetlab knows that the leader that has just responded is cut off from its followers. Such a leader still
 * responds for a while.
 */
export function isCutOff(target: Target, group: string, leader: string | null): boolean {
  return target.status.group(group)?.members.find(({ node }) => node === leader)?.role === 'offline';
}

/** A leader that has never met a member reports only its peer id. Returns the name of the known node with that id. */
function knownName({ status }: Target, reported: string): string {
  return status.nodes.find((node) => reported.includes(`peerID: ${peerIdOf(node)}`)) ?? reported;
}

/** What only the lab knows of a member: whether it was removed, and whether its process runs. */
function standing({ status }: Target, node: string): Pick<Replica, 'isRemoved' | 'isRunning'> {
  if (status.isRemoved === undefined) return {};
  if (status.isRemoved(node)) return { isRemoved: true };
  return status.nodes.includes(node) && status.state(node).at === 'ready' ? { isRunning: true } : {};
}

function reviveOf({ status }: Target, node: string): Replica['revive'] {
  return status.nodes.includes(node) ? (REVIVE[status.state(node).at] ?? null) : null;
}
