import { Suspense } from 'react';
import type { LabSnapshot } from '#domain/lab/lab.ts';
import { useView } from '../../state/view.ts';
import { FailoverGuide } from '../failover/index.ts';
import { useRttRecorder } from '../fault/index.ts';
import { ProgramLanes } from '../program/index.ts';
import { ClusterBar } from './ClusterBar.tsx';
import { ClusterNotices } from './ClusterNotices.tsx';
import { ClusterInspector } from './inspector/ClusterInspector.tsx';
import { RoomPrograms } from './RoomPrograms.tsx';
import { Stage } from './Stage.tsx';
import styles from './StageScreen.module.css';
import { useCluster } from './use-cluster.ts';
import { useIsRoom } from './use-room.ts';

interface StageScreenProps {
  lab: LabSnapshot;
  /** A past moment without a recording: the nodes of `lab` with states and leaders from timeline events. */
  isToldByEvents?: boolean;
}

/** The running cluster: bar, stage, inspector. */
export function StageScreen({ lab, isToldByEvents = false }: StageScreenProps) {
  const cluster = useCluster(lab, isToldByEvents);
  useRttRecorder();
  const isInspectorOpen = useView((state) => state.isInspectorOpen);
  // A lesson on a projector keeps the table of programs, because it has their buttons.
  const isSlide = useIsRoom() && document.documentElement.hasAttribute('data-audience');
  return (
    <div className="fill-row">
      <div className={styles.body}>
        <ClusterBar cluster={cluster} />
        <ClusterNotices cluster={cluster} />
        <Suspense fallback={null}>{cluster.isLive && <FailoverGuide />}</Suspense>
        <Stage cluster={cluster} />
        {cluster.isLive && (isSlide ? <RoomPrograms /> : <ProgramLanes />)}
      </div>
      {isInspectorOpen && <ClusterInspector cluster={cluster} />}
    </div>
  );
}
