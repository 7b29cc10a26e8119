import type { RaftLog } from '#broker/cluster/raft/model/raft.ts';
import { count } from '#renderer/ui/figures.ts';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { describeLeaderReport, lagOf, peerSentence, formatState } from './log-bars.ts';
import styles from './RaftLogScreen.module.css';

const HEADS = [
  'Peer',
  'State',
  'Term',
  'Voted for',
  'First',
  'Last',
  'Committed',
  'Applied',
  'Behind',
  'Leader’s report',
];

/** A table of each Raft peer's log positions. It has the same data as the log bars, as numbers. */
export function PeerTable({ log }: { log: RaftLog }) {
  return (
    <div className={styles.tableScroll}>
      <table className={styles.table}>
        <TableHead titles={HEADS} />
        <tbody>
          {log.peers.map((peer) => {
            const reported = peer.word.at === 'told' ? peer.word.peer : null;
            const lag = lagOf(log, peer);
            return (
              <tr key={peer.node}>
                <th scope="row">{peer.node}</th>
                {reported ? (
                  <>
                    <td>{formatState(reported.state)}</td>
                    <td>{reported.term}</td>
                    <td>{reported.votedFor ?? 'not known'}</td>
                    <td>{reported.log ? count(reported.log.first) : 'none'}</td>
                    <td>{count(reported.last.index)}</td>
                    <td>{count(reported.committed)}</td>
                    <td>{count(reported.applied)}</td>
                    <td>{lag === null ? 'not known' : count(lag)}</td>
                    <td>{describeLeaderReport(log, peer) || 'is the leader'}</td>
                  </>
                ) : (
                  <td colSpan={HEADS.length - 1}>{peerSentence(log, peer)}</td>
                )}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
