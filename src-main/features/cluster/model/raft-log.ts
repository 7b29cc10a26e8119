import { goDurationMs } from '#basics/text/go-duration.ts';
import { isNodeName } from '#broker/cluster/lab/model/node-name.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { groupReportsOf, type NodeView, type RaftStateView } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup, RaftLog, RaftPeer, RaftPeerLog } from '#broker/cluster/raft/model/raft.ts';

/**
 * Builds the view of a group's Raft logs: each peer's log from its own `/raftz`, and what the leader reports about each
 * peer. Nothing is inferred: a peer that is down or does not respond has no log in the result, and a node that does not
 * report the group counts as absent from it.
 *
 * @param views the nodes' last responses
 * @param at milliseconds since the epoch
 */
export function raftLogOf(group: RaftGroup, views: readonly NodeView[], at: number): RaftLog {
  const reported = new Map(views.map((view) => [view.node, stateOf(view, group.id)] as const));
  const nameOf = namesOf(reported);
  const leaderState = group.leader === null ? null : (reported.get(group.leader) ?? null);
  const leads = leaderState?.state === 'LEADER' ? leaderState : null;
  return {
    group: group.id,
    at,
    replicas: group.replicas,
    leader: group.leader,
    leaderSince: timeOf(leads?.leader_since ?? null),
    term: group.term,
    quorum: group.quorum,
    peers: group.members.map(({ node, role, behind }): RaftPeer => {
      const view = views.find((view) => view.node === node);
      const state = reported.get(node) ?? null;
      return {
        node,
        role,
        behind,
        word: state
          ? { at: 'told', peer: logOf(state, timeOf(view?.jsz?.now ?? null), nameOf) }
          : { at: whyNothing(view) },
        byLeader: node === group.leader || leads === null ? null : wordOn(node, leads),
      };
    }),
  };
}

/**
 * Returns why a node has no log to show. A node whose response is late is `silent`, not `down`: the quorum still counts
 * it as online.
 */
function whyNothing(view: NodeView | undefined): 'down' | 'silent' | 'absent' {
  if (view === undefined || view.state === 'down') return 'down';
  return view.jsz === null ? 'silent' : 'absent';
}

function stateOf(view: NodeView, group: string): RaftStateView | null {
  return groupReportsOf(view).find((report) => report.group.id === group)?.raft ?? null;
}

function logOf(state: RaftStateView, at: number | null, nameOf: (id: string) => NodeName | null): RaftPeerLog {
  const { wal } = state;
  return {
    at,
    state: state.state,
    term: state.term,
    votedFor: state.voted_for ? nameOf(state.voted_for) : null,
    leader: state.leader ? nameOf(state.leader) : null,
    log:
      wal && wal.messages > 0
        ? { first: wal.first_seq, last: wal.last_seq, entries: wal.messages, bytes: wal.bytes }
        : null,
    last: { index: state.pindex ?? state.committed, term: state.pterm ?? state.term },
    committed: state.committed,
    applied: state.applied,
    catchingUp: state.catching_up ?? false,
  };
}

function wordOn(node: NodeName, leader: RaftStateView): RaftPeer['byLeader'] {
  const peer = Object.values(leader.peers ?? {}).find((peer) => peer.name === node);
  return peer ? { replicated: peer.last_replicated_index, seenMs: goDurationMs(peer.last_seen) } : null;
}

/** Returns a function that maps a Raft peer id to its node name, because users know the names and not the ids. */
function namesOf(reported: ReadonlyMap<NodeName, RaftStateView | null>): (id: string) => NodeName | null {
  const names = new Map<string, NodeName>();
  for (const [node, state] of reported) {
    if (state?.id) names.set(state.id, node);
    for (const [id, { name }] of Object.entries(state?.peers ?? {})) if (isNodeName(name)) names.set(id, name);
  }
  return (id) => names.get(id) ?? null;
}

function timeOf(text: string | null): number | null {
  const time = text === null ? NaN : Date.parse(text);
  return Number.isFinite(time) && time > 0 ? time : null;
}
