import { compareNodes } from '../../lab/model/node-name.ts';
import type { NodeName } from '../../lab/model/node.ts';
import { quorumOf } from '../../lab/model/topology.ts';
import { marksAfter, progressOf, type ProgressSample } from './raft-progress.ts';
import { META_GROUP, groupReportsOf, parseGroupId, type NodeView, type GroupReport } from './raft-view.ts';
import type { RaftGroup, RaftMember } from './raft.ts';

/**
 * What must be remembered between two polls of the Raft state: the members of each group, and the recent progress of
 * each leader.
 */
export interface RaftMemory {
  groups: readonly RaftGroup[];
  marks: Readonly<Record<string, readonly ProgressSample[]>>;
}

export const NO_RAFT_MEMORY: RaftMemory = { groups: [], marks: {} };

/**
 * Derives the cluster's Raft groups from the nodes' answers: the meta group, then the streams by name, each followed by
 * its consumers.
 *
 * - The leader is the node that calls itself leader. What followers report about others can be seconds old after a
 *   crash. If two nodes call themselves leader, the newest term wins.
 * - A member that is down stays in the group, although it cannot report the group. A group disappears when a ready
 *   member no longer has it.
 * - A running member counts as online only if it has a route to the leader, because routes have only one hop
 *   (`server/route.go`).
 * - A node that calls itself leader does not count as leader if it is cut off from a majority of connected nodes. That
 *   majority will elect a new leader.
 * - How far a member is behind comes from its own answer; see raft-progress.ts.
 * - R1 assets have no Raft group on the server, and so no term.
 */
export function deriveRaftGroups(
  views: readonly NodeView[],
  memory: RaftMemory,
): { groups: RaftGroup[]; memory: RaftMemory } {
  const byGroup = Map.groupBy(
    views.flatMap((view) => groupReportsOf(view, views)),
    (report) => report.group.id,
  );
  const before = new Map(memory.groups.map((group) => [group.id, group]));
  const ids = new Set([...byGroup.keys(), ...remembered(views, memory.groups, byGroup)]);
  const marks: Record<string, readonly ProgressSample[]> = {};
  const groups: RaftGroup[] = [];
  for (const id of ids) {
    const groupReports = byGroup.get(id) ?? [];
    const name = groupReports[0]?.group ?? parseGroupId(id);
    if (name === null) continue;
    const claimant = leaderOf(groupReports);
    const lately = marksAfter(memory.marks[id] ?? [], claimant);
    marks[id] = lately;
    const known = before.get(id) ?? null;
    const leader = claimant && isOutvoted(claimant, views) ? null : claimant;
    const isDurable = (groupReports[0] ?? known)?.isDurable;
    groups.push({
      ...name,
      ...(isDurable && { isDurable }),
      ...describe({ groupReports, leader, views, known, marks: lately }),
    });
  }
  groups.sort(inReadingOrder);
  return { groups, memory: { groups, marks } };
}

interface GroupEvidence {
  groupReports: GroupReport[];
  leader: GroupReport | null;
  views: readonly NodeView[];
  known: RaftGroup | null;
  marks: readonly ProgressSample[];
}

function describe(reports: GroupEvidence): Omit<RaftGroup, 'id' | 'kind' | 'label' | 'stream' | 'consumer'> {
  const { groupReports, leader, known } = reports;
  const nodes = membersOf(reports);
  const replicas = leader?.wanted ?? known?.replicas ?? groupReports[0]?.wanted ?? nodes.length;
  const hasRaft = nodes.length > 1 || groupReports.some((report) => report.raft !== null);
  const terms = (leader ? [leader] : groupReports).flatMap((report) => (report.raft ? [report.raft.term] : []));
  const reached = reachOf(reports, nodes);
  const needed = leader?.raft?.quorum_needed ?? quorumOf(nodes.length);
  return {
    replicas: Math.max(replicas, 1),
    leader: leader?.node ?? null,
    term: hasRaft && terms.length > 0 ? Math.max(...terms) : null,
    quorum: { needed, online: reached.size, held: reached.size >= needed },
    members: nodes.map((node) => memberOf(node, reports, reached)),
  };
}

function memberOf(node: NodeName, reports: GroupEvidence, reached: ReadonlySet<NodeName>): RaftMember {
  const { leader } = reports;
  if (leader?.node === node) return { node, role: 'leader', behind: 0, percent: 100 };
  const view = reports.views.find((view) => view.node === node);
  if (view === undefined || view.state === 'down') return { node, role: 'offline', behind: null, percent: null };
  const own = reports.groupReports.find((report) => report.node === node) ?? null;
  if (leader === null) {
    const isCutOff = reached.size > 1 && !reached.has(node);
    return { node, role: isCutOff ? 'offline' : own ? 'follower' : 'unknown', behind: null, percent: null };
  }
  if (own === null && (view.state === 'joining' || view.jsz === null)) {
    return { node, role: 'unknown', behind: null, percent: null };
  }
  const { behind, percent, inStep } = progressOf(leader, own, node, reports.marks);
  const role = !reached.has(node) ? 'offline' : inStep ? 'follower' : 'catching-up';
  return { node, role, behind, percent };
}

function leaderOf(groupReports: readonly GroupReport[]): GroupReport | null {
  const claims = groupReports.filter((report) => report.leader === report.node);
  const [newest] = claims.sort(
    (a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0) || compare(b.leaderSince, a.leaderSince),
  );
  return newest ?? null;
}

function membersOf({ groupReports, leader, known, views }: GroupEvidence): NodeName[] {
  if (leader && !leader.hasUnnamed) return leader.members;
  const reported = new Set([
    ...groupReports.flatMap((report) => report.members),
    ...(known?.members ?? []).map((m) => m.node),
  ]);
  if (reported.size === 0) return views.map((view) => view.node);
  return [...reported].sort(compareNodes);
}

/**
 * Returns the running members that are connected to the leader. Without a leader, returns the largest set of connected
 * members.
 */
function reachOf({ leader, views }: GroupEvidence, nodes: readonly NodeName[]): Set<NodeName> {
  return leader ? connectedTo(leader.node, nodes, views) : largestSide(nodes, views);
}

function isOutvoted(claimant: GroupReport, views: readonly NodeView[]): boolean {
  const { node, members } = claimant;
  const needed = claimant.raft?.quorum_needed ?? quorumOf(members.length);
  const others = members.filter((member) => member !== node);
  return connectedTo(node, members, views).size < needed && largestSide(others, views).size >= needed;
}

function largestSide(nodes: readonly NodeName[], views: readonly NodeView[]): Set<NodeName> {
  return nodes
    .map((node) => connectedTo(node, nodes, views))
    .reduce((largest, next) => (next.size > largest.size ? next : largest), new Set<NodeName>());
}

/**
 * Returns `node` and every node in `nodes` that it has a route to; empty if `node` is down. Two nodes count as
 * connected unless one of them reports no route. Unknown routes do not count as missing.
 */
function connectedTo(node: NodeName, nodes: readonly NodeName[], views: readonly NodeView[]): Set<NodeName> {
  const up = views.filter((view) => view.state !== 'down' && nodes.includes(view.node));
  const from = up.find((view) => view.node === node);
  if (from === undefined) return new Set();
  const reached = up.filter((to) => {
    const isCut = from.routes?.includes(to.node) === false || to.routes?.includes(node) === false;
    return to.node === node || !isCut;
  });
  return new Set(reached.map((view) => view.node));
}

/**
 * Returns the groups from the previous poll that still exist although no node reports them now, because all their
 * members are down or recovering.
 */
function remembered(
  views: readonly NodeView[],
  groups: readonly RaftGroup[],
  byGroup: ReadonlyMap<string, GroupReport[]>,
): string[] {
  const able = new Set(
    views.filter((view) => view.state === 'ready' && view.jsz?.disabled === false).map((v) => v.node),
  );
  const kept = groups.filter(
    (group) => !byGroup.has(group.id) && (group.kind === 'meta' || !group.members.some((m) => able.has(m.node))),
  );
  const streams = new Set([...byGroup.keys(), ...kept.map((group) => group.id)]);
  return kept
    .filter((group) => group.kind !== 'consumer' || streams.has(`stream/${group.stream}`))
    .map((group) => group.id);
}

function inReadingOrder(a: RaftGroup, b: RaftGroup): number {
  if (a.id === META_GROUP || b.id === META_GROUP) return a.id === b.id ? 0 : a.id === META_GROUP ? -1 : 1;
  return compare(a.stream ?? '', b.stream ?? '') || compare(a.consumer ?? '', b.consumer ?? '');
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
