import { z } from 'zod';
import { NodeName } from '../../lab/model/node.ts';

/**
 * One member of a Raft group. `behind` is how many messages (for a stream) or log entries (for other groups) the member
 * lacks; `null` if unknown. Jetlab computes it from the reports of the leader and the member, because the server's
 * `current` flag alone is not reliable.
 */
export const RaftMember = z.object({
  node: NodeName,
  role: z.enum(['leader', 'follower', 'catching-up', 'offline', 'unknown']),
  behind: z.number().nullable(),
  percent: z.number().nullable(),
});
export type RaftMember = z.infer<typeof RaftMember>;

export const RaftGroup = z.object({
  /** `meta`, `stream/ORDERS`, `consumer/ORDERS/billing`. */
  id: z.string(),
  kind: z.enum(['meta', 'stream', 'consumer']),
  label: z.string(),
  stream: z.string().nullable(),
  consumer: z.string().nullable(),
  /** Only a durable consumer has this field. */
  isDurable: z.literal(true).exactOptional(),
  replicas: z.number().int(),
  leader: NodeName.nullable(),
  /**
   * The Raft term. `null` while no member answers, and for a stream or consumer with one replica, which does not use
   * Raft.
   */
  term: z.number().nullable(),
  quorum: z.object({ needed: z.number().int(), online: z.number().int(), held: z.boolean() }),
  members: z.array(RaftMember),
});
export type RaftGroup = z.infer<typeof RaftGroup>;

const since = z.number().describe('milliseconds since the epoch');
const index = z.number().int();

/**
 * The Raft log of one peer, as its own `/raftz` reports it. The entries before `log.first` have been replaced by a
 * snapshot.
 */
export const RaftPeerLog = z.object({
  /** Time of the answer by the server's own clock; `null` if unknown. */
  at: since.nullable(),
  /** The server's words: LEADER, FOLLOWER, CANDIDATE, OBSERVER, CLOSED. */
  state: z.string(),
  term: index,
  /** The candidate that this peer voted for in its current term; `null` if the peer does not report it. */
  votedFor: NodeName.nullable(),
  /** The leader according to this peer. */
  leader: NodeName.nullable(),
  /** Indexes of the entries in the log; `null` while the log is empty. */
  log: z.object({ first: index, last: index, entries: index, bytes: z.number() }).nullable(),
  /** The index and the term of the last entry. */
  last: z.object({ index, term: index }),
  committed: index,
  applied: index,
  catchingUp: z.boolean(),
});
export type RaftPeerLog = z.infer<typeof RaftPeerLog>;

export const RaftPeer = z.object({
  node: NodeName,
  role: RaftMember.shape.role,
  behind: z.number().nullable(),
  /**
   * What the peer reports, or why it reports nothing. `down`: it has no process, or is paused. `silent`: it is running
   * but did not answer. `absent`: it answers but does not report this group.
   */
  word: z.discriminatedUnion('at', [
    z.object({ at: z.literal('told'), peer: RaftPeerLog }),
    z.object({ at: z.literal('down') }),
    z.object({ at: z.literal('silent') }),
    z.object({ at: z.literal('absent') }),
  ]),
  /** What the leader reports about this peer; `null` for the leader itself, and without a leader. */
  byLeader: z
    .object({
      /** The last index that the peer has acknowledged. */
      replicated: index.nullable(),
      /** Milliseconds since the leader last had contact with this peer. */
      seenMs: z.number().nullable(),
    })
    .nullable(),
});
export type RaftPeer = z.infer<typeof RaftPeer>;

/** One Raft group at one moment, as its peers report it. */
export const RaftLog = z.object({
  group: z.string(),
  at: since,
  replicas: z.number().int(),
  leader: NodeName.nullable(),
  /** When the leader was elected, by its own clock. */
  leaderSince: since.nullable(),
  term: z.number().nullable(),
  quorum: RaftGroup.shape.quorum,
  peers: z.array(RaftPeer),
});
export type RaftLog = z.infer<typeof RaftLog>;
