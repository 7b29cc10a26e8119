import { useEffect, useState } from 'react';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { startAll } from '#renderer/actions/lab/index.ts';
import { ElectionReplay } from '#renderer/features/election/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { partsOf, usePath } from '#renderer/state/route.ts';
import { useShown } from '#renderer/state/shown.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { BootScreen } from './boot/BootScreen.tsx';
import { FailedScreen } from './boot/FailedScreen.tsx';
import { ClusterBar } from './ClusterBar.tsx';
import { useLabFrame } from './lab-frame.ts';
import { TopologyScreen } from './TopologyScreen.tsx';
import { useCluster } from './use-cluster.ts';

const RaftLogScreen = lazyPart(async () => (await import('./raft-log/RaftLogScreen.tsx')).RaftLogScreen);

/** The Cluster screen: the topology view, or a start, stop or failure screen while no cluster runs. */
export function ClusterScreen() {
  const lab = useTopic('lab.snapshot', null);
  const [, place] = partsOf(usePath());
  const shown = useShown();
  const frame = useLabFrame();
  // For a past moment without a recording, the topology view derives node states and leaders from the timeline's
  // events.
  if (shown !== 'live' && !lab) return frame ? <TopologyScreen lab={frame} isFromEvents /> : <NothingReported />;
  if (!lab) return <WaitingScreen />;
  switch (lab.phase) {
    case 'starting':
      return <BootScreen lab={lab} />;
    case 'failed':
      return <FailedScreen lab={lab} />;
    case 'off':
      return <OffScreen lab={lab} />;
    case 'ready':
    case 'degraded':
    case 'no-quorum':
    case 'stopping':
      if (place === 'election') return <ElectionView lab={lab} />;
      return place === 'raft' ? <RaftLogScreen lab={lab} /> : <TopologyScreen lab={lab} />;
  }
}

/** Shown for a past moment that has neither a recording nor events. */
function NothingReported() {
  return (
    <div>
      <ScreenBar title="Cluster" />
      <EmptyState icon="clock" title="Not recorded at this moment">
        There is no recording of the cluster at this moment, and no event about its nodes. Go to an event, or choose a
        moment inside a recording.
      </EmptyState>
    </div>
  );
}

/** The delay before the waiting message appears. The host usually responds sooner. */
const MESSAGE_DELAY_MS = 5_000;

/** Shown until the host's first response. */
function WaitingScreen() {
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLong(true), MESSAGE_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div className="fill-column">
      <ScreenBar title="Cluster" />
      {isLong && <p className="text-2 alone">Waiting for the state of the cluster.</p>}
    </div>
  );
}

/** Shown while no node is running: how to start, and what happens to stored data. */
function OffScreen({ lab }: { lab: LabSnapshot }) {
  return (
    <div className="fill-column">
      <ScreenBar title="Cluster" />
      <div className="alone">
        <EmptyState
          icon="cluster"
          title="The cluster is stopped"
          actions={
            <ActionButton action={{ ...startAll, title: () => 'Start cluster' }} context={null} variant="primary" />
          }
        >
          Start it to see its nodes, their Raft groups and the links between them.{' '}
          {lab.persistence === 'persistent'
            ? 'Stored data is kept.'
            : 'The cluster is ephemeral: it starts without data.'}
        </EmptyState>
      </div>
    </div>
  );
}

/** Replays the last election of the selected Raft group. */
function ElectionView({ lab }: { lab: LabSnapshot }) {
  const cluster = useCluster(lab);
  return (
    <div className="fill-column">
      <ClusterBar cluster={cluster} />
      <ElectionReplay group={cluster.group} isLive={cluster.isLive} />
    </div>
  );
}
