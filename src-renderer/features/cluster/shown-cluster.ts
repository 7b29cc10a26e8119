import type { JoinSnapshot, LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeSnapshot, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { PastCluster, PastNode } from '#renderer/features/timeline/index.ts';

/** A node as it is shown. `isKnown` is `false` if the node has no event before the time selected on the timeline. */
export interface ShownNode extends NodeSnapshot {
  isKnown: boolean;
}

export interface ShownCluster {
  nodes: ShownNode[];
  links: LabSnapshot['links'];
  /** The connections between the sites; empty in a lab of one cluster. */
  joins: JoinSnapshot[];
  groups: RaftGroup[];
}

/** The cluster as it is now. */
export function liveCluster(lab: LabSnapshot, groups: readonly RaftGroup[]): ShownCluster {
  const nodes = lab.nodes.map((n) => ({ ...n, isKnown: true }));
  return { nodes, links: lab.links, joins: lab.joins ?? [], groups: [...groups] };
}

const NOT_KNOWN = {
  mode: 'pass',
  route: 'unknown',
  rttMs: null,
  bytesPerSecond: { up: 0, down: 0 },
} as const;

/**
 * Returns the cluster at a past moment, with node states and leaders from the timeline's events. Measurements, link
 * states and catch-up progress are left unknown.
 */
export function pastCluster(lab: LabSnapshot, groups: readonly RaftGroup[], past: PastCluster): ShownCluster {
  const stateOf = (name: string) => past.nodes[name];
  return {
    nodes: lab.nodes.map((n) => {
      const reported = stateOf(n.name);
      return {
        ...n,
        vitals: null,
        state: reported ? nodeState(reported) : n.state,
        isKnown: reported !== undefined && reported.at !== 'unknown',
      };
    }),
    links: lab.links.map((link) => ({ ...link, ...NOT_KNOWN })),
    joins: (lab.joins ?? []).map((join) => ({ ...join, ...NOT_KNOWN })),
    groups: groups.map((group) => pastGroup(group, past)),
  };
}

function pastGroup(group: RaftGroup, past: PastCluster): RaftGroup {
  const reported = past.leaders[group.id];
  const members = group.members.map((member) => {
    const at = past.nodes[member.node]?.at ?? 'unknown';
    const role =
      at === 'down' ? 'offline' : reported?.node === member.node ? 'leader' : reported?.node ? 'follower' : 'unknown';
    return { node: member.node, role, behind: null, percent: null } as const;
  });
  const online = members.filter((m) => m.role !== 'offline').length;
  return {
    ...group,
    leader: reported?.node ?? null,
    term: reported?.term ?? null,
    members,
    quorum: { ...group.quorum, online, held: online >= group.quorum.needed && !past.withoutQuorum.has(group.id) },
  };
}

function nodeState(reported: PastNode): NodeState {
  const since = reported.since ?? 0;
  switch (reported.at) {
    case 'up':
      return { at: 'ready', since, pid: 0 };
    case 'starting':
      return { at: 'starting', since, pid: 0, attempt: 1 };
    case 'paused':
      return { at: 'paused', since, pid: 0, by: reported.by };
    case 'lame-duck':
      return { at: 'lame-duck', since, pid: 0, by: reported.by };
    case 'down':
      return {
        at: 'stopped',
        since,
        how: reported.how === 'killed' ? 'killed' : reported.how === 'lame-duck' ? 'lame-duck' : 'stopped',
        by: reported.by,
        lastPid: null,
        exitCode: null,
        signal: null,
      };
    case 'unknown':
      return { at: 'stopped', since, how: 'never-started', by: null, lastPid: null, exitCode: null, signal: null };
  }
}
