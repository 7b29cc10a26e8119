import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { Emitter } from '#basics/emitter.ts';
import { setTimeoutInTurn, type TurnTimer } from '#basics/node/wait/turns.ts';
import { findDeleted } from '#broker/cluster/jetstream/find-deleted.ts';
import type { Actor, NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import { goDurationMs, nodesAcross, type Routez, type StreamDetail, type Varz } from '#broker/cluster/monitor/index.ts';
import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';
import type { RaftGroup, RaftLog } from '#broker/cluster/raft/model/raft.ts';
import { GivenUpCounts } from '#features/target/service/given-up-counts.ts';
import type { NodeAnswer } from '#features/target/service/node-answers.ts';
import type { Urgency } from '#platform/rpc/cell.ts';
import type { LabListener } from './lab-listener.ts';
import type { LabRun } from './lab-run.ts';
import type { LabStatus } from './lab-status.ts';
import type { RouteReport } from './link-snapshots.ts';
import type { NodeAssets } from './node-poller.ts';
import { RaftTracker } from './raft-tracker.ts';
import { StrandedStreams } from './stranded-streams.ts';
import { messageCountOf, vitalsOf, type MessageCount } from './vitals.ts';

/**
 * The poll interval for routes and assets. An open list must show a change within a second, and no advisory tells of a
 * new message.
 */
const POLL_MS = { starting: 250, listed: 600, watched: 1_000, unwatched: 5_000 };
const ANSWER_MS = 1_500;
const SECOND_MS = 1_000;
/**
 * How long to collect the nodes' responses before handling them together. They arrive within a few milliseconds of each
 * other.
 */
const GATHER_MS = 15;
/** How often to ask whether a group whose members are all down has been deleted. */
const DELETED_EVERY_MS = 5_000;

/**
 * Keeps `LabStatus` up to date while the lab runs. When a process exits or becomes ready, the node's state and roles
 * are updated at once, and so is the leader when an election advisory arrives. Vitals, routes and roles are also polled
 * from the monitor ports.
 */
export class LabPoller {
  readonly #status: LabStatus;
  readonly #listener: LabListener;
  readonly #assetListeners = new Emitter();
  readonly #alsoWatched: (() => boolean)[] = [];
  readonly #lists: (() => boolean)[] = [];
  #raft: RaftTracker;
  /** A Raft tracker for each edge node, because each edge has its own JetStream. */
  readonly #edges = new Map<NodeName, RaftTracker>();
  #run: LabRun | null = null;
  #stranded: StrandedStreams | null = null;
  #counts = new Map<NodeName, MessageCount>();
  readonly #varz = new Map<NodeName, Varz | null>();
  #ticker: NodeJS.Timeout | null = null;
  #gathering: TurnTimer | null = null;
  #isPublishDue = false;
  #groupsKey = '';
  #deletedAskedAt = -Infinity;
  readonly #deletedStreams = new Set<string>();

  constructor(status: LabStatus, listener: LabListener) {
    this.#status = status;
    this.#listener = listener;
    this.#raft = new RaftTracker(status.nodes);
  }

  /** Registers a listener that is called after each poll of the nodes, once the groups are updated. */
  onAssets(notify: () => void): () => void {
    return this.#assetListeners.on(notify);
  }

  /** The last report of each node; `null` for a node that does not respond. */
  get answers(): NodeAnswer[] {
    return this.#status.nodes.map((node) => {
      const routes = this.#status.routes.get(node) ?? null;
      const varz = this.#varz.get(node) ?? null;
      const across = nodesAcross([...(this.#status.reached.get(node)?.keys() ?? [])], this.#status.sites);
      return { node, varz, jsz: this.#raft.jszOf(node), routes: routes && [...routes.keys(), ...across] };
    });
  }

  get stranded(): StreamDetail[] {
    return this.#stranded?.streams ?? [];
  }

  get deletedStreams(): ReadonlySet<string> {
    return this.#deletedStreams;
  }

  readonly givenUp = new GivenUpCounts();

  /** The logs of a Raft group from the last answers of its peers; `null` while the group is unknown. */
  raftLogOf(group: string): RaftLog | null {
    return this.#raft.logOf(group);
  }

  /**
   * Registers a further condition for polling at the fast interval. The lab counts as watched while it returns true.
   */
  alsoWatchedBy(isWatched: () => boolean, { isList = false } = {}): void {
    this.#alsoWatched.push(isWatched);
    if (isList) this.#lists.push(isWatched);
  }

  /** Call it when a window has subscribed or unsubscribed. Polls at once if there is a subscriber. */
  watchersChanged(): void {
    if (this.#isWatched) this.#run?.pollNow();
  }

  /**
   * Polls the nodes now, and resolves when the lists of streams, consumers and Raft groups are current. For a node that
   * is too slow, its last response is kept.
   */
  async refresh(): Promise<void> {
    const run = this.#run;
    if (run === null) return;
    const polls = [...run.pollers.values()].map((poller) => poller.refresh());
    const deadline = delay(ANSWER_MS, null, { ref: false });
    await Promise.race([Promise.all(polls), deadline]);
    if (this.#run !== run) return;
    this.#derive();
    await Promise.race([Promise.all([this.#findStranded(), this.#forgetDeleted()]), deadline]);
  }

  /**
   * Does nothing for the lab: the monitor ports always report all consumers, so there is no extra polling to turn on.
   */
  watchConsumers(): () => void {
    return () => undefined;
  }

  /** Whether the meta group has no known leader, but enough nodes to elect one. */
  get #isElecting(): boolean {
    const meta = this.#status.group('meta');
    return meta?.leader === null && meta.quorum.held;
  }

  get #isWatched(): boolean {
    return this.#status.isWatched || this.#alsoWatched.some((isWatched) => isWatched());
  }

  readonly polling = {
    assetsEveryMs: (): number => {
      if (this.#status.intent === 'starting') return POLL_MS.starting;
      if (this.#lists.some((isOpen) => isOpen())) return POLL_MS.listed;
      // Poll fast during an election, because requests may be waiting for the new leader.
      return this.#isWatched || this.#isElecting ? POLL_MS.watched : POLL_MS.unwatched;
    },
    isAnswering: (node: NodeName): boolean => {
      const { at } = this.#status.state(node);
      return at === 'joining' || at === 'ready' || at === 'lame-duck' || at === 'stopping';
    },
    onVitals: (node: NodeName, varz: Varz | null): void => this.#onVitals(node, varz),
    onAssets: (node: NodeName, assets: NodeAssets | null): void => this.#handleAssets(node, assets),
  };

  begin(run: LabRun): void {
    this.#run = run;
    this.#stranded = new StrandedStreams(run.account, () => this.#notifyAssets());
    this.#forget();
    this.#counts.clear();
    this.givenUp.clear();
    for (const [node, state] of Object.entries(run.cluster.states())) {
      this.#status.states.set(node, state);
      this.#raftOf(node).setState(node, state);
    }
    run.system.onAdvisory((advisory) => this.#onAdvisory(advisory));
    run.account.onAdvisory((advisory) => this.#onAdvisory(advisory));
    this.#ticker = setInterval(() => void this.#everySecond(run), SECOND_MS);
  }

  /** Call it when a node has joined or left the running lab, after `LabStatus` has the new nodes. */
  membersChanged(run: LabRun): void {
    this.#raft.useNodes(this.#status.nodes);
    for (const [node, state] of Object.entries(run.cluster.states())) this.#status.states.set(node, state);
    this.#derive();
  }

  /** Discards the nodes' responses when the lab stops. The node states are kept. */
  end(): void {
    this.#run = null;
    this.#stranded = null;
    this.close();
    this.#forget();
    this.#varz.clear();
    for (const node of this.#status.allNodes) {
      this.#status.vitals.set(node, null);
      this.#status.routes.set(node, null);
      this.#status.reached.set(node, null);
    }
    this.#status.clearLinks();
    this.#status.meta = { leader: null, term: null, since: null };
    this.#groupsKey = '';
    this.#status.groups.set([]);
    this.#notifyAssets();
  }

  close(): void {
    if (this.#ticker !== null) clearInterval(this.#ticker);
    this.#gathering?.cancel();
    this.#ticker = null;
    this.#gathering = null;
  }

  stateChanged(node: NodeName, state: NodeState, previous: NodeState, by: Actor | null): void {
    this.#status.states.set(node, state);
    this.#raftOf(node).setState(node, state);
    if (!this.polling.isAnswering(node)) {
      this.#status.vitals.set(node, null);
      this.#status.routes.set(node, isGone(state) ? new Map() : null);
      this.#status.reached.set(node, null);
    }
    this.#listener.onNodeState(node, state, previous, by);
    this.#derive();
    this.#status.publish();
    this.#run?.pollNow();
  }

  #onVitals(node: NodeName, varz: Varz | null): void {
    if (!this.#status.allNodes.includes(node)) return;
    this.#varz.set(node, varz);
    if (varz === null) {
      this.#status.vitals.set(node, null);
      return;
    }
    const count = messageCountOf(varz, performance.now());
    this.#status.vitals.set(
      node,
      vitalsOf(varz, this.#counts.get(node) ?? null, count, this.#raftOf(node).jszOf(node)),
    );
    this.#counts.set(node, count);
    this.#status.publish('measure');
  }

  #handleAssets(node: NodeName, assets: NodeAssets | null): void {
    if (!this.#status.allNodes.includes(node)) return;
    const routesBefore = this.#status.routes.get(node) ?? null;
    const reachedBefore = this.#status.reached.get(node) ?? null;
    if (assets !== null) this.#status.routes.set(node, describeRoute(assets.routez));
    else if (!isGone(this.#status.state(node))) this.#status.routes.set(node, null);
    this.#status.reached.set(node, assets?.neighbours ?? null);
    this.#raftOf(node).setAssets(node, assets, nodesAcross([...(assets?.neighbours.keys() ?? [])], this.#status.sites));
    const isSame =
      sameRoutes(routesBefore, this.#status.routes.get(node) ?? null) &&
      sameRoutes(reachedBefore, this.#status.reached.get(node) ?? null);
    if (!isSame) this.#status.publish();
    this.#gathering ??= setTimeoutInTurn(() => {
      this.#gathering = null;
      this.#derive();
    }, GATHER_MS);
  }

  #onAdvisory(advisory: Advisory): void {
    if (advisory.leader !== null && advisory.group !== null && advisory.kind.endsWith('leader-elected')) {
      const before = this.#raft.elected(advisory.group, advisory.leader, advisory.at);
      if (advisory.group === 'meta') this.#reportGroups(this.#raft.groups, advisory.at);
      else this.#publishGroupsSoon();
      this.#listener.onElected(advisory, before);
    } else {
      this.#listener.onAdvisory(advisory);
    }
    this.givenUp.handleAdvisory(advisory);
    // During a start every group holds an election, so do not poll after each election. One poll at the end of the
    // start covers them all.
    if (this.#status.intent !== 'starting') this.#run?.pollNow();
  }

  /**
   * Sets the order in which Jetlab tries the nodes for its requests: the meta leader, then the other ready nodes.
   *
   * A new stream is placed in the region of the node that receives the request, and should be in the first region. So
   * if the meta leader is in another region, the first region's nodes that can reach it are tried before it.
   */
  #preferNodes(): void {
    const ready = this.#status.nodes.filter((node) => this.#status.state(node).at === 'ready');
    const { leader } = this.#status.meta;
    const [first, ...others] = this.#status.sites;
    const away = others.find(({ nodes }) => leader !== null && nodes.includes(leader))?.name ?? '';
    const near = ready.filter((node) => first?.nodes.includes(node) && this.#status.reached.get(node)?.has(away));
    const order = [...near, ...(leader === null ? [] : [leader]), ...ready];
    this.#run?.system.prefer(order, this.#isElecting);
    this.#run?.account.prefer(order, this.#isElecting);
  }

  #forget(): void {
    this.#raft = new RaftTracker(this.#status.nodes);
    this.#edges.clear();
    this.#deletedStreams.clear();
    for (const node of this.#status.allNodes) {
      if (!this.#status.nodes.includes(node)) this.#edges.set(node, new RaftTracker([node]));
    }
  }

  #raftOf(node: NodeName): RaftTracker {
    return this.#edges.get(node) ?? this.#raft;
  }

  #derive(): void {
    this.#reportGroups(this.#raft.derive(), Date.now());
    this.#listener.onGroups(this.#status.groups.value);
    void this.#findStranded();
    if (performance.now() - this.#deletedAskedAt > DELETED_EVERY_MS) void this.#forgetDeleted();
    this.#notifyAssets();
  }

  /**
   * Drops the streams and consumers that were deleted while all their members were down. Jetlab remembers such a group
   * from its last report, and only the meta leader knows that it is gone.
   */
  async #forgetDeleted(): Promise<void> {
    const run = this.#run;
    if (run === null || this.#status.intent !== 'running') return;
    this.#deletedAskedAt = performance.now();
    const { groups } = this.#raft;
    if (!groups.some(({ kind, leader }) => kind === 'meta' && leader !== null)) return;
    const offline = groups.filter(({ members }) => members.every(({ role }) => role === 'offline'));
    const deleted = await findDeleted(run.account.api, offline);
    if (deleted.length === 0 || this.#run !== run) return;
    this.#raft.forget(deleted.map(({ id }) => id));
    for (const { kind, stream } of deleted) if (kind === 'stream' && stream !== null) this.#deletedStreams.add(stream);
    this.#derive();
  }

  async #findStranded(): Promise<void> {
    // Skip this while the lab starts: the nodes then report only the streams that they have recovered so far.
    if (this.#status.intent !== 'starting') await this.#stranded?.update(this.#raft.groups, this.#status.nodes);
  }

  /**
   * Publishes the list of groups once for a burst of advisories. After a start or a kill, hundreds of advisories arrive
   * in one socket read.
   */
  #publishGroupsSoon(): void {
    if (this.#isPublishDue) return;
    this.#isPublishDue = true;
    queueMicrotask(() => {
      this.#isPublishDue = false;
      // During a start every group elects a leader. Windows then get the list four times a second, not for each group.
      this.#reportGroups(this.#raft.groups, Date.now(), this.#status.intent === 'starting' ? 'measure' : 'now');
    });
  }

  #reportGroups(groups: RaftGroup[], at: number, urgency: Urgency = 'now'): void {
    const key = keyOf(groups);
    if (key !== this.#groupsKey) this.#status.groups.set(groups, urgency);
    else if (!isDeepStrictEqual(groups, this.#status.groups.value)) this.#status.groups.set(groups, 'measure');
    this.#groupsKey = key;
    const meta = groups.find((group) => group.kind === 'meta');
    const { leader, term, since } = this.#status.meta;
    const next = { leader: meta?.leader ?? null, term: meta?.term ?? null };
    if (next.leader !== leader || next.term !== term) {
      // Keep `since`, the time at which the leader took over, if the leader is unchanged and either the old or the new
      // term is unknown. A node reports the new leader first and the new term a moment later. That second report must
      // not count as another election.
      const isSameReign = next.leader === leader && (term === null || next.term === null);
      this.#status.meta = { ...next, since: isSameReign ? since : next.leader === null ? null : at };
      this.#status.publish();
    }
    this.#preferNodes();
  }

  async #everySecond(run: LabRun): Promise<void> {
    this.#status.sample();
    if (!this.#isWatched) return;
    const stats = await run.host.linkStats().catch(() => null);
    if (stats === null || this.#run !== run) return;
    this.#status.setLinkStats(stats);
    this.#status.publish('measure');
  }

  #notifyAssets(): void {
    this.#assetListeners.emit();
  }
}

function isGone(state: NodeState): boolean {
  return state.at === 'stopped' || state.at === 'crashed';
}

function describeRoute(routez: Routez): RouteReport {
  const word = new Map<NodeName, number | null>();
  for (const { remote_name, rtt } of routez.routes) {
    if (remote_name === null) continue;
    const known = word.get(remote_name) ?? null;
    const now = goDurationMs(rtt);
    word.set(remote_name, known === null ? now : now === null ? known : Math.min(known, now));
  }
  return word;
}

function sameRoutes(a: ReadonlyMap<string, unknown> | null, b: ReadonlyMap<string, unknown> | null): boolean {
  if (a === null || b === null) return a === b;
  return a.size === b.size && [...a.keys()].every((node) => b.has(node));
}

/**
 * Returns a string that changes whenever a group appears, disappears, or changes its leader, term, quorum or the roles
 * of its members.
 */
function keyOf(groups: readonly RaftGroup[]): string {
  return groups
    .map(({ id, leader, term, quorum, members }) =>
      [id, leader, term, quorum.held, quorum.online, ...members.map((m) => `${m.node}${m.role}`)].join(' '),
    )
    .join('\n');
}
