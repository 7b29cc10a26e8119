import type { RaftLog, RaftPeer } from '#broker/cluster/raft/model/raft.ts';
import { count } from '#renderer/ui/figures.ts';

/**
 * Which part of the logs is drawn: everything, or the last entries, where small differences between peers are visible.
 */
export type LogWindow = 'whole' | 'tail';

/** The number of entries that the `tail` window shows. */
export const TAIL = 40;

export interface LogBar {
  node: string;
  /** The bar's positions as fractions of the axis, 0 to 1. `null` if nothing is known, and no bar is drawn. */
  bar: {
    from: number;
    to: number;
    committed: number;
    applied: number;
  } | null;
  /**
   * The position on the axis (0 to 1) of the last entry that this peer has acknowledged to the leader; `null` if that
   * entry is unknown or lies before the start of the axis.
   */
  acknowledged: number | null;
  /** Whether entries before the start of the log were compacted into a snapshot. */
  hasSnapshot: boolean;
}

interface LogBars {
  /** Raft indexes at the ends of the axis; `null` while no peer reports a log. */
  axis: { from: number; to: number; ticks: { at: number; index: number }[] } | null;
  bars: LogBar[];
}

/** Lays out each peer's log as a bar on a shared axis of Raft indexes. */
export function layoutLog(log: RaftLog, window: LogWindow): LogBars {
  const ends = log.peers.flatMap((peer) => {
    const reported = reportOf(peer);
    if (reported === null) return peer.byLeader?.replicated == null ? [] : [peer.byLeader.replicated];
    return [reported.log?.first ?? reported.last.index, reported.last.index];
  });
  if (ends.length === 0) return { axis: null, bars: log.peers.map((peer) => nothing(peer.node)) };
  const to = Math.max(...ends, 1);
  const first = Math.max(1, Math.min(...ends));
  const from = window === 'tail' ? Math.max(first, to - TAIL + 1) : first;
  // Entry `i` is drawn from `i - 1` to `i`, so the axis begins at `from - 1`.
  const at = (index: number) => Math.min(1, Math.max(0, (index - from + 1) / (to - from + 1)));
  return {
    axis: { from, to, ticks: ticksOf(from, to).map((index) => ({ index, at: at(index) })) },
    bars: log.peers.map((peer): LogBar => {
      const reported = reportOf(peer);
      const observed = peer.byLeader?.replicated ?? null;
      const acknowledged = observed === null || observed < from ? null : at(observed);
      if (reported === null) return { ...nothing(peer.node), acknowledged };
      const begin = reported.log?.first ?? reported.last.index + 1;
      return {
        node: peer.node,
        bar: {
          from: at(begin - 1),
          to: at(reported.last.index),
          committed: at(reported.committed),
          applied: at(reported.applied),
        },
        acknowledged,
        hasSnapshot: begin > 1,
      };
    }),
  };
}

function nothing(node: string): LogBar {
  return { node, bar: null, acknowledged: null, hasSnapshot: false };
}

function reportOf(peer: RaftPeer) {
  return peer.word.at === 'told' ? peer.word.peer : null;
}

/** Returns a few round indexes between `from` and `to`, as the ticks of the axis. */
function ticksOf(from: number, to: number): number[] {
  const span = to - from + 1;
  const raw = span / 5;
  const power = 10 ** Math.floor(Math.log10(Math.max(1, raw)));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((item) => item >= raw) ?? 1;
  const ticks: number[] = [];
  for (let index = Math.ceil(from / step) * step; index <= to; index += step) ticks.push(index);
  return ticks;
}

/**
 * Returns how many of the leader's entries the peer lacks. Leader and peer are polled at slightly different times while
 * the log grows. So the peer's position is the higher of two indexes: the one that the peer reports, and the one that
 * the leader reports for it.
 */
export function lagOf(log: RaftLog, peer: RaftPeer): number | null {
  const leader = log.peers.find((peer) => peer.node === log.leader);
  const [led, own] = [leader && reportOf(leader), reportOf(peer)];
  if (!led || own === null) return null;
  return Math.max(0, led.last.index - Math.max(own.last.index, peer.byLeader?.replicated ?? 0));
}

/** Converts a Raft state such as "FOLLOWER" to "Follower". */
export function formatState(state: string): string {
  return state === '' ? 'Not known' : `${state.slice(0, 1)}${state.slice(1).toLowerCase()}`;
}

/**
 * Returns a sentence on who voted for whom in the newest term. It may be incomplete, because a server reports only its
 * own vote in its current term.
 */
export function describeVote(log: RaftLog): string {
  const reported = log.peers.flatMap((peer) => {
    const own = reportOf(peer);
    return own === null ? [] : [{ node: peer.node, term: own.term, votedFor: own.votedFor }];
  });
  if (reported.length === 0) return 'No peer reports its vote now.';
  const newest = Math.max(...reported.map(({ term }) => term));
  const voted = reported.filter(({ term, votedFor }) => term === newest && votedFor !== null);
  const silent = reported.filter(({ term, votedFor }) => term === newest && votedFor === null);
  const parts = voted.map(({ node, votedFor }) =>
    node === votedFor ? `${node} for itself` : `${node} for ${votedFor}`,
  );
  const votes =
    parts.length > 0 ? `Votes of term ${newest}: ${parts.join(', ')}.` : `No peer reports a vote in term ${newest}.`;
  const rest =
    silent.length > 0
      ? ` No vote from ${silent.map(({ node }) => node).join(' and ')}: joined the term later, or lost the vote at a restart.`
      : '';
  return `${votes}${rest}`;
}

/** Describes the state of a peer in sentences, for its row and for assistive technology. */
export function peerSentence(log: RaftLog, peer: RaftPeer): string {
  const observed = describeLeaderReport(log, peer);
  if (peer.word.at === 'down')
    return `${peer.node} is down or frozen and does not answer.${observed && ` ${observed}`}`;
  if (peer.word.at === 'silent')
    return `${peer.node} is running but did not answer just now.${observed && ` ${observed}`}`;
  if (peer.word.at === 'absent') {
    return log.term === null
      ? `${peer.node} holds the only replica. A stream with one replica has no Raft log.`
      : `${peer.node} answers but does not report this group.${observed && ` ${observed}`}`;
  }
  const { state, term, log: held, committed, applied, last, catchingUp } = peer.word.peer;
  const lag = lagOf(log, peer);
  return [
    `${peer.node}, ${formatState(state).toLowerCase()}, term ${term}.`,
    held ? `Log ${count(held.first)} to ${count(last.index)}.` : `Log empty after a snapshot at ${count(last.index)}.`,
    `Committed ${count(committed)}, applied ${count(applied)}.`,
    ...(lag === null || peer.node === log.leader
      ? []
      : [
          lag === 0
            ? 'Has every entry of the leader.'
            : `Lacks ${count(lag)} ${lag === 1 ? 'entry' : 'entries'} of the leader.`,
        ]),
    ...(catchingUp ? ['Catching up.'] : []),
    ...(observed ? [observed] : []),
  ].join(' ');
}

/** Describes a peer's progress as the Raft leader reports it; empty without such a report. */
export function describeLeaderReport(log: RaftLog, { byLeader }: RaftPeer): string {
  if (!byLeader || log.leader === null) return '';
  if (byLeader.seenMs === null) return `${log.leader} has not heard from it in this term.`;
  const seconds =
    byLeader.seenMs < 10_000 ? (byLeader.seenMs / 1_000).toFixed(1) : count(Math.round(byLeader.seenMs / 1_000));
  const index = byLeader.replicated === null ? '' : `, at entry ${count(byLeader.replicated)}`;
  return `${log.leader} heard from it ${seconds} s ago${index}.`;
}
