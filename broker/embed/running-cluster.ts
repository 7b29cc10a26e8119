import type { FaultRecipe, Injection, LinkAim, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import { endLeftovers } from '#broker/cluster/host/leftovers.ts';
import { jetStreamOn } from '#broker/cluster/jetstream/ask-once.ts';
import { portsIn } from '#broker/cluster/lab/cluster-layout.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { NodeName, NodePorts } from '#broker/cluster/lab/model/node.ts';
import { reloadServer } from '#broker/cluster/lab/reload-server.ts';
import { SerialQueue } from '#broker/cluster/lab/serial-queue.ts';
import { listenerPorts } from '#broker/cluster/link/model/listeners.ts';
import type { MemberChange } from '#broker/cluster/member/model/member-change.ts';
import type * as api from './api.d.ts';
import { ClusterError, explained } from './cluster-error.ts';
import { mergeLogs, readLogs, type ClusterLogs } from './cluster-logs.ts';
import { ClusterWaits } from './cluster-waits.ts';
import { deleteStreams } from './delete-streams.ts';
import { firstReady, openParts, removeAll, requireValidConfig, type Parts, type RunOptions } from './open-parts.ts';
import { waitForPeers } from './peers-online.ts';
import { callsOf } from './running-calls.ts';
import { RunningMembers } from './running-members.ts';
import { clientOf, watchOf } from './running-programs.ts';
import { traceIn } from './running-traces.ts';
import { waitOrThrow } from './wait-or-throw.ts';

const READY_MS = 60_000;
const TIMEOUT_MS = 30_000;

/**
 * The object that `startCluster` returns. It implements the public API of `api.d.ts` on top of a broker host, a
 * `Cluster` and a `FaultInjector`.
 */
export class RunningCluster implements api.Cluster {
  readonly #parts: Parts;
  readonly #waits: ClusterWaits;
  readonly #members: RunningMembers;
  /**
   * Runs `heal`, `reset` and changes of nodes or replicas one at a time, because `Cluster` cannot run two starts at
   * once.
   */
  readonly #repairs = new SerialQueue();
  /** What the servers had logged when the cluster ended. */
  #lastLogs: Promise<ClusterLogs> | null = null;
  #closing: Promise<void> | null = null;
  #resetAt = 0;

  private constructor(parts: Parts) {
    this.#parts = parts;
    this.#waits = new ClusterWaits(parts);
    this.#members = new RunningMembers(parts.cluster);
  }

  static async start(options: RunOptions): Promise<RunningCluster> {
    const running = new RunningCluster(await openParts(options));
    try {
      await requireValidConfig(running.#parts.cluster, options);
      const { unlisted } = await running.#parts.cluster.start();
      // Wait for the nodes that the meta leader does not list as peers yet. Otherwise a test would fail when it creates
      // a stream with a replica on each node.
      if (unlisted.length > 0) await waitForPeers(running.#parts.cluster);
      await running.#setUpProject();
      return running;
    } catch (error) {
      await running.close();
      throw error;
    }
  }

  get nodes(): readonly api.ClusterNode[] {
    return this.#names.map((name) => {
      const { client, monitor } = this.#portsOf(name);
      return { name, url: `nats://127.0.0.1:${client}`, monitorUrl: `http://127.0.0.1:${monitor}` };
    });
  }

  get urls(): string[] {
    return this.#byPort.map(({ client }) => `nats://127.0.0.1:${client}`);
  }

  get websocketUrls(): string[] {
    const ports = this.#parts.cluster.listeners.websocket ? this.#byPort : [];
    return ports.map((own) => `ws://127.0.0.1:${listenerPorts(own, 'websocket').link}`);
  }

  get projectNotes(): string[] {
    return this.#parts.project?.notes ?? [];
  }

  leaderOf(stream: string, consumer?: string): Promise<string> {
    return this.#call(async () => (await this.#waits.led(stream, consumer)).leader);
  }

  metaLeader(): Promise<string> {
    return this.#call(async () => (this.#names.length === 1 ? 'n1' : this.#waits.metaLeader()));
  }

  kill(node: string): Promise<void> {
    return this.#break({ kind: 'node.kill', aim: aimAt(node) });
  }

  stop(node: string): Promise<void> {
    return this.#break({ kind: 'node.stop', aim: aimAt(node) });
  }

  pause(node: string): Promise<void> {
    return this.#break({ kind: 'node.pause', aim: aimAt(node) });
  }

  start(node: string): Promise<void> {
    return this.#bringUp(node, () => this.#parts.cluster.startNode(node, 'app'));
  }

  resume(node: string): Promise<void> {
    return this.#bringUp(node, () => this.#parts.cluster.resumeNode(node, 'app'));
  }

  restart(node: string): Promise<void> {
    return this.#bringUp(node, () => this.#inject({ kind: 'node.restart', aim: aimAt(node) }));
  }

  stepDown(stream: string, consumer?: string): Promise<string> {
    return this.#call(async () => {
      const { id } = await this.#waits.led(stream, consumer);
      const { facts } = await this.#inject({ kind: 'leader.step-down', group: id });
      return String(facts['to']);
    });
  }

  isolate(node: string, { connections = 'nodes' }: { connections?: api.Connections | undefined } = {}): Promise<void> {
    return this.#break(...linksOf(node, connections).map((link) => ({ kind: 'link.cut' as const, link })));
  }

  split(...groups: string[][]): Promise<void> {
    return this.#break({ kind: 'split', groups: groups.map((group) => group.map(aimAt)), how: 'cut' });
  }

  slow(node: string, options: api.Slowness): Promise<void> {
    const { latencyMs: ms, jitterMs = 0, bytesPerSecond, connections = 'nodes' } = options;
    const direction = 'both';
    // The bandwidth limit is applied first, because a delay would distort the measurement that proves the limit.
    const recipes = linksOf(node, connections).flatMap((link): FaultRecipe[] => [
      ...(bytesPerSecond === undefined ? [] : [{ kind: 'link.bandwidth', link, direction, bytesPerSecond } as const]),
      ...(ms === undefined ? [] : [{ kind: 'link.latency', link, direction, ms, jitterMs, seed: 1 } as const]),
    ]);
    return this.#break(...recipes);
  }

  addNode(): Promise<api.Members> {
    return this.#change({ kind: 'add' });
  }

  evacuate(node: string): Promise<api.Members> {
    return this.#change({ kind: 'evacuate', node });
  }

  removeNode(node: string, options?: api.Loss): Promise<api.Members> {
    return this.#change({ kind: 'remove', node }, options);
  }

  replaceNode(node: string, options?: api.Loss): Promise<api.Members> {
    return this.#change({ kind: 'replace', node }, options);
  }

  moveReplica(stream: string, from: string, to?: string): Promise<api.Members> {
    return this.#change({ kind: 'move', stream, from, to });
  }

  balanceLeaders(): Promise<api.Members> {
    return this.#change({ kind: 'balance' });
  }

  heal(): Promise<void> {
    return this.#repair(() => this.#heal());
  }

  reset(): Promise<void> {
    return this.#repair(async () => {
      await this.#heal();
      const { cluster } = this.#parts;
      const { directClient: port } = this.#portsOf(firstReady(cluster));
      await deleteStreams(jetStreamOn(port));
      for (const { name } of cluster.access.tenants)
        await deleteStreams(jetStreamOn(port, cluster.logins.tenant(name)));
      await this.#members.restoreSize();
      await this.#setUpProject();
      this.#resetAt = Date.now();
    });
  }

  client(name: string): api.Client {
    return clientOf(name, this.#programParts);
  }

  watch(name: string): Promise<api.Watch> {
    return this.#call(() => watchOf(name, this.#programParts));
  }

  calls(filter: api.CallFilter = {}): Promise<api.Call[]> {
    const since = Math.max(filter.since ?? 0, this.#resetAt);
    return this.#call(() => callsOf({ ...filter, since }, this.#parts.host.calls, this.#programParts));
  }

  trace(first: string | api.TracedMessage, sequence = 0): Promise<api.Trace> {
    const asked = typeof first === 'string' ? { stream: first, sequence } : first;
    return this.#call(() => traceIn(this.#parts, asked, this.#resetAt));
  }

  waitFor(stream: string, patience?: api.Patience): Promise<void>;
  waitFor<T>(condition: () => T | Promise<T>, patience?: api.Patience): Promise<NonNullable<Exclude<T, false>>>;
  waitFor(what: string | (() => unknown), { timeoutMs = TIMEOUT_MS }: api.Patience = {}): Promise<unknown> {
    if (typeof what === 'function') return this.#call(() => waitOrThrow('The condition', what, { timeoutMs }));
    return this.#call(() => this.#waits.ready(what, timeoutMs));
  }

  async logs(node?: string): Promise<string> {
    const logs = await (this.#lastLogs ?? readLogs(this.#parts.dir));
    if (node === undefined) return mergeLogs(logs);
    const unknown = () => Promise.reject(labError('node-unknown', { node, known: [...logs.keys()] }));
    return logs.get(node)?.join('\n') ?? this.#call(unknown);
  }

  close(): Promise<void> {
    this.#closing ??= this.#end();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #programParts(): Parameters<typeof clientOf>[1] {
    const { injector, host, cluster } = this.#parts;
    const directPort = () => this.#portsOf(firstReady(cluster)).directClient;
    return { injector, programs: host.programs, directPort, call: (work) => this.#call(work) };
  }

  get #names(): readonly NodeName[] {
    return this.#parts.cluster.layout.nodes;
  }

  /** The ports of each node, sorted by client port, so that replacing a node does not change the order. */
  get #byPort(): NodePorts[] {
    return this.#names.map((name) => this.#portsOf(name)).sort((a, b) => a.client - b.client);
  }

  #change(change: MemberChange, options?: api.Loss): Promise<api.Members> {
    return this.#repair(() => this.#members.make(change, options));
  }

  #repair<T>(work: () => Promise<T>): Promise<T> {
    return this.#repairs.run(() => this.#call(work));
  }

  async #heal(): Promise<void> {
    await this.#parts.injector.clearAll();
    await this.#parts.cluster.start('app');
    await waitForPeers(this.#parts.cluster);
  }

  async #setUpProject(): Promise<void> {
    const { project, cluster } = this.#parts;
    await project?.setUp(`127.0.0.1:${this.#portsOf(firstReady(cluster)).directClient}`, async (account) => {
      await cluster.rewrite({ account });
      for (const node of this.#names) await reloadServer(node, this.#portsOf(node).directClient, cluster.logins.system);
    });
  }

  async #end(): Promise<void> {
    this.#members.close();
    await this.#parts.project?.close();
    const { injector, elections, context, cluster, host, runFile, temporary, releasePorts } = this.#parts;
    injector.close();
    await elections?.close();
    context.close();
    cluster.close();
    await host.close();
    // Stop any servers that are still running. There are some only if the broker host was killed.
    await endLeftovers(runFile);
    // The logs are complete now, because the broker host has written their last lines.
    this.#lastLogs = readLogs(this.#parts.dir);
    await this.#lastLogs;
    await removeAll(temporary);
    releasePorts();
  }

  #call<T>(work: () => Promise<T>): Promise<T> {
    return explained(async () => {
      if (this.#closing === null) return work();
      throw new ClusterError('cluster-closed', 'This cluster has ended. Call `startCluster` for a new one.');
    });
  }

  #break(...recipes: FaultRecipe[]): Promise<void> {
    return this.#call(async () => {
      for (const recipe of recipes) await this.#inject(recipe);
    });
  }

  /** Injects a fault, and resolves when its effect is proved. */
  async #inject(recipe: FaultRecipe): Promise<Injection> {
    const { injector } = this.#parts;
    const { id } = await injector.inject(recipe, { by: 'app', boundMs: null });
    const injection = await injector.proofOf(id);
    if (injection.proof.state === 'proved') return injection;
    await injector.clear(id).catch(() => undefined);
    throw new ClusterError(
      'fault-not-proved',
      `Jetlab could not prove "${injection.title}" and took it back. ${injection.proof.evidence} ` +
        'Call `heal` and try again. On a busy machine, run fewer tests at a time.',
    );
  }

  #bringUp(node: string, work: () => Promise<unknown>): Promise<void> {
    return this.#call(async () => {
      await work();
      const state = () => this.#parts.cluster.node(node).state.at;
      await waitOrThrow(`The start of ${node}`, () => state() === 'ready', {
        timeoutMs: READY_MS,
        lastSeen: () => `${node} is ${state()}`,
      });
      const { injector, cluster } = this.#parts;
      const isWhole = () =>
        injector.set.length === 0 && Object.values(cluster.states()).every(({ at }) => at === 'ready');
      await waitForPeers(this.#parts.cluster, isWhole);
    });
  }

  #portsOf(node: NodeName): NodePorts {
    return portsIn(this.#parts.cluster.layout.block, node);
  }
}

function aimAt(node: string): NodeAim {
  return { by: 'node', node };
}

function linksOf(node: string, connections: api.Connections): LinkAim[] {
  return [
    ...(connections === 'clients' ? [] : [{ around: aimAt(node) }]),
    ...(connections === 'nodes' ? [] : [{ client: aimAt(node) }]),
  ];
}
