import { z } from 'zod';
import { count, countOrNull, flag, orNull, recordOf, text, textOrNull } from './lenient.ts';

const Peer = z.object({
  name: text,
  known: flag,
  /** The last log index that the peer has acknowledged. Only the leader reports it. */
  last_replicated_index: countOrNull,
  /**
   * The time since the last contact with the peer, as a Go duration: "41.81306ms". Missing if this server has no
   * contact with the peer.
   */
  last_seen: textOrNull,
});

export const RaftGroupState = z.object({
  /** This server's own peer id in the group. */
  id: text,
  /** LEADER, FOLLOWER, CANDIDATE, CLOSED or OBSERVER. */
  state: text,
  term: count,
  pterm: count,
  pindex: count,
  committed: count,
  applied: count,
  /** The peer id of the leader. */
  leader: textOrNull,
  leader_since: textOrNull,
  /** Peer id of the candidate that this server voted for in its term. */
  voted_for: textOrNull,
  quorum_needed: countOrNull,
  catching_up: flag,
  peers: recordOf(Peer),
  /** The stored Raft log. Its sequences are Raft indexes. In an empty log, `last_seq` is lower than `first_seq`. */
  wal: orNull(z.object({ messages: count, bytes: count, first_seq: count, last_seq: count })),
});
export type RaftGroupState = z.infer<typeof RaftGroupState>;

/**
 * `/raftz`: this server's state in each of its Raft groups, by account and then by group name. If the request names no
 * account, the server answers for the system account, which has the meta group `_meta_`.
 */
export const Raftz = recordOf(recordOf(RaftGroupState));
export type Raftz = z.infer<typeof Raftz>;
