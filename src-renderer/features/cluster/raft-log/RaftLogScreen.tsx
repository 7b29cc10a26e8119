import { useState } from 'react';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { RaftLog } from '#broker/cluster/raft/model/raft.ts';
import { ObservedEntries } from '#renderer/features/election/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { cx } from '#renderer/ui/cx.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { ClusterBar } from '../ClusterBar.tsx';
import { formatGroupQuorum } from '../raft-view.ts';
import { useCluster, type Cluster } from '../use-cluster.ts';
import { layoutLog, TAIL, describeVote, type LogWindow } from './log-bars.ts';
import { PeerRow } from './PeerRow.tsx';
import { PeerTable } from './PeerTable.tsx';
import styles from './RaftLogScreen.module.css';

/**
 * The screen that shows the Raft logs of the selected group. Each peer's log is drawn as a bar, from that peer's own
 * report.
 */
export function RaftLogScreen({ lab }: { lab: LabSnapshot }) {
  const cluster = useCluster(lab, false);
  const { group, isLive } = cluster;
  const now = useTopic(group && isLive ? 'raft.log' : null, { group: group?.id ?? '' });
  const recorded = useTopic(isLive ? null : 'raft.logs', null);
  const log = isLive ? now : recorded?.find((item) => item.group === group?.id);
  return (
    <div className="fill-column">
      <ClusterBar cluster={cluster} />
      {log ? <Logs log={log} cluster={cluster} /> : <Nothing cluster={cluster} />}
    </div>
  );
}

function Nothing({ cluster: { group, isLive } }: { cluster: Cluster }) {
  if (!isLive) {
    return (
      <EmptyState icon="clock" title="This group was not recorded at this moment">
        Recordings contain the Raft logs of the meta group and of the first streams with more than one replica.
      </EmptyState>
    );
  }
  return (
    <EmptyState icon="cluster" title={group ? `No Raft log of ${group.label} yet` : 'No Raft group yet'}>
      Raft logs appear when the nodes answer on their monitor ports.
    </EmptyState>
  );
}

const WINDOWS = [
  { id: 'whole', label: 'Whole log' },
  { id: 'tail', label: `Last ${TAIL} entries` },
] as const;

function Logs({ log, cluster }: { log: RaftLog; cluster: Cluster }) {
  const [window, setWindow] = useState<LogWindow>('whole');
  const [view, setView] = useState<'bars' | 'table'>('bars');
  const selection = useClusterView((state) => state.selection);
  const { axis, bars } = layoutLog(log, window);
  const { group } = cluster;
  // With R1 there is neither a log nor a vote.
  const hasRaft = log.replicas > 1;
  return (
    <section className={styles.body} aria-label={`Raft logs of ${group?.label ?? log.group}`}>
      {hasRaft && (
        <header className={styles.head}>
          <dl className={styles.figures}>
            <Figure name="Term" value={log.term === null ? 'None' : String(log.term)} />
            <Figure name="Leader" value={log.leader ?? 'None'} isBad={log.leader === null} />
            <Figure name="Led for" value={ledFor(log, cluster.now)} />
            <Figure
              name="Quorum"
              value={`${log.quorum.online} of ${log.replicas} online, ${log.quorum.needed} needed`}
              isBad={!log.quorum.held}
            />
          </dl>
          <div className="row wrap gap-8">
            <Segmented label="Part of the log" options={WINDOWS} value={window} onChange={setWindow} />
            <Segmented
              label="Show as"
              options={[
                { id: 'bars', label: 'Bars' },
                { id: 'table', label: 'Table' },
              ]}
              value={view}
              onChange={setView}
            />
          </div>
        </header>
      )}
      {hasRaft && view === 'table' ? (
        <PeerTable log={log} />
      ) : (
        <>
          <ul className={styles.peers} aria-label="Peers">
            {log.peers.map((peer, i) => (
              <PeerRow
                key={peer.node}
                log={log}
                peer={peer}
                bar={bars[i]}
                isSelected={selection.at === 'node' && selection.node === peer.node}
              />
            ))}
          </ul>
          {axis && (
            <div className={styles.axis} aria-hidden="true">
              {axis.ticks.map(({ index, at }) => (
                <span key={index} style={{ left: `${at * 100}%` }}>
                  {index.toLocaleString('en-US')}
                </span>
              ))}
            </div>
          )}
          {hasRaft && <Legend />}
        </>
      )}
      {hasRaft && cluster.isLive && <ObservedEntries group={log.group} />}
      {hasRaft && (
        <p className={styles.words}>
          {group && `${formatGroupQuorum(group)}. `}
          {describeVote(log)} Each server reports only its own vote in its current term. It does not report earlier
          votes, or who asked for them.
        </p>
      )}
    </section>
  );
}

function Figure({ name, value, isBad = false }: { name: string; value: string; isBad?: boolean }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd className={cx(isBad && 'text-down')}>{value}</dd>
    </div>
  );
}

function ledFor(log: RaftLog, now: number): string {
  if (log.leader === null) return 'No leader';
  if (log.leaderSince === null) return 'Not known';
  const seconds = Math.max(0, Math.round((Math.max(now, log.at) - log.leaderSince) / 1_000));
  return seconds < 120 ? `${seconds} s` : `${Math.floor(seconds / 60).toLocaleString('en-US')} min`;
}

function Legend() {
  return (
    <p className={styles.legend}>
      <span>
        <i className={styles.held} /> In the log
      </span>
      <span>
        <i className={styles.committed} /> Committed
      </span>
      <span>
        <i className={styles.applied} /> Applied up to here
      </span>
      <span>
        <i className={styles.heard} /> Acknowledged, as the leader reports
      </span>
      <span>
        <i className={styles.snapshot} /> In a snapshot, no longer in the log
      </span>
    </p>
  );
}
