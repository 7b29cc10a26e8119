import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { groupAtStart, groupName } from '#renderer/actions/lab/group-name.ts';

/** Describes the changes of nodes and quorum between two snapshots, as sentences to announce. */
export function labChanges(before: LabSnapshot, after: LabSnapshot): string[] {
  const nodes = after.nodes.flatMap(({ name, state }) => {
    const old = before.nodes.find((node) => node.name === name)?.state.at;
    if (old === undefined || old === state.at) return [];
    if (state.at === 'ready') return [`${name} is up.`];
    if (state.at === 'stopped' || state.at === 'crashed') return [`${name} is down.`];
    return state.at === 'paused' ? [`${name} is paused.`] : [];
  });
  const lost = before.phase !== 'no-quorum' && after.phase === 'no-quorum';
  const regained = before.phase === 'no-quorum' && (after.phase === 'ready' || after.phase === 'degraded');
  return [...nodes, ...(lost ? ['The cluster has no quorum.'] : []), ...(regained ? ['Quorum is back.'] : [])];
}

/**
 * Compares an earlier and a later list of Raft groups. Returns a sentence to announce for each leader that was elected
 * or lost.
 */
export function leaderChanges(before: readonly RaftGroup[], after: readonly RaftGroup[]): string[] {
  return after.flatMap((group) => {
    const old = before.find((item) => item.id === group.id);
    if (!old || old.leader === group.leader || group.kind === 'consumer') return [];
    const { id, leader } = group;
    return [leader ? `${leader} leads ${groupName(id)}.` : `${groupAtStart(id)} has no leader.`];
  });
}
