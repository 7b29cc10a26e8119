import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { useRttRecorder } from '#renderer/features/fault/index.ts';
import { ProgramLanes } from '#renderer/features/program/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useView } from '#renderer/state/view.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { ClusterBar } from './ClusterBar.tsx';
import { ClusterNotices } from './ClusterNotices.tsx';
import { FailoverGuide } from './failover/index.ts';
import { FirstStepsStrip } from './first-steps/index.ts';
import { ClusterInspector } from './inspector/ClusterInspector.tsx';
import room from './Room.module.css';
import { Topology } from './topology/Topology.tsx';
import styles from './TopologyScreen.module.css';
import { useCluster } from './use-cluster.ts';
import { useIsProjected } from './use-is-projected.ts';

const MAX_PROGRAMS = 4;

interface TopologyScreenProps {
  lab: LabSnapshot;
  /**
   * Whether a past moment without a recording is shown. The nodes of `lab` then get their states and leaders from
   * timeline events.
   */
  isFromEvents?: boolean;
}

/** The Cluster screen while the lab runs: toolbar, topology view and inspector. */
export function TopologyScreen({ lab, isFromEvents = false }: TopologyScreenProps) {
  const cluster = useCluster(lab, isFromEvents);
  useRttRecorder();
  const isInspectorOpen = useView((state) => state.isInspectorOpen);
  // Only a lecture's audience window replaces the table of programs with a list of names. A lesson in projector mode
  // keeps the table, because it has the buttons that control the programs.
  const isSlide = useIsProjected() && document.documentElement.hasAttribute('data-audience');
  return (
    <div className="fill-row">
      <div className={styles.body}>
        <ClusterBar cluster={cluster} />
        <ClusterNotices cluster={cluster} />
        <WhenLoaded>{cluster.isLive && <FailoverGuide />}</WhenLoaded>
        {cluster.isLive && <FirstStepsStrip lab={lab} />}
        <Topology cluster={cluster} />
        {cluster.isLive && (isSlide ? <ProjectorPrograms /> : <ProgramLanes />)}
      </div>
      {isInspectorOpen && <ClusterInspector cluster={cluster} />}
    </div>
  );
}

/**
 * Lists the names of the connected programs. It replaces the table of programs in a lecture's audience window, where
 * captions report the programs' trips.
 */
function ProjectorPrograms() {
  const programs = (useTopic('program.list', null) ?? []).filter(({ nodes }) => nodes.length > 0);
  if (programs.length === 0) return null;
  return (
    <ul className={room.programs} aria-label="Programs">
      {programs.slice(-MAX_PROGRAMS).map(({ name }) => (
        <li key={name} className="line">
          <Icon name="plug" size={20} />
          <SafeText text={name} />
        </li>
      ))}
    </ul>
  );
}
