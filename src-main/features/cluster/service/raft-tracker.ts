import type { NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import { peerIdOf } from '#broker/cluster/lab/peer-id.ts';
import type { Jsz } from '#broker/cluster/monitor/index.ts';
import { deriveRaftGroups, NO_RAFT_MEMORY, type RaftMemory } from '#broker/cluster/raft/model/raft-groups.ts';
import type { NodeView } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup, RaftLog } from '#broker/cluster/raft/model/raft.ts';
import { raftLogOf } from '../model/raft-log.ts';
import type { NodeAssets } from './node-poller.ts';

/** How long the leader named in an advisory overrides the responses of the monitor ports. */
const ADVISORY_STANDS_MS = 3_000;

interface Elected {
  leader: NodeName;
  at: number;
  /** The group's term before the election. A report that still names a leader for that term is outdated. */
  termBefore: number | null;
}

/**
 * For this long after a node becomes ready, the routes that nodes report are ignored, so that a missing route does not
 * count as cut. The servers need this time, because they retry a missing route only after a second.
 */
const ROUTES_SETTLE_MS = 2_000;

/**
 * Tracks the Raft groups. Uses the responses of the monitor ports, about once per second, and two events that arrive
 * sooner: the exit of a process, and the servers' advisory about an election.
 */
export class RaftTracker {
  readonly #views = new Map<NodeName, NodeView>();
  readonly #jsz = new Map<NodeName, Jsz>();
  readonly #askedAt = new Map<NodeName, number>();
  readonly #elected = new Map<string, Elected>();
  /** When the most recent node became ready. Routes in reports from before that time are ignored. */
  #joinedAt = 0;
  #memory: RaftMemory = NO_RAFT_MEMORY;
  #groups: RaftGroup[] = [];

  constructor(nodes: readonly NodeName[]) {
    this.useNodes(nodes);
  }

  /** Sets the nodes of the cluster. A group that was only on removed nodes is forgotten. */
  useNodes(nodes: readonly NodeName[]): void {
    for (const node of this.#views.keys()) if (!nodes.includes(node)) this.#views.delete(node);
    for (const node of nodes) this.#views.set(node, this.#view(node));
    const groups = this.#memory.groups
      .map((group) => ({ ...group, members: group.members.filter(({ node }) => nodes.includes(node)) }))
      .filter(({ members }) => members.length > 0);
    this.#memory = { ...this.#memory, groups };
  }

  /** Forgets these groups. Call it for deleted groups, which no node reports any more. */
  forget(groupIds: readonly string[]): void {
    this.#memory = { ...this.#memory, groups: this.#memory.groups.filter(({ id }) => !groupIds.includes(id)) };
  }

  get groups(): RaftGroup[] {
    return this.#groups;
  }

  /** The logs of a group from the last answers of its peers; `null` while the group is unknown. */
  logOf(groupId: string): RaftLog | null {
    const group = this.#groups.find((group) => group.id === groupId);
    return group ? raftLogOf(group, [...this.#views.values()], Date.now()) : null;
  }

  /** The last JetStream report of the node; `null` while it does not answer. */
  jszOf(node: NodeName): Jsz | null {
    return this.#view(node).jsz === null ? null : (this.#jsz.get(node) ?? null);
  }

  setState(node: NodeName, state: NodeState): void {
    const view = this.#view(node);
    const observed = observedOf(state);
    // Discard the last report of a node that is down, because it is no longer valid.
    if (observed === 'down') this.#views.set(node, { ...view, state: observed, jsz: null, raftz: null, routes: null });
    else this.#views.set(node, { ...view, state: observed });
    if (observed === 'ready' && view.state !== 'ready') this.#forgetRoutes();
  }

  /**
   * Records a node's response to a poll.
   *
   * @param across the nodes that `node` reaches through a gateway
   */
  setAssets(node: NodeName, assets: NodeAssets | null, across: readonly NodeName[] = []): void {
    const view = this.#view(node);
    if (view.state === 'down' || assets === null) {
      this.#views.set(node, { ...view, jsz: null, raftz: null, routes: null });
      return;
    }
    const names = assets.routez.routes.flatMap((route) => route.remote_name ?? []);
    const routes = assets.askedAt < this.#joinedAt + ROUTES_SETTLE_MS ? null : [...new Set([...names, ...across])];
    this.#askedAt.set(node, assets.askedAt);
    this.#jsz.set(node, assets.jsz);
    this.#views.set(node, { ...view, jsz: assets.jsz, raftz: assets.raftz, routes });
  }

  /**
   * Records an election that the servers reported. Returns the earlier state of the group, `null` if it was unknown.
   */
  elected(groupId: string, leader: NodeName, at: number): RaftGroup | null {
    const before = this.#groups.find((group) => group.id === groupId) ?? null;
    this.#elected.set(groupId, { leader, at, termBefore: before?.term ?? null });
    this.#groups = this.#groups.map((group) => this.#asElected(group));
    return before;
  }

  /** Computes the groups again from all known answers. */
  derive(): RaftGroup[] {
    const derived = deriveRaftGroups([...this.#views.values()], this.#memory);
    this.#memory = derived.memory;
    this.#groups = derived.groups.map((group) => this.#asElected(group));
    return this.#groups;
  }

  #asElected(group: RaftGroup): RaftGroup {
    const elected = this.#elected.get(group.id);
    if (elected === undefined) return group;
    if (Date.now() - elected.at > ADVISORY_STANDS_MS || this.#isNewer(group, elected)) {
      this.#elected.delete(group.id);
      return group;
    }
    const leader = this.#view(elected.leader).state === 'down' ? null : elected.leader;
    if (group.leader === leader) return group;
    return { ...group, leader, term: null, members: group.members.map(follow(leader)) };
  }

  /**
   * Whether the polled state of the group is newer than the election advisory. Compares the terms if both are known,
   * and otherwise the time of the poll with the time of the election.
   */
  #isNewer(group: RaftGroup, elected: Elected): boolean {
    if (group.leader === null) return false;
    if (group.term !== null && elected.termBefore !== null) return group.term > elected.termBefore;
    return (this.#askedAt.get(group.leader) ?? 0) > elected.at;
  }

  #forgetRoutes(): void {
    this.#joinedAt = Date.now();
    for (const [node, view] of this.#views) this.#views.set(node, { ...view, routes: null });
  }

  #view(node: NodeName): NodeView {
    return (
      this.#views.get(node) ?? { node, peerId: peerIdOf(node), state: 'down', jsz: null, raftz: null, routes: null }
    );
  }
}

/**
 * Returns a function that updates a member's role right after an election. The former leader's lag is unknown until the
 * new leader reports it.
 */
function follow(leader: NodeName | null): (member: RaftGroup['members'][number]) => RaftGroup['members'][number] {
  return (member) => {
    if (member.node === leader) return { ...member, role: 'leader', behind: 0, percent: 100 };
    return member.role === 'leader' ? { ...member, role: 'follower', behind: null, percent: null } : member;
  };
}

function observedOf(state: NodeState): NodeView['state'] {
  switch (state.at) {
    case 'ready':
      return 'ready';
    // Treat a node that is shutting down like a joining node, because its report is incomplete: it closes its streams
    // one by one while it still responds. Streams missing from its report still exist.
    case 'lame-duck':
    case 'stopping':
    case 'joining':
      return 'joining';
    case 'starting':
    case 'paused':
    case 'stopped':
    case 'crashed':
      return 'down';
  }
}
