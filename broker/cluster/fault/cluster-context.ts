import { z } from 'zod';
import type { RequestContext } from '#basics/errors/server-errors.ts';
import { openFaultyClient, type ClientPlan, type FaultyClient } from '../fault-client/index.ts';
import type { ClusterHost } from '../host/client.ts';
import { identifyProcess } from '../host/process-identity.ts';
import { JetStreamApi, type ApiRequest } from '../jetstream/api.ts';
import { portsIn } from '../lab/cluster-layout.ts';
import type { Cluster } from '../lab/cluster.ts';
import { labError } from '../lab/model/errors.ts';
import { regionNodes, type LabSite } from '../lab/model/lab-shape.ts';
import type { NodeName, NodePorts, NodeState } from '../lab/model/node.ts';
import type { NodeStore } from '../lab/node-store.ts';
import type { NodeControl } from '../lab/node-supervisor.ts';
import type { LinkMode, LinkStats } from '../link/index.ts';
import type { Login } from '../login/index.ts';
import { goDurationMs, NodeMonitor, nodeViewOf, readNodeView, type Answers } from '../monitor/index.ts';
import { siteLinksOf } from '../ports/model/port-block.ts';
import { deriveRaftGroups, NO_RAFT_MEMORY } from '../raft/model/raft-groups.ts';
import type { NodeView } from '../raft/model/raft-view.ts';
import type { RaftGroup } from '../raft/model/raft.ts';
import { readConsumer, type ConsumerReading } from './consumer-reading.ts';
import type { Dialled, FaultContext } from './fault-context.ts';
import { removeMarked } from './marked-message.ts';
import { faultError } from './model/fault-errors.ts';
import { ClientProbe, closing } from './probe/client-probe.ts';
import { RouteProbe } from './probe/route-probe.ts';

const StreamSubjects = z.object({ subjects: z.array(z.string()) });

/**
 * How long a poll waits for a node. The timeout is long because a busy machine can keep a server from responding for
 * seconds. If a node were missed, a fault could fail with an unknown leader or group.
 */
const VIEW_TIMEOUT_MS = 10_000;

const NO_ANSWERS: Answers = { jsz: null, metaRaftz: null, assetRaftz: null, routez: null };

export interface ClusterContextOptions {
  cluster: Cluster;
  host: ClusterHost & Pick<FaultContext, 'programs'>;
  /**
   * The login of the probes, which send test messages to prove a fault. The probes use another account than the
   * applications, so that applications never see the test messages.
   */
  login: Login;
  /** The login of a faulty client, which is the same as that of an application. */
  clientLogin: Login;
  loadNode(): NodeName | null;
  stepDown: FaultContext['stepDown'];
  /** Switches nodes to another nats-server version. If left out, the cluster has only one version. */
  useServer?: FaultContext['useServer'];
  /** Makes a JetStream request in the lab's account, not through the client links. @throws JetlabError */
  request: ApiRequest<RequestContext>;
  /** The entry file of a faulty client's process: broker/cluster/fault-client/main.ts, or its built version. */
  clientEntry: string;
  /** The operating system. Tests set it to check which faults are refused on other systems. */
  platform?: NodeJS.Platform;
}

/** Implements `FaultContext` for a running lab, on top of its `Cluster`, its broker host and its ports. */
export class ClusterContext implements FaultContext {
  readonly #api = new JetStreamApi<RequestContext>((...asked) => this.#options.request(...asked));
  readonly platform: NodeJS.Platform;
  readonly #options: ClusterContextOptions;
  readonly #monitors = new Map<NodeName, NodeMonitor>();
  /**
   * The pids that each node has had since this context was created. Jetlab asks the operating system about no other
   * pids.
   */
  readonly #pids = new Map<NodeName, Set<number>>();
  readonly #unsubscribe: () => void;
  readonly #clients = new Set<FaultyClient>();
  #isClosed = false;

  constructor(options: ClusterContextOptions) {
    this.#options = options;
    this.platform = options.platform ?? process.platform;
    for (const node of this.nodes) this.#noteState(node, this.node(node).state);
    this.#unsubscribe = options.cluster.onState((node, state) => this.#noteState(node, state));
  }

  get nodes(): readonly NodeName[] {
    return this.#options.cluster.layout.nodes;
  }

  get sites(): readonly LabSite[] {
    return this.#options.cluster.layout.sites;
  }

  get programs(): FaultContext['programs'] {
    return this.#options.host.programs;
  }

  node(name: NodeName): NodeControl {
    return this.#options.cluster.node(name);
  }

  async groups(): Promise<RaftGroup[]> {
    const views = await Promise.all(regionNodes(this.sites).map((node) => this.#viewOf(node)));
    return deriveRaftGroups(views, NO_RAFT_MEMORY).groups;
  }

  loadNode(): NodeName | null {
    return this.#options.loadNode();
  }

  stepDown(group: RaftGroup, preferred: NodeName | null): Promise<{ from: NodeName; to: NodeName | null }> {
    return this.#options.stepDown(group, preferred);
  }

  setLinkMode(link: string, mode: LinkMode): Promise<void> {
    return this.#options.cluster.setLinkMode(link, mode);
  }

  linkStats(): Promise<LinkStats[]> {
    return this.#options.host.linkStats();
  }

  changeStore<T>(node: NodeName, work: (store: NodeStore) => Promise<T>): Promise<T> {
    return this.#options.cluster.changeStore(node, work);
  }

  readStore<T>(node: NodeName, work: (store: NodeStore) => Promise<T>): Promise<T> {
    return this.#options.cluster.readStore(node, work);
  }

  limitStore(node: NodeName, maxFileBytes: number | null): void {
    this.#options.cluster.limitStore(node, maxFileBytes);
  }

  async useServer(nodes: readonly NodeName[], version: string): Promise<string> {
    if (this.#options.useServer) return this.#options.useServer(nodes, version);
    throw faultError('fault-impossible', { fault: 'Another version', reason: 'this cluster has one nats-server' });
  }

  ask(node: NodeName): NodeMonitor {
    if (!this.nodes.includes(node)) throw labError('node-unknown', { node, known: [...this.nodes] });
    const monitor = this.#monitors.get(node) ?? this.#monitorOf(node);
    this.#monitors.set(node, monitor);
    return monitor;
  }

  async dialledBy(node: NodeName): Promise<Dialled[]> {
    const links = siteLinksOf(this.sites).filter(({ from }) => from === node);
    const isEdge = links.some(({ kind }) => kind === 'leaf');
    const monitor = this.ask(node);
    const connections = isEdge
      ? (await monitor.leafz()).leafs
      : Object.values((await monitor.gatewayz()).outbound_gateways).map(({ connection }) => connection);
    return connections.map(({ port, rtt }) => ({
      link: links.find(({ id }) => this.#options.cluster.layout.block.links[id] === port) ?? null,
      // The server reports a round trip of 0 until a connection's first ping. `null` marks that as unknown.
      rttMs: goDurationMs(rtt) || null,
    }));
  }

  async isGone(node: NodeName, pid: number): Promise<boolean> {
    if (this.#pids.get(node)?.has(pid) !== true) {
      throw labError('not-ours', { pid, reason: `it is not the process of ${node}` });
    }
    return (await identifyProcess(pid)) === null;
  }

  probeRoute(a: NodeName, b: NodeName): Promise<RouteProbe | null> {
    // A probe to or from an edge uses the account for applications, the only one that an edge shares with the other
    // sites.
    const isAcross = this.sites.some(({ kind, nodes }) => kind === 'edge' && nodes.includes(a) !== nodes.includes(b));
    const login = isAcross ? this.#options.clientLogin : this.#options.login;
    return RouteProbe.open(this.#portsOf(a).directClient, this.#portsOf(b).directClient, login);
  }

  probeClient(node: NodeName): ClientProbe {
    return new ClientProbe(this.#portsOf(node).client, this.#options.login);
  }

  timeClose(link: string, withinMs: number): Promise<number | null> {
    const client = this.nodes.find((node) => link === `client-${node}`);
    const port = client === undefined ? this.#options.cluster.layout.block.links[link] : this.#portsOf(client).client;
    if (port === undefined) throw new Error(`there is no link ${link}`);
    return closing(port, withinMs);
  }

  async consumer(stream: string, name: string): Promise<ConsumerReading> {
    const context = { request: `information on ${stream} > ${name}`, stream, consumer: name };
    return readConsumer(stream, name, await this.#api.consumerInfo(stream, name, context));
  }

  async openClient(plan: ClientPlan): Promise<FaultyClient> {
    const urls = regionNodes(this.sites).map((node) => `nats://127.0.0.1:${this.#portsOf(node).client}`);
    const client = await openFaultyClient(this.#options.clientEntry, { urls, login: this.#options.clientLogin }, plan);
    this.#clients.add(client);
    if (this.#isClosed) await client.kill();
    return client;
  }

  async subjectsOf(stream: string): Promise<string[]> {
    const context = { request: `information on ${stream}`, stream };
    const { config } = await this.#api.streamInfo(stream, context);
    const parsed = StreamSubjects.safeParse(config);
    return parsed.success ? parsed.data.subjects : [];
  }

  removeMarked(stream: string, sequence: number, mark: string): Promise<boolean> {
    return removeMarked(this.#api, { stream, sequence, mark });
  }

  /** Stops the clients that faults have started, but not the lab itself. */
  close(): void {
    this.#isClosed = true;
    for (const client of this.#clients) void client.kill();
    this.#unsubscribe();
    for (const monitor of this.#monitors.values()) monitor.close();
  }

  /**
   * Returns what a node reports about its Raft groups. A paused node is not polled, because it would accept the request
   * and never respond.
   */
  async #viewOf(node: NodeName): Promise<NodeView> {
    if (this.node(node).state.at === 'paused') return nodeViewOf(node, 'down', NO_ANSWERS);
    const monitor = this.#monitorOf(node, VIEW_TIMEOUT_MS);
    try {
      return await readNodeView(monitor, this.#options.cluster.accountId, this.sites);
    } finally {
      monitor.close();
    }
  }

  #monitorOf(node: NodeName, timeoutMs?: number): NodeMonitor {
    const { accountId: account } = this.#options.cluster;
    const { monitor: monitorPort } = this.#portsOf(node);
    return new NodeMonitor({ node, monitorPort, account, ...(timeoutMs !== undefined && { timeoutMs }) });
  }

  #noteState(node: NodeName, state: NodeState): void {
    if (!('pid' in state)) return;
    const known = this.#pids.get(node) ?? new Set();
    this.#pids.set(node, known.add(state.pid));
  }

  #portsOf(node: NodeName): NodePorts {
    return portsIn(this.#options.cluster.layout.block, node);
  }
}
