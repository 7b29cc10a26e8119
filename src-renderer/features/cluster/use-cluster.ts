import { useMemo } from 'react';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { isSetFault, setAt } from '#renderer/features/fault/index.ts';
import { clusterAt } from '#renderer/features/timeline/index.ts';
import { useLiveTopic, useTopic, useTopicPart } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { useShownMoment } from '#renderer/state/now.ts';
import { useReplay } from '#renderer/state/replay.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { groupsIn } from './lab-frame.ts';
import { orderGroups, shownGroup } from './raft-view.ts';
import { liveCluster, pastCluster, type ShownCluster } from './shown-cluster.ts';
import { useIsProjected } from './use-is-projected.ts';

export interface Cluster extends ShownCluster {
  lab: LabSnapshot;
  /** The Raft group whose roles the topology view shows. */
  group: RaftGroup | null;
  /** The faults that are active at the time selected on the timeline, oldest first. */
  faults: Injection[];
  /** The time selected on the timeline, or the present, in milliseconds since the epoch. */
  now: number;
  isLive: boolean;
  /**
   * Whether measurements, routes and faults are known for the selected time. That is true for the present and for
   * recorded moments.
   */
  hasFigures: boolean;
}

const NO_GROUPS: RaftGroup[] = [];
const NO_FAULTS: Injection[] = [];

/** The cluster as the screen shows it: live, from a recording, or from timeline events where nothing was recorded. */
export function useCluster(lab: LabSnapshot, isFromEvents = false): Cluster {
  const shownGroups = useTopic('raft.groups', null);
  const liveGroups = useLiveTopic('raft.groups', null);
  const groups = (isFromEvents ? liveGroups : shownGroups) ?? NO_GROUPS;
  const shownFaults = useTopic('fault.injections', null);
  const liveFaults = useLiveTopic('fault.injections', null);
  const injections = (isFromEvents ? liveFaults : shownFaults) ?? NO_FAULTS;
  const isForeign = useReplay((state) => state.opened !== null);
  const moment = useMoment((state) => state.moment);
  const events = useTimeline((state) => state.log.events);
  const now = useShownMoment();
  const ordered = useMemo(() => orderGroups(groups), [groups]);
  const shown = useMemo(() => {
    if (!isFromEvents) return liveCluster(lab, ordered);
    const names = lab.nodes.map((n) => n.name);
    const reported = isForeign ? groupsIn(events, names) : ordered;
    return pastCluster(lab, reported, clusterAt(events, now, names));
  }, [lab, ordered, isFromEvents, isForeign, now, events]);
  const faults = useMemo(() => {
    if (!isFromEvents) return injections.filter(isSetFault);
    return isForeign ? NO_FAULTS : setAt(injections, now);
  }, [injections, isFromEvents, isForeign, now]);
  const group = useGroupOf(shown.groups);
  return {
    ...shown,
    lab,
    faults,
    group,
    now,
    isLive: moment.at === 'live',
    hasFigures: !isFromEvents,
  };
}

/**
 * The group whose roles the topology view shows, also while another screen is open.
 *
 * @public for optional features
 */
export function useShownGroup(): RaftGroup | null {
  const groups = useTopic('raft.groups', null) ?? NO_GROUPS;
  return useGroupOf(useMemo(() => orderGroups(groups), [groups]));
}

function useGroupOf(groups: readonly RaftGroup[]): RaftGroup | null {
  const chosen = useClusterView((state) => state.group);
  const loaded = useTopicPart('load.status', null, (load) => (load && load.at !== 'idle' ? load.plan.stream : null));
  const isProjected = useIsProjected();
  // In projector mode, show no group if the selected one does not exist, as when a lecture has not yet created its
  // stream. The usual fallback would show the audience one of the presenter's own streams.
  if (isProjected && chosen !== null) return groups.find(({ id }) => id === chosen) ?? null;
  return shownGroup(groups, chosen, loaded);
}
