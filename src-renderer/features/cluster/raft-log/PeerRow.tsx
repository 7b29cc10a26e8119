import type { RaftLog, RaftPeer } from '#broker/cluster/raft/model/raft.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { Plate } from '#renderer/ui/Plate.tsx';
import { describeLeaderReport, lagOf, peerSentence, formatState, type LogBar } from './log-bars.ts';
import styles from './RaftLogScreen.module.css';

interface PeerRowProps {
  log: RaftLog;
  peer: RaftPeer;
  bar: LogBar | undefined;
  isSelected: boolean;
}

const NO_WORD = { told: '', down: 'Down', silent: 'No answer', absent: 'Not a member' };

/** The row of one Raft peer: its name, state, term and vote, and its log drawn as a bar. A click selects the node. */
export function PeerRow({ log, peer, bar, isSelected }: PeerRowProps) {
  const select = useClusterView((state) => state.select);
  const reported = peer.word.at === 'told' ? peer.word.peer : null;
  const isLeader = log.leader === peer.node;
  // An R1 group has no Raft log, so an absent report does not mean that the node is down.
  const isOnly = log.term === null && peer.word.at === 'absent';
  const lag = lagOf(log, peer);
  return (
    <li className={styles.peer} data-spot={isSelected || undefined}>
      <button
        type="button"
        className={cx(styles.who, isSelected && styles.selected)}
        aria-pressed={isSelected}
        onClick={() => select(isSelected ? { at: 'nothing' } : { at: 'node', node: peer.node })}
      >
        <Plate name={peer.node} size="lg" role={peer.word.at === 'down' ? 'down' : isLeader ? 'leader' : 'follower'} />
        <span className={styles.state}>
          <b>{reported ? formatState(reported.state) : isOnly ? 'Only replica' : NO_WORD[peer.word.at]}</b>
          <span>{reported ? `Term ${reported.term}` : isOnly ? 'No Raft' : 'No data'}</span>
        </span>
      </button>
      <div className={styles.track} role="img" aria-label={peerSentence(log, peer)}>
        {bar?.bar && (
          <>
            {bar.hasSnapshot && <i className={styles.snapshot} style={{ left: 0, width: share(bar.bar.from) }} />}
            <i className={styles.held} style={span(bar.bar.from, bar.bar.to)} />
            <i className={styles.committed} style={span(bar.bar.from, Math.max(bar.bar.from, bar.bar.committed))} />
            <i className={styles.applied} style={{ left: share(bar.bar.applied) }} />
          </>
        )}
        {bar?.acknowledged != null && <i className={styles.heard} style={{ left: share(bar.acknowledged) }} />}
        {!bar?.bar && <span className={cx(styles.silent, isOnly && styles.only)}>{peerSentence(log, peer)}</span>}
      </div>
      <div className={styles.numbers}>
        {reported && (
          <>
            <span>
              <b>{count(reported.log?.first ?? reported.last.index)}</b> to <b>{count(reported.last.index)}</b>
            </span>
            <span>
              committed {count(reported.committed)}, applied {count(reported.applied)}
            </span>
            <span className={cx(lag !== null && lag > 0 && 'text-late')}>
              {isLeader
                ? reported.votedFor === peer.node
                  ? 'voted for itself'
                  : ''
                : formatLag(lag, reported.catchingUp)}
              {!isLeader && reported.votedFor !== null && `, voted for ${reported.votedFor}`}
            </span>
            <span>{describeLeaderReport(log, peer)}</span>
          </>
        )}
      </div>
    </li>
  );
}

function formatLag(lag: number | null, isCatchingUp: boolean): string {
  if (lag === null) return 'no leader to compare with';
  if (lag === 0) return isCatchingUp ? 'has every entry, catching up' : 'has every entry';
  return `${count(lag)} ${lag === 1 ? 'entry' : 'entries'} behind`;
}

function share(at: number): string {
  return `${at * 100}%`;
}

function span(from: number, to: number) {
  return { left: share(from), width: share(Math.max(0, to - from)) };
}
