import { randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { LAB_USER } from '#broker/cluster/access/model/access.ts';
import { SYSTEM_USER, type LabSecrets } from '#broker/cluster/config/index.ts';
import { Cluster } from '#broker/cluster/lab/cluster.ts';
import { DEFAULT_SIZE, sitesOf, type LabShape, type LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { QuickElections } from '#broker/cluster/lab/quick-elections.ts';
import type { ClusterTimings } from '#broker/cluster/lab/timings.ts';
import type { PortBlock } from '#broker/cluster/ports/model/port-block.ts';
import { launchBrokerHost, type BrokerHost } from '#broker/observe/host/launch.ts';
import { builtEntry } from './built-entry.ts';
import { findTestBlock } from './free-block.ts';
import { testServerProgram } from './server-program.ts';
import { until } from './until.ts';

export interface TestClusterOptions {
  /** Three nodes by default. */
  servers?: LabShape;
  /** The lab's folder, which is kept after the test. By default, a temporary folder is used and then deleted. */
  dir?: string;
  timings?: Partial<ClusterTimings>;
  /** Whether to start the servers; `true` by default. */
  start?: boolean;
  program?: { path: string };
  /** Use `quick` in tests that need an election but do not test its timing: see `QuickElections`. */
  elections?: 'quick';
}

/** A cluster of nats-server processes on free ports, with its own broker host and folder. `await using` stops it. */
export class TestCluster implements AsyncDisposable {
  readonly nodes: readonly NodeName[];
  readonly sites: readonly LabSite[];
  readonly dir: string;
  readonly runFile: string;
  readonly block: PortBlock;
  readonly host: BrokerHost;
  readonly cluster: Cluster;
  readonly secrets: LabSecrets;
  readonly #connections: NatsConnection[] = [];
  readonly #removesDir: boolean;
  #elections: QuickElections | null = null;

  private constructor(
    made: Pick<TestCluster, 'nodes' | 'sites' | 'dir' | 'runFile' | 'block' | 'host' | 'cluster' | 'secrets'>,
    removesDir: boolean,
  ) {
    this.nodes = made.nodes;
    this.sites = made.sites;
    this.dir = made.dir;
    this.runFile = made.runFile;
    this.block = made.block;
    this.host = made.host;
    this.cluster = made.cluster;
    this.secrets = made.secrets;
    this.#removesDir = removesDir;
  }

  static async start(options: TestClusterOptions = {}): Promise<TestCluster> {
    const sites = sitesOf(options.servers ?? DEFAULT_SIZE);
    const nodes = sites.flatMap((site) => site.nodes);
    const dir = options.dir ?? (await mkdtemp(join(tmpdir(), 'jetlab-test-')));
    const runFile = join(dir, 'broker-host.json');
    const block = await findTestBlock(nodes, sites);
    const host = await launchBrokerHost({ entry: builtEntry('broker-host'), runFile, logDir: dir });
    const secrets = { systemPassword: password(), routePassword: password() };
    const cluster = new Cluster({
      nodes,
      sites,
      dir,
      storeDir: (node) => join(dir, node, 'store'),
      block,
      program: options.program ?? testServerProgram(),
      host,
      secrets,
      ...(options.timings ? { timings: options.timings } : {}),
    });
    const made = new TestCluster(
      { nodes, sites, dir, runFile, block, host, cluster, secrets },
      options.dir === undefined,
    );
    if (options.elections === 'quick') {
      const elections = (made.#elections = cluster.quickElections());
      cluster.onState(() => void elections.watchForLeaderless());
    }
    try {
      if (options.start !== false) await cluster.start();
    } catch (error) {
      await made[Symbol.asyncDispose]();
      throw error;
    }
    return made;
  }

  /** Where applications connect: the client links. */
  get urls(): string[] {
    return this.nodes.map((node) => `nats://127.0.0.1:${this.ports(node).client}`);
  }

  ports(node: NodeName): PortBlock['nodes'][string] {
    const ports = this.block.nodes[node];
    if (!ports) throw new Error(`no node ${node} in this cluster`);
    return ports;
  }

  state(node: NodeName): NodeState {
    const state = this.cluster.states()[node];
    if (!state) throw new Error(`no node ${node} in this cluster`);
    return state;
  }

  /** Pid of the node's present process. Throws if it has none. */
  pid(node: NodeName): number {
    const state = this.state(node);
    if (!('pid' in state)) throw new Error(`${node} has no process: it is ${state.at}`);
    return state.pid;
  }

  /** An application's connection through the client links. Closes with the cluster. */
  async connect(options: { node?: NodeName } = {}): Promise<NatsConnection> {
    const servers = options.node ? [`127.0.0.1:${this.ports(options.node).client}`] : this.urls;
    return this.#keep(await connect({ servers, user: LAB_USER, pass: LAB_USER, pingInterval: 2_000 }));
  }

  /** A connection to the system account, directly to the node's own port. */
  async connectSystem(node: NodeName): Promise<NatsConnection> {
    const servers = `127.0.0.1:${this.ports(node).directClient}`;
    return this.#keep(await connect({ servers, user: SYSTEM_USER, pass: this.secrets.systemPassword }));
  }

  async kill(node: NodeName): Promise<void> {
    await this.cluster.killNode(node, null);
  }

  /** Waits until the node is in one of these states, and returns the state. */
  async waitForState(node: NodeName, ...wanted: NodeState['at'][]): Promise<NodeState> {
    const seen = () => (wanted.includes(this.state(node).at) ? this.state(node) : null);
    return until(`${node} ${wanted.join(' or ')}`, seen, { lastSeen: () => this.state(node) });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#connections.map((connection) => connection.close().catch(() => undefined)));
    await this.#elections?.close();
    this.cluster.close();
    await this.host.close();
    if (this.#removesDir) await rm(this.dir, { recursive: true, force: true, maxRetries: 3 });
  }

  #keep(connection: NatsConnection): NatsConnection {
    this.#connections.push(connection);
    return connection;
  }
}

/** Starts a test cluster, of three servers by default. Resolves when they are ready. */
export function startTestCluster(options: TestClusterOptions = {}): Promise<TestCluster> {
  return TestCluster.start(options);
}

function password(): string {
  return randomBytes(12).toString('base64url');
}
