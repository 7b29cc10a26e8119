import type { ErrorData } from '#basics/errors/errors.ts';
import {
  isChanged,
  nodesOf,
  regionNodes,
  sitesOf,
  type LabShape,
  type LabSite,
} from '#broker/cluster/lab/model/lab-shape.ts';
import type {
  BootStep,
  JoinSnapshot,
  LabSnapshot,
  LinkSnapshot,
  Persistence,
  ServerProgram,
} from '#broker/cluster/lab/model/lab.ts';
import type { NodeHistory, NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { LinkStats } from '#broker/cluster/link/index.ts';
import { predecessorOf } from '#broker/cluster/member/model/lab-members.ts';
import { portBlock, type PortBlock } from '#broker/cluster/ports/model/port-block.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { ServerVersion } from '#broker/cluster/server/model/server-version.ts';
import type { ClusterLayout } from '#broker/index.ts';
import { Cell, type Urgency } from '#platform/rpc/cell.ts';
import { Notices } from '#platform/workspace/notices.ts';
import { freshSteps } from './boot-steps.ts';
import { describeJoins, describeLinks, type SiteConnectionReport, type RouteReport } from './link-snapshots.ts';
import { emptyHistory, withSample } from './node-history.ts';
import { phaseOf, type Intent } from './phase.ts';
import type { Vitals } from './vitals.ts';

/**
 * Holds the current state of the lab and publishes it to subscribers. Other services change its fields and then call
 * `publish`.
 */
export class LabStatus {
  shape: LabShape;
  sites: readonly LabSite[];
  /** The nodes that share the lab's JetStream, which is every node except the edge nodes. */
  nodes: readonly NodeName[];
  allNodes: readonly NodeName[];
  readonly snapshot: Cell<LabSnapshot>;
  readonly groups: Cell<RaftGroup[]>;
  readonly history: Cell<Record<NodeName, NodeHistory>>;
  readonly notices = new Notices();

  intent: Intent = 'off';
  startedAt: number | null = null;
  failure: ErrorData | null = null;
  /** The oldest nats-server binary that a node runs. Its version determines the cluster's features. */
  program: ServerProgram | null = null;
  boot: BootStep[] = freshSteps();
  persistence: Persistence;
  block: PortBlock;
  moved: LabSnapshot['ports']['moved'] = null;
  meta: LabSnapshot['meta'] = { leader: null, term: null, since: null };
  readonly states = new Map<NodeName, NodeState>();
  readonly vitals = new Map<NodeName, Vitals | null>();
  readonly routes = new Map<NodeName, RouteReport>();
  /** For each node, the other sites that it reports a connection to. */
  readonly reached = new Map<NodeName, SiteConnectionReport>();

  readonly #storeDir: (node: NodeName) => string;
  readonly #versionOf: (node: NodeName) => ServerVersion;
  #links: LinkSnapshot[] = [];
  #joins: JoinSnapshot[] = [];
  #stats: readonly LinkStats[] = [];
  #statsBefore: { stats: readonly LinkStats[]; secondsAgo: number } | null = null;
  #statsAt = 0;
  #revision = 0;
  #publishing: Urgency | null = null;

  constructor(options: {
    shape: LabShape;
    base: number;
    persistence: Persistence;
    storeDir(node: NodeName): string;
    versionOf(node: NodeName): ServerVersion;
    onWatched(): void;
  }) {
    this.shape = options.shape;
    this.sites = sitesOf(options.shape);
    this.nodes = regionNodes(this.sites);
    this.allNodes = nodesOf(options.shape);
    this.persistence = options.persistence;
    this.block = portBlock(options.base, this.allNodes, this.sites);
    this.#storeDir = options.storeDir;
    this.#versionOf = options.versionOf;
    for (const node of this.allNodes) this.states.set(node, neverStarted());
    this.snapshot = new Cell(this.#compose(), { onWatched: options.onWatched });
    this.groups = new Cell<RaftGroup[]>([], { onWatched: options.onWatched });
    this.history = new Cell(emptyHistory(this.allNodes), { measureEveryMs: 1_000, onWatched: options.onWatched });
  }

  /** Changes the lab's shape (its nodes and sites). Call it only while the lab is off. */
  useShape(shape: LabShape): void {
    this.shape = shape;
    this.sites = sitesOf(shape);
    this.nodes = regionNodes(this.sites);
    this.allNodes = nodesOf(shape);
    this.block = portBlock(this.block.base, this.allNodes, this.sites);
    this.states.clear();
    this.vitals.clear();
    this.routes.clear();
    this.reached.clear();
    this.history.set(emptyHistory(this.allNodes));
    this.publish();
  }

  /** Updates the nodes and ports after a node has joined or left the running cluster. */
  useLayout({ nodes, sites, block }: ClusterLayout): void {
    for (const node of this.allNodes.filter((name) => !nodes.includes(name))) {
      for (const known of [this.states, this.vitals, this.routes, this.reached]) known.delete(node);
    }
    this.sites = sites;
    this.nodes = regionNodes(sites);
    this.allNodes = nodes;
    this.block = block;
    this.publish();
  }

  isRemoved(node: string): boolean {
    return !this.allNodes.includes(node);
  }

  replacing(node: NodeName): NodeName | undefined {
    return isChanged(this.shape) ? predecessorOf(this.shape, node)?.name : undefined;
  }

  get isStarting(): boolean {
    return this.intent === 'starting';
  }

  /** The known state of a Raft group: `meta`, `stream/ORDERS`, `consumer/ORDERS/billing`. */
  group(id: string): RaftGroup | null {
    return this.groups.value.find((group) => group.id === id) ?? null;
  }

  get isWatched(): boolean {
    return this.snapshot.isWatched || this.groups.isWatched || this.history.isWatched;
  }

  state(node: NodeName): NodeState {
    return this.states.get(node) ?? neverStarted();
  }

  setLinkStats(stats: readonly LinkStats[]): void {
    const now = performance.now();
    this.#statsBefore = this.#statsAt === 0 ? null : { stats: this.#stats, secondsAgo: (now - this.#statsAt) / 1_000 };
    this.#stats = stats;
    this.#statsAt = now;
  }

  clearLinks(): void {
    this.#stats = [];
    this.#statsBefore = null;
    this.#statsAt = 0;
  }

  /** Adds each node's current CPU use, memory and message rate to its history. Call this once per second. */
  sample(): void {
    const before = this.history.value;
    const next = Object.fromEntries(
      this.allNodes.map((node) => [
        node,
        withSample(before[node] ?? emptyHistory([node])[node] ?? noHistory(), this.vitals.get(node) ?? null),
      ]),
    );
    this.history.set(next, 'now');
  }

  /** Resolves when the node is ready or has exited. */
  whenSettled(node: NodeName): Promise<NodeState> {
    const { promise, resolve } = Promise.withResolvers<NodeState>();
    const stop = this.snapshot.subscribe(() => {
      const state = this.state(node);
      if (state.at === 'ready' || state.at === 'crashed' || state.at === 'stopped') resolve(state);
    });
    return promise.finally(stop);
  }

  /** Publishes the changes in a microtask, so that several changes in a row cause only one update. */
  publish(urgency: Urgency = 'now'): void {
    if (this.#publishing === null) queueMicrotask(() => this.#notify());
    if (this.#publishing !== 'now') this.#publishing = urgency;
  }

  #notify(): void {
    const urgency = this.#publishing ?? 'now';
    this.#publishing = null;
    this.snapshot.set(this.#compose(), urgency);
  }

  #composeNode(name: NodeName): LabSnapshot['nodes'][number] {
    const replacing = this.replacing(name);
    return {
      name,
      state: this.state(name),
      ports: this.block.nodes[name] ?? { client: 0, directClient: 0, route: 0, monitor: 0 },
      ...(replacing && { replacing }),
      vitals: this.vitals.get(name) ?? null,
      storeDir: this.#storeDir(name),
      version: this.#versionOf(name),
    };
  }

  #compose(): LabSnapshot {
    const now = Date.now();
    const states = this.nodes.map((node) => this.state(node));
    const edges = this.allNodes.flatMap((node) => (this.nodes.includes(node) ? [] : this.state(node)));
    const { sites, block } = this;
    const changed = sites[0]?.changed;
    const reported = { sites, block, stats: this.#stats, statsBefore: this.#statsBefore, now };
    this.#links = describeLinks({
      ...reported,
      words: Object.fromEntries(this.routes),
      before: this.#links,
    });
    this.#joins = describeJoins({ ...reported, reached: this.reached, before: this.#joins });
    return {
      revision: ++this.#revision,
      at: now,
      startedAt: this.startedAt,
      phase: phaseOf({ intent: this.intent, states, edges, hasMetaLeader: this.meta.leader !== null }),
      failure: this.failure,
      persistence: this.persistence,
      program: this.program,
      boot: this.boot,
      nodes: this.allNodes.map((name) => this.#composeNode(name)),
      links: this.#links,
      ...(changed && { changed: { founded: changed.founded, lastNumber: changed.lastNumber } }),
      ...(this.sites.length > 1 && { sites: [...this.sites], joins: this.#joins }),
      meta: this.meta,
      ports: { base: this.block.base, moved: this.moved },
      notices: this.notices.all,
    };
  }
}

function neverStarted(): NodeState {
  return {
    at: 'stopped',
    since: Date.now(),
    how: 'never-started',
    by: null,
    lastPid: null,
    exitCode: null,
    signal: null,
  };
}

function noHistory(): NodeHistory {
  return { cpuPercent: [], memoryBytes: [], messagesPerSecond: [] };
}
