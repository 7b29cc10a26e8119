import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { OPEN_ACCESS, type AccountExtras, type LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { accountsOf } from '#broker/cluster/access/model/lab-access.ts';
import { ownLogins, type LabSecrets, type OwnLogins } from '#broker/cluster/config/index.ts';
import { regionNodes, type LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { ServerProgram } from '#broker/cluster/lab/model/lab.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { explainLimit } from '#broker/cluster/limits/model/explain-limit.ts';
import type { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import type { LabListeners } from '#broker/cluster/link/model/listeners.ts';
import type { NodeMonitor } from '#broker/cluster/monitor/index.ts';
import type { PortBlock } from '#broker/cluster/ports/model/port-block.ts';
import { Cluster, portsIn, type BrokerHost, type ClusterLayout, type ClusterTimings } from '#broker/index.ts';
import type { StreamSubjects } from '#broker/observe/call/model/call-log.ts';
import type { CallClient } from '#broker/observe/host/call-client.ts';
import type { PublishCounts } from '#broker/observe/host/program-client.ts';
import type { TargetSession } from '#features/target/service/target.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import type { Server } from '#platform/nats/dial.ts';
import { LOCAL_PACE } from '#platform/nats/pinned-connection.ts';
import { SystemSession } from '#platform/nats/system-session.ts';
import { NodePoller, type NodePollerOptions } from './node-poller.ts';
import { streamSubjectsIn } from './stream-subjects.ts';

type Polling = Omit<
  NodePollerOptions,
  'node' | 'monitorPort' | 'account' | 'neighbours' | 'isAnswering' | 'onVitals' | 'onAssets'
> & {
  isAnswering(node: NodeName): boolean;
  onVitals(node: NodeName, ...reported: Parameters<NodePollerOptions['onVitals']>): void;
  onAssets(node: NodeName, ...reported: Parameters<NodePollerOptions['onAssets']>): void;
};

/**
 * One run of the lab, from a start to the next stop. Holds the run's processes, connections and pollers, which are
 * opened and closed together.
 */
export class LabRun implements TargetSession {
  readonly host: BrokerHost;
  readonly cluster: Cluster;
  readonly system: SystemSession;
  readonly account: AccountSession;
  /** The session with each edge's own JetStream, by the name of the edge. */
  readonly edges: ReadonlyMap<string, AccountSession>;
  readonly pollers = new Map<NodeName, NodePoller>();
  /** The servers of the regions. The array is replaced when a node joins or leaves. */
  servers: readonly Server[];
  readonly pace = LOCAL_PACE;
  /** Jetlab's own logins. The password of the system account never leaves this process. */
  readonly logins: OwnLogins;
  /** Aborted when the lab stops, to cancel all work that depends on these servers. */
  readonly over = new AbortController();
  #notedStreams: StreamSubjects[] = [];

  constructor(options: {
    host: BrokerHost;
    sites: readonly LabSite[];
    dir: string;
    storeDir(node: NodeName): string;
    block: PortBlock;
    program(node: NodeName): ServerProgram;
    /** Mappings and users in the configuration of the servers. */
    account?: AccountExtras | undefined;
    access?: LabAccess | undefined;
    /** The lines that the user adds to the configuration of the servers. */
    additions?: string | undefined;
    listeners: LabListeners;
    timings?: Partial<ClusterTimings> | undefined;
    poll: Polling;
  }) {
    const secrets: LabSecrets = { systemPassword: password(), routePassword: password() };
    this.logins = ownLogins(options.access ?? OPEN_ACCESS, secrets);
    this.host = options.host;
    const all = options.sites.flatMap((site) => site.nodes);
    this.cluster = new Cluster({
      nodes: all,
      sites: options.sites,
      dir: options.dir,
      storeDir: options.storeDir,
      block: options.block,
      program: (node) => options.program(node),
      host: options.host,
      secrets,
      listeners: options.listeners,
      ...(options.account ? { account: options.account } : {}),
      ...(options.access ? { access: options.access } : {}),
      ...(options.additions ? { additions: options.additions } : {}),
      ...(options.timings ? { timings: options.timings } : {}),
    });
    const { layout } = this.cluster;
    this.servers = serversOf(regionNodes(options.sites), layout);
    const about = this.cluster.accountId;
    this.system = new SystemSession({ servers: this.servers, login: this.logins.system, about });
    this.account = new AccountSession({
      servers: this.servers,
      login: this.logins.account,
      explain: (refusal) => explainLimit(refusal, this.limits),
    });
    const login = this.logins.account;
    this.edges = new Map(
      options.sites
        .filter(({ kind }) => kind === 'edge')
        .map(({ name, nodes }) => [name, new AccountSession({ servers: serversOf(nodes, layout), login })]),
    );
    this.#poll(layout, options.poll);
    this.cluster.onLayout((next) => {
      this.servers = serversOf(regionNodes(next.sites), next);
      for (const session of [this.system, this.account]) session.useServers(this.servers);
      this.#poll(next, options.poll);
    });
  }

  /**
   * The function that observes what clients publish; `null` while clients use TLS, because their traffic cannot be read
   * then.
   */
  get hearPublishes(): TargetSession['hearPublishes'] {
    return this.cluster.access.encryption === 'none' ? (forMs) => this.host.programs.hearFor(forMs) : null;
  }

  async countPublishes(): Promise<PublishCounts | null> {
    return this.cluster.access.encryption === 'none' ? this.host.programs.hear() : null;
  }

  /** The call log, after it was told the streams of the last poll. */
  async callLog(): Promise<CallClient> {
    const { account, access } = this.cluster;
    const streams = streamSubjectsIn(
      [...this.pollers.values()].flatMap(({ monitor }) => monitor.lastAccounts),
      accountsOf(account, access).flatMap(({ mappings }) => mappings),
    );
    if (!isDeepStrictEqual(streams, this.#notedStreams))
      await this.host.calls.noteStreams((this.#notedStreams = streams));
    return this.host.calls;
  }

  get networkAddress(): string | null {
    return this.cluster.listeners.network?.address ?? null;
  }

  get isSelfContained(): boolean {
    return this.edges.size === 0 && this.cluster.access.shares.length === 0;
  }

  get limits(): LabLimits | undefined {
    return this.cluster.access.limits;
  }

  get accountId(): string {
    return this.cluster.accountId;
  }

  pollNow(): void {
    for (const poller of this.pollers.values()) poller.pollNow();
  }

  monitorOf(node: NodeName): NodeMonitor | null {
    return this.pollers.get(node)?.answering ?? null;
  }

  /** Closes watches and connections, then the broker host with its servers and links. */
  async close(): Promise<void> {
    this.over.abort();
    for (const poller of this.pollers.values()) poller.close();
    await Promise.allSettled([this.system, this.account, ...this.edges.values()].map((session) => session.close()));
    this.cluster.close();
    await this.host.close();
  }

  /** Starts a poller for each node in the layout that has none, and closes the pollers of nodes that have left. */
  #poll({ nodes, sites, block }: ClusterLayout, poll: Polling): void {
    for (const [node, poller] of this.pollers) {
      if (nodes.includes(node)) continue;
      poller.close();
      this.pollers.delete(node);
    }
    for (const node of nodes.filter((name) => !this.pollers.has(name))) {
      const poller = new NodePoller({
        node,
        monitorPort: portsIn(block, node).monitor,
        account: this.cluster.accountId,
        neighbours: neighboursOf(node, sites),
        assetsEveryMs: poll.assetsEveryMs,
        isAnswering: () => poll.isAnswering(node),
        onVitals: (varz) => poll.onVitals(node, varz),
        onAssets: (assets) => poll.onAssets(node, assets),
      });
      this.pollers.set(node, poller);
    }
  }
}

function serversOf(nodes: readonly NodeName[], { block }: ClusterLayout): Server[] {
  return nodes.map((node) => ({ node, address: `127.0.0.1:${portsIn(block, node).directClient}` }));
}

/**
 * Returns how a node reaches the lab's other sites: by gateways or leaf connections. `null` if there is only one site.
 */
function neighboursOf(node: NodeName, sites: readonly LabSite[]): NodePollerOptions['neighbours'] {
  if (sites.length === 1) return null;
  return sites.some(({ kind, nodes }) => kind === 'edge' && nodes.includes(node)) ? 'leafs' : 'gateways';
}

/** A password whose characters need no quoting in a configuration or a URL. */
function password(): string {
  return randomBytes(24).toString('base64url');
}
