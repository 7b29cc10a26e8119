import { join } from 'node:path';
import { Emitter } from '#basics/emitter.ts';
import type { JetlabError } from '#basics/errors/errors.ts';
import { LAB_ACCOUNT } from '../access/model/access.ts';
import type { Guests } from '../access/model/guests.ts';
import { accountsOf, type AccountExtras, type LabAccess } from '../access/model/lab-access.ts';
import { withPlayAccount } from '../access/model/play-account.ts';
import { accountId, monitorPath, ownLogins, SYSTEM_ACCOUNT, type OwnLogins } from '../config/index.ts';
import type { LinkMode } from '../link/index.ts';
import type { LabListeners } from '../link/model/listeners.ts';
import type { LabMembers } from '../member/model/lab-members.ts';
import { portBlock } from '../ports/model/port-block.ts';
import { followBoot, type BootResult } from './boot.ts';
import { ClusterConfig } from './cluster-config.ts';
import { portsIn, type ClusterLayout } from './cluster-layout.ts';
import { ClusterLinks } from './cluster-links.ts';
import type { ClusterOptions, ConfigChange } from './cluster-options.ts';
import { labError } from './model/errors.ts';
import { nodesOf, onlySite, regionNodes, sitesOf } from './model/lab-shape.ts';
import type { BootStep } from './model/lab.ts';
import { requireAllowed } from './model/node-operations.ts';
import type { Actor, NodeName, NodePorts, NodeState } from './model/node.ts';
import { writeNodeFiles } from './node-files.ts';
import { NodeStore, settleStore } from './node-store.ts';
import { NodeSupervisor, type NodeControl } from './node-supervisor.ts';
import { QuickElections } from './quick-elections.ts';
import { reloadServer } from './reload-server.ts';
import { storedAssets, type StoredAsset } from './stored-assets.ts';
import { DEFAULT_TIMINGS, type ClusterTimings } from './timings.ts';

type StateListener = (node: NodeName, state: NodeState, previous: NodeState, by: Actor | null) => void;

/**
 * Starts, stops and configures all servers of the lab. A start opens the links first and then spawns all servers at
 * once, each under its own supervisor. All servers are children of one broker host. If the broker host exits, every
 * node becomes `crashed`, and the caller needs a new broker host and a new `Cluster`.
 */
export class Cluster {
  readonly #options: ClusterOptions;
  readonly #timings: ClusterTimings;
  readonly #config: ClusterConfig;
  readonly #links: ClusterLinks;
  readonly #supervisors: Map<NodeName, NodeSupervisor>;
  readonly #stateListeners = new Emitter<Parameters<StateListener>>();
  readonly #bootListeners = new Emitter<[step: BootStep]>();
  readonly #layoutListeners = new Emitter<[layout: ClusterLayout]>();
  readonly #subscriptions: (() => void)[];
  #layout: ClusterLayout;
  #boot: AbortController | null = null;
  #changed = Promise.withResolvers<void>();

  constructor(options: ClusterOptions) {
    const { nodes, sites = onlySite(nodes), block } = options;
    this.#options = options;
    this.#layout = { nodes, sites, block };
    this.#timings = { ...DEFAULT_TIMINGS, ...options.timings };
    this.#config = new ClusterConfig(options, () => this.#layout);
    this.#links = new ClusterLinks(options.host, this.#config, () => this.#layout);
    this.#supervisors = new Map(options.nodes.map((node) => [node, this.#supervise(node)]));
    this.#subscriptions = [
      options.host.onExit((exit) => this.#supervisors.get(exit.node)?.exited(exit)),
      options.host.onClosed((reason) => this.#hostGone(reason)),
    ];
  }

  /**
   * Opens the links, starts every node that is down and resumes paused ones. Resolves when there is a meta leader and
   * all nodes are ready. If it rejects, the running nodes keep running.
   *
   * @param options.acceptsUnhealthy after the time limit, resolve if a majority works and the others stay `joining`
   * @throws JetlabError `port-in-use`, `node-exited-at-start`, `not-ready-in-time`, `broker-host-gone`;
   * `node-wrong-state` while a node is stopping, or if a node is stopped before all are ready
   */
  async start(by: Actor | null = null, { acceptsUnhealthy = false } = {}): Promise<BootResult> {
    if (this.#boot) throw wrongState('start', 'starting');
    const boot = new AbortController();
    this.#boot = boot;
    try {
      for (const [node, { state }] of this.#supervisors) {
        if (state.at === 'stopping' || state.at === 'lame-duck') requireAllowed(node, 'start', state);
      }
      await this.#links.open();
      await this.#config.writeAccess();
      boot.signal.throwIfAborted();
      // A failed start is ignored here, because it shows in the node's state.
      for (const supervisor of this.#supervisors.values()) bringUp(supervisor, by).catch(() => undefined);
      return await followBoot({
        nodes: this.#layout.nodes,
        sites: this.#layout.sites,
        ports: (node) => this.#portsOf(node),
        stateOf: (node) => this.#node(node).state,
        metaLeaderSeenBy: (node) => this.#node(node).metaLeaderSeen,
        restart: (node) => this.#node(node).restart('supervisor'),
        nextChange: () => this.#changed.promise,
        timeoutMs: this.#timings.bootMs,
        acceptsUnhealthy,
        signal: boot.signal,
        report: (step) => this.#bootListeners.emit(step),
      });
    } finally {
      if (this.#boot === boot) this.#boot = null;
    }
  }

  /**
   * Stops every node and closes the links, which frees all ports. A call of `start` that is still in progress rejects
   * with `node-wrong-state`.
   */
  async stop(by: Actor | null): Promise<void> {
    this.#boot?.abort(wrongState('start', 'stopping'));
    const stops = [...this.#supervisors.values()].map((node) => node.ensureStopped(by));
    const failed = (await Promise.allSettled(stops)).find((result) => result.status === 'rejected');
    if (failed) throw failed.reason;
    await this.#links.close();
  }

  /** The cluster's current nodes, with their sites and ports. */
  get layout(): ClusterLayout {
    return this.#layout;
  }

  /**
   * Changes the cluster's members. A new node gets its links and is left stopped. A node that is no longer a member is
   * stopped, and its stored data is deleted. This method sends no request to the servers: `broker/cluster/member` does that.
   *
   * @throws JetlabError `port-in-use`
   */
  async useMembers(members: LabMembers, by: Actor | null): Promise<void> {
    const [nodes, sites] = [nodesOf(members), sitesOf(members)];
    const next = { nodes, sites, block: portBlock(this.#layout.block.base, nodes, sites) };
    const leaving = [...this.#supervisors].filter(([node]) => !nodes.includes(node));
    for (const [, supervisor] of leaving) await supervisor.retire(by);
    await this.#links.change(next);
    this.#layout = next;
    for (const [node] of leaving) {
      this.#supervisors.delete(node);
      this.#config.excluded.delete(node);
    }
    for (const node of nodes) if (!this.#supervisors.has(node)) this.#supervisors.set(node, this.#supervise(node));
    this.#layoutListeners.emit(next);
    // Setting `play` again writes the marker file of `play-marker.ts` into every store, including those of new nodes.
    if (this.#config.play) await this.#config.change({ play: this.#config.play });
    for (const store of leaving.map(([node]) => this.#storeOf(node)))
      await Promise.all([store.dropCopy(), store.wipe()]);
  }

  /** Registers a listener that is called when a node has joined or left. */
  onLayout(listener: (layout: ClusterLayout) => void): () => void {
    return this.#layoutListeners.on(listener);
  }

  /**
   * Returns the state and the controls of one node.
   *
   * @throws JetlabError `node-unknown`
   */
  node(name: NodeName): NodeControl {
    return this.#node(name);
  }

  /** Resolves when the node answers. `onState` reports when it is ready. */
  async startNode(node: NodeName, by: Actor | null): Promise<void> {
    await this.#node(node).start(by);
  }

  /** Stops the node and resolves when its process has exited. Tries SIGTERM first, then SIGINT, then SIGKILL. */
  async stopNode(node: NodeName, by: Actor | null): Promise<void> {
    await this.#node(node).stop(by);
  }

  async killNode(node: NodeName, by: Actor | null): Promise<void> {
    await this.#node(node).kill(by);
  }

  async pauseNode(node: NodeName, by: Actor | null): Promise<void> {
    await this.#node(node).pause(by);
  }

  async resumeNode(node: NodeName, by: Actor | null): Promise<void> {
    await this.#node(node).resume(by);
  }

  async lameDuckNode(node: NodeName, by: Actor | null): Promise<void> {
    await this.#node(node).lameDuck(by);
  }

  async restartNode(node: NodeName, by: Actor | null): Promise<void> {
    await this.#node(node).restart(by);
  }

  /** Deletes the node's stored data. Allowed only while the node has no process. */
  async wipeNode(node: NodeName): Promise<void> {
    await this.#node(node).whileDead('wipe', () => this.#storeOf(node).wipe());
  }

  /** Changes the node's stored data, only while no process uses it. @throws JetlabError `node-store-held` */
  async changeStore<T>(node: NodeName, work: (store: NodeStore) => Promise<T>): Promise<T> {
    return this.#node(node).whileDead('change', () => work(this.#storeOf(node)));
  }

  /** Reads the node's stored data while the node is stopped or paused. @throws JetlabError `node-store-held` */
  async readStore<T>(node: NodeName, work: (store: NodeStore) => Promise<T>): Promise<T> {
    return this.#node(node).whileStill(() => work(this.#storeOf(node)));
  }

  /** Lists the streams and durable consumers in the node's stored data. The node can be in any state. */
  storedAssets(node: NodeName): Promise<StoredAsset[]> {
    return storedAssets(this.#options.storeDir(node));
  }

  /** Sets the node's JetStream disk limit, which applies from its next start. `null` restores the default. */
  limitStore(node: NodeName, maxFileStore: number | null): void {
    if (maxFileStore === null) this.#config.maxFileStore.delete(node);
    else this.#config.maxFileStore.set(node, maxFileStore);
  }

  /**
   * Excludes a node from the placement of new replicas, or includes it again. It keeps the replicas that it has.
   * Rejects if the node does not reload its configuration; the change then applies from its next start.
   */
  async excludeFromPlacement(node: NodeName, isExcluded: boolean): Promise<void> {
    if (isExcluded) this.#config.excluded.add(node);
    else this.#config.excluded.delete(node);
    await this.#writeFiles(node);
    await reloadServer(node, this.#portsOf(node).directClient, this.logins.system);
  }

  get account(): AccountExtras {
    return this.#config.account;
  }

  /** All accounts but that of the system, with Play's while it is there. */
  get accounts(): LabAccess['tenants'] {
    return accountsOf(this.#config.account, withPlayAccount(this.#config.access, this.#config.play));
  }

  get access(): LabAccess {
    return this.#config.access;
  }

  get guests(): Guests {
    return this.#config.guests;
  }

  /**
   * The mappings and users of the account in which Play runs a design; `null` if the lab has no such account. The
   * account also exists, without users, if an earlier run may have left streams in it.
   */
  get play(): AccountExtras | null {
    return this.#config.play;
  }

  /** The logins with which Jetlab itself connects to the lab's accounts. */
  get logins(): OwnLogins {
    return ownLogins(this.#config.access, this.#options.secrets);
  }

  /** The id by which the servers know the account for applications. */
  get accountId(): string {
    return accountId(this.#config.access, LAB_ACCOUNT);
  }

  /** The id by which the servers know the system account. */
  get systemAccountId(): string {
    return accountId(this.#config.access, SYSTEM_ACCOUNT);
  }

  /**
   * Speeds up leader elections until the caller closes the returned object. Do not use it while elections are observed
   * or measured, because it changes their timing.
   */
  quickElections(isAllowed: () => boolean = () => true): QuickElections {
    const accounts = () => this.accounts;
    return new QuickElections({
      sites: () => this.#layout.sites,
      ports: (node) => this.#portsOf(node),
      isRunning: (node) => !['stopped', 'crashed', 'paused'].includes(this.#node(node).state.at),
      accounts: () => accounts().map(({ name }) => accountId(this.#config.access, name)),
      login: this.logins.system,
      isAllowed,
    });
  }

  get additions(): string {
    return this.#config.additions;
  }

  get listeners(): LabListeners {
    return this.#config.listeners;
  }

  /**
   * Applies the change and rewrites the configuration file of every node. A running server reads its file when it gets
   * a RELOAD request on the system account; unlike a signal, that also works on Windows. A stopped server reads its
   * file when it starts.
   */
  async rewrite(change: ConfigChange): Promise<void> {
    await this.#config.change(change);
    await this.#links.updateListeners();
    await this.#config.writeAccess();
    await Promise.all(this.#layout.nodes.map((node) => this.#writeFiles(node)));
  }

  states(): Record<NodeName, NodeState> {
    return Object.fromEntries([...this.#supervisors].map(([node, supervisor]) => [node, supervisor.state]));
  }

  onState(listener: StateListener): () => void {
    return this.#stateListeners.on(listener);
  }

  onBootStep(listener: (step: BootStep) => void): () => void {
    return this.#bootListeners.on(listener);
  }

  async setLinkMode(id: string, mode: LinkMode): Promise<void> {
    await this.#options.host.setLinkMode(id, mode);
  }

  /** Returns the text of the node's configuration file. It contains passwords, so mask them before you show it. */
  configText(node: NodeName, additions = this.#config.additions): string {
    return this.#config.text(node, additions);
  }

  /**
   * Stops watching and restarting nodes. Leaves the processes and links running: the broker host owns them and stops
   * them.
   */
  close(): void {
    this.#boot?.abort(wrongState('start', 'closed'));
    for (const unsubscribe of this.#subscriptions) unsubscribe();
    for (const supervisor of this.#supervisors.values()) supervisor.close();
  }

  #supervise(node: NodeName): NodeSupervisor {
    return new NodeSupervisor({
      node,
      ports: this.#portsOf(node),
      monitorPath: monitorPath(this.#options.secrets),
      dir: this.#dirOf(node),
      isClustered: regionNodes(this.#layout.sites).length > 1 && regionNodes(this.#layout.sites).includes(node),
      host: this.#options.host,
      timings: this.#timings,
      openLinks: () => this.#links.open(),
      prepare: async () => {
        await settleStore(this.#options.storeDir(node));
        const configPath = await writeNodeFiles(this.#dirOf(node), this.#options.storeDir(node), this.configText(node));
        const { program } = this.#options;
        return { program: (typeof program === 'function' ? program(node) : program).path, configPath };
      },
      onChange: (state, previous, by) => {
        this.#changed.resolve();
        this.#changed = Promise.withResolvers();
        this.#stateListeners.emit(node, state, previous, by);
      },
    });
  }

  async #writeFiles(node: NodeName): Promise<void> {
    await writeNodeFiles(this.#dirOf(node), this.#options.storeDir(node), this.configText(node), 'keep-ports-file');
  }

  #hostGone(reason: string): void {
    this.#links.hostGone();
    this.#boot?.abort(labError('broker-host-gone', { reason }));
    for (const supervisor of this.#supervisors.values()) supervisor.hostGone(reason);
  }

  #storeOf(node: NodeName): NodeStore {
    const account = this.accountId;
    return new NodeStore({ node, lab: this.#options.dir, dir: this.#options.storeDir(node), account });
  }

  #node(name: NodeName): NodeSupervisor {
    const supervisor = this.#supervisors.get(name);
    if (!supervisor) throw labError('node-unknown', { node: name, known: [...this.#layout.nodes] });
    return supervisor;
  }

  #portsOf(node: NodeName): NodePorts {
    return portsIn(this.#layout.block, node);
  }

  #dirOf(node: NodeName): string {
    return join(this.#options.dir, node);
  }
}

async function bringUp(supervisor: NodeSupervisor, by: Actor | null): Promise<void> {
  const { at } = supervisor.state;
  if (at === 'stopped' || at === 'crashed') await supervisor.start(by);
  if (at === 'paused') await supervisor.resume(by);
}

function wrongState(action: string, state: string): JetlabError {
  return labError('node-wrong-state', { node: 'The cluster', action, state });
}
