import type { NodeName } from '../../../lab/model/node.ts';
import { quorumOf } from '../../../lab/model/topology.ts';

/**
 * Finds the leaderless Raft groups whose election Jetlab can start early. A member that knows no leader normally waits
 * 4 to 9 s before it requests votes. There is a shortcut: a member that gets a vote request for a new term, from a
 * candidate with an older log, refuses the vote and starts its own election within 0.1 to 0.8 s (`server/raft.go`,
 * processVoteRequest). So Jetlab sends a vote request that no member can grant, and the members then hold a normal
 * election.
 */

/** The reply subject of Jetlab's vote requests. The votes that arrive on it are never counted. */
export const EARLY_VOTES = '_INBOX.jetlab-early-votes';

/** What a running node reports about its Raft groups. */
export interface NodeGroups {
  node: NodeName;
  /** The running nodes that this node is connected to. */
  reaches: ReadonlySet<NodeName>;
  groups: Readonly<Record<string, GroupState>>;
}

interface GroupState {
  /** The node's own peer id. */
  id: string;
  /** LEADER, FOLLOWER, CANDIDATE, OBSERVER or CLOSED. */
  state: string;
  term: number;
  /** The id of the peer that this member voted for in `term`. */
  voted_for: string | null;
  /** The index of the last entry in this member's log; 0 if the log is empty. */
  pindex: number;
  quorum_needed: number | null;
  peers: Readonly<Record<string, unknown>>;
}

/** A vote request that Jetlab can send to make a leaderless group begin its election early. */
export interface EarlyVote {
  group: string;
  /** The node that Jetlab sends the request to. That node passes it on to the group's other members. */
  to: NodeName;
  term: number;
  /**
   * The candidate that the request names. It must be a peer id of the group, because old servers add an unknown
   * candidate to the group.
   */
  candidate: string;
  /**
   * A fingerprint of the Raft state that the members reported. The members respond at slightly different moments, so
   * one poll can miss an existing leader, and a vote request would then disturb that leader. The request may be sent
   * only if two polls give the same fingerprint.
   */
  seen: string;
}

/**
 * Returns the Raft groups that have no leader. `votes` has a vote request for each such group that meets all these
 * conditions:
 *
 * - A majority of its members is connected and has log entries. A member with an empty log would grant the vote and
 *   then wait, instead of starting an election.
 * - Every connected node has loaded the group. A node that has not reported the group yet could be its leader.
 * - No election is under way that a candidate can still win. A split vote meets this condition: without a vote request,
 *   its candidates would wait for the long election timeout again.
 */
export function earlyVotes(nodes: readonly NodeGroups[]): { leaderless: string[]; votes: EarlyVote[] } {
  const idOf = new Map(nodes.map(({ node, groups }) => [node, Object.values(groups)[0]?.id]));
  const leaderless: string[] = [];
  const votes: EarlyVote[] = [];
  for (const group of new Set(nodes.flatMap(({ groups }) => Object.keys(groups)))) {
    const members = largestSide(nodes.flatMap((node) => memberOf(node, group)));
    const [first] = members;
    if (first === undefined) continue;
    const quorum = first.quorum_needed ?? quorumOf(Object.keys(first.peers).length + 1);
    if (members.length >= quorum && members.some(({ state }) => state === 'LEADER')) continue;
    leaderless.push(group);
    const peers = new Set(members.flatMap((member) => [member.id, ...Object.keys(member.peers)]));
    const isLoading = nodes.some(({ node }) => {
      const id = idOf.get(node);
      // A node that reports no Raft group yet is counted too, because it may belong to this group.
      return first.reaches.has(node) && (id === undefined || peers.has(id)) && !members.some((m) => m.node === node);
    });
    const voters = members.filter(({ state, pindex }) => state !== 'OBSERVER' && pindex > 0);
    if (isLoading || voters.length < quorum || members.some((member) => canWin(member, members, quorum))) continue;
    const seen = members.map(({ node, state, term, voted_for }) => [node, state, term, voted_for].join(' ')).join();
    votes.push({ group, to: first.node, term: newestTerm(members) + 1, candidate: first.id, seen });
  }
  return { leaderless, votes };
}

type Member = GroupState & Pick<NodeGroups, 'node' | 'reaches'>;

function memberOf({ node, reaches, groups }: NodeGroups, group: string): Member[] {
  const state = groups[group];
  return state === undefined ? [] : [{ ...state, node, reaches }];
}

/** Whether a member can still win, or has just won, the election of the newest term. */
function canWin({ id, state, term }: Member, members: readonly Member[], quorum: number): boolean {
  const newest = newestTerm(members);
  // A member in the newest term that is not a candidate cannot win the election: either it has already lost, or it got
  // its votes before it restarted.
  if (term === newest && state !== 'CANDIDATE') return false;
  const votes = members.filter(
    (member) => member.term < newest || member.voted_for === null || member.voted_for === id,
  );
  return members.some((member) => member.term === newest && member.voted_for === id) && votes.length >= quorum;
}

function newestTerm(members: readonly Member[]): number {
  return Math.max(...members.map(({ term }) => term));
}

/**
 * Returns the largest set of members that reach each other. After a network partition, no other set can have the
 * majority that an election needs.
 */
function largestSide(members: readonly Member[]): Member[] {
  const sides = members.map((member) => members.filter((other) => other === member || member.reaches.has(other.node)));
  return sides.reduce<Member[]>((largest, side) => (side.length > largest.length ? side : largest), []);
}
