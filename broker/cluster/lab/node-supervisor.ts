import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import type { ClusterHost } from '../host/client.ts';
import { NodeMonitor } from '../monitor/index.ts';
import { isPortFree } from '../ports/index.ts';
import type { ServerSignal } from '../server/server-signal.ts';
import { labError } from './model/errors.ts';
import { isAllowed, requireAllowed } from './model/node-operations.ts';
import type { Actor, NodeName, NodePorts, NodeState } from './model/node.ts';
import { neverStarted, nextMemory, pidOf, type ExitFacts, type NodeEvent, type NodeMemory } from './node-machine.ts';
import { NodeRun } from './node-run.ts';
import type { Evidence } from './readiness.ts';
import { SerialQueue } from './serial-queue.ts';
import { escalate, happensWithin, stopAttemptsFor } from './stop-ladder.ts';
import type { ClusterTimings } from './timings.ts';

/**
 * How long to wait for a killed process to exit. That takes milliseconds, unless the process is blocked in a system
 * call.
 */
const KILL_TIMEOUT_MS = 5_000;

export interface NodeSupervisorOptions {
  node: NodeName;
  ports: NodePorts;
  /** The secret path of the server's own monitor. */
  monitorPath: string;
  dir: string;
  isClustered: boolean;
  host: ClusterHost;
  timings: ClusterTimings;
  /** Opens the node's links, unless they are open. */
  openLinks(): Promise<void>;
  /** Writes the node's files. Returns the paths of the server program and of its configuration. */
  prepare(): Promise<{ program: string; configPath: string }>;
  onChange(state: NodeState, previous: NodeState, by: Actor | null): void;
}

/** The methods of a node's supervisor that code outside the cluster may call. */
export type NodeControl = Pick<
  NodeSupervisor,
  'state' | 'start' | 'stop' | 'kill' | 'pause' | 'resume' | 'lameDuck' | 'restart'
>;

/**
 * Supervises one node: starts, stops and signals its process, waits until the process is ready, and restarts it after a
 * crash. Short steps (spawn, signal, wipe) run one at a time in a queue. Waiting happens outside the queue, so you can
 * kill a node that takes long to start or stop.
 */
export class NodeSupervisor {
  readonly #options: NodeSupervisorOptions;
  readonly #monitor: NodeMonitor;
  readonly #queue = new SerialQueue();
  #memory: NodeMemory = neverStarted(Date.now());
  #run: NodeRun | null = null;
  #serverId: string | null = null;
  #metaLeaderSeen: string | null = null;
  #retry: NodeJS.Timeout | null = null;
  #isRetired = false;
  /**
   * Process exits that the broker host reported before it replied to the spawn request. Their pid was not yet known to
   * this supervisor.
   */
  #earlyExits: ExitFacts[] = [];

  constructor(options: NodeSupervisorOptions) {
    this.#options = options;
    this.#monitor = new NodeMonitor({ node: options.node, monitorPort: options.ports.monitor });
  }

  get state(): NodeState {
    return this.#memory.state;
  }

  /** The meta leader that this node reported last during its start, or `null`. */
  get metaLeaderSeen(): string | null {
    return this.#metaLeaderSeen;
  }

  /**
   * Starts the node and resolves when its server answers. The node may become ready later, which `onChange` reports.
   */
  async start(by: Actor | null): Promise<void> {
    await this.#options.openLinks();
    const run = await this.#queue.run(() => {
      const { node } = this.#options;
      if (this.#isRetired) throw labError('node-wrong-state', { node, action: 'start', state: 'being removed' });
      requireAllowed(node, 'start', this.state);
      return this.#spawn(by, true);
    });
    await run.answered;
  }

  /** Resolves when the process has ended. */
  async stop(by: Actor | null): Promise<void> {
    const stopping = await this.#queue.run(async () => {
      requireAllowed(this.#options.node, 'stop', this.state);
      const before = this.state;
      this.#apply({ type: 'stop-asked', at: Date.now(), by }, by);
      if (before.at === 'paused') await this.#signalUnlessGone('cont');
      return { run: this.#run, before };
    });
    if (stopping.run) await this.#escalate(stopping.run, stopping.before);
  }

  /**
   * Like `stop`, but does nothing if the node is already stopped. First waits for a spawn in progress, because the
   * node's state is still `stopped` during a spawn.
   */
  async ensureStopped(by: Actor | null): Promise<void> {
    const { at } = await this.#queue.run(() => Promise.resolve(this.state));
    if (at !== 'stopped') await this.stop(by);
  }

  /** Stops the node for good: it cannot be started again. */
  async retire(by: Actor | null): Promise<void> {
    this.#isRetired = true;
    await this.ensureStopped(by);
    this.close();
  }

  /**
   * Kills the process. A paused process is not resumed first: SIGKILL works on it too, and resuming would let it run
   * for a moment.
   */
  async kill(by: Actor | null): Promise<void> {
    const run = await this.#queue.run(async () => {
      requireAllowed(this.#options.node, 'kill', this.state);
      this.#apply({ type: 'kill-asked', at: Date.now(), by }, by);
      await this.#signalUnlessGone('kill');
      return this.#run;
    });
    if (run && !(await happensWithin(run.gone, KILL_TIMEOUT_MS))) throw this.#outlived(KILL_TIMEOUT_MS);
  }

  /** @throws JetlabError `unsupported-here` on Windows */
  async pause(by: Actor | null): Promise<void> {
    await this.#queue.run(async () => {
      requireAllowed(this.#options.node, 'pause', this.state);
      await this.#signal('stop');
      this.#run?.unwatch();
      this.#apply({ type: 'paused', at: Date.now(), by }, by);
    });
  }

  async resume(by: Actor | null): Promise<void> {
    await this.#queue.run(async () => {
      requireAllowed(this.#options.node, 'resume', this.state);
      await this.#signal('cont');
      this.#apply({ type: 'resumed', at: Date.now() }, by);
      if (this.#run) this.#watch(this.#run, null);
    });
  }

  /**
   * Resolves when the server is in lame duck mode. The server exits after its clients have moved.
   *
   * @throws JetlabError `unsupported-here`
   */
  async lameDuck(by: Actor | null): Promise<void> {
    await this.#queue.run(async () => {
      requireAllowed(this.#options.node, 'lame-duck', this.state);
      const pid = pidOf(this.state);
      this.#apply({ type: 'lame-duck-asked', by }, by);
      try {
        await this.#signal('lame-duck');
      } catch (error) {
        this.#apply({ type: 'lame-duck-refused' }, by);
        throw error;
      }
      this.#run?.unwatch();
      if (pid === pidOf(this.state)) this.#apply({ type: 'lame-duck', at: Date.now(), by }, by);
    });
  }

  async restart(by: Actor | null): Promise<void> {
    requireAllowed(this.#options.node, 'restart', this.state);
    // Calls `stop` even for a crashed node, to cancel its automatic restart. Otherwise that restart could come first,
    // and the start below would be refused.
    await this.stop(by);
    await this.start(by);
  }

  /**
   * Runs `work`, which changes the node's stored data. Rejects unless the data is unused: Jetlab runs no process for
   * the node, and the node's ports are free. The node cannot start until `work` has finished.
   */
  async whileDead<T>(action: 'wipe' | 'change', work: () => Promise<T>): Promise<T> {
    return this.#queue.run(async () => {
      const { node, ports } = this.#options;
      if (action === 'wipe') requireAllowed(node, 'wipe', this.state);
      else if (!isAllowed('wipe', this.state)) throw labError('node-store-held', { node, state: this.state.at });
      const free = await Promise.all([ports.monitor, ports.route, ports.directClient].map(isPortFree));
      if (free.includes(false)) throw labError('node-store-held', { node, state: 'held by a process' });
      return work();
    });
  }

  /**
   * Like `whileDead`, but for reading the stored data. This also works while the process is paused, because a paused
   * server writes nothing.
   */
  async whileStill<T>(work: () => Promise<T>): Promise<T> {
    if (this.state.at !== 'paused') return this.whileDead('change', work);
    return this.#queue.run(() => {
      const { at } = this.state;
      if (at !== 'paused') throw labError('node-store-held', { node: this.#options.node, state: at });
      return work();
    });
  }

  /** Handles the exit of a process of this node. Call it for each such exit that the broker host reports. */
  exited(exit: ExitFacts): void {
    if (this.#run?.pid === exit.pid) this.#ended(exit);
    else this.#earlyExits = [...this.#earlyExits.slice(-4), exit];
  }

  hostGone(reason: string): void {
    const run = this.#run;
    this.#run = null;
    this.#apply({ type: 'host-gone', at: Date.now(), reason: `the broker host ended (${reason})` }, 'supervisor');
    run?.ended(labError('broker-host-gone', { reason }));
  }

  /** Stops polling the server and cancels a pending restart. The process keeps running. */
  close(): void {
    const { node } = this.#options;
    this.#cancelRetry();
    this.#run?.giveUp(labError('node-wrong-state', { node, action: 'start', state: 'closed' }));
    this.#monitor.close();
  }

  async #spawn(by: Actor | null, fresh: boolean): Promise<NodeRun> {
    const { node, host, dir, ports, monitorPath } = this.#options;
    this.#cancelRetry();
    let pid: number;
    try {
      const { program, configPath } = await this.#options.prepare();
      ({ pid } = await host.spawnServer({ node, program, configPath, dir, ports, monitorPath }));
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      this.#apply({ type: 'spawn-failed', at: Date.now(), reason }, by);
      throw error;
    }
    const run = new NodeRun(pid);
    this.#metaLeaderSeen = null;
    this.#run = run;
    this.#apply({ type: 'spawned', at: Date.now(), pid, fresh }, by);
    const early = this.#earlyExits.find((exit) => exit.pid === pid);
    this.#earlyExits = [];
    if (early) this.#ended(early);
    else this.#watch(run, this.#serverId);
    return run;
  }

  #watch(run: NodeRun, previousServerId: string | null): void {
    const { isClustered } = this.#options;
    const onEvidence = (evidence: Evidence, waitedMs: number) => this.#seen(run, evidence, waitedMs);
    run.watch({ monitor: this.#monitor, previousServerId, isClustered, onEvidence });
  }

  #seen(run: NodeRun, evidence: Evidence, waitedMs: number): void {
    const { pid } = run;
    if (evidence.at === 'silent') {
      if (this.state.at === 'starting' && waitedMs > this.#options.timings.answerMs)
        this.#tooLate(run, evidence.lastSeen);
      return;
    }
    this.#metaLeaderSeen = evidence.metaLeader;
    if (this.#serverId !== evidence.serverId) {
      this.#serverId = evidence.serverId;
      this.#options.host.noteServerId(this.#options.node, pid, evidence.serverId).catch(() => undefined);
    }
    if (evidence.at === 'answers') {
      this.#apply({ type: 'waiting', at: Date.now(), pid, reason: evidence.reason }, 'supervisor');
    } else {
      this.#apply({ type: 'ready', at: Date.now(), pid }, 'supervisor');
    }
    run.hasAnswered();
  }

  #tooLate(run: NodeRun, lastSeen: string): void {
    const seconds = this.#options.timings.answerMs / 1_000;
    run.giveUp(labError('node-start-timeout', { node: this.#options.node, seconds, lastSeen }));
    void this.#signalUnlessGone('kill').catch(() => undefined);
  }

  #ended(exit: ExitFacts): void {
    const run = this.#run;
    const { node } = this.#options;
    const { exitCode, signal, fatal } = exit;
    this.#run = null;
    run?.unwatch();
    const by = this.#memory.ending ? this.#memory.ending.by : null;
    this.#apply({ type: 'exited', exit }, by);
    run?.ended(labError('node-exited-at-start', { node, exitCode, signal, fatal }));
  }

  async #escalate(run: NodeRun, before: NodeState): Promise<void> {
    const attempts = stopAttemptsFor(before, this.#options.timings.stopLadder);
    const step = await escalate(attempts, run.gone, async (how) => {
      if (this.#run !== run) return;
      this.#apply({ type: 'stop-step', step: how }, null);
      await this.#signalUnlessGone(how);
    });
    if (step !== null) return;
    throw this.#outlived(attempts.reduce((total, attempt) => total + attempt.patienceMs, 0));
  }

  #outlived(ms: number): JetlabError {
    const what = `Stopping ${this.#options.node}`;
    return labError('not-ready-in-time', {
      what,
      seconds: ms / 1_000,
      lastSeen: 'it is still running after SIGKILL',
    });
  }

  async #signal(how: ServerSignal): Promise<void> {
    await this.#options.host.signalServer(this.#options.node, how);
  }

  /** Sends a signal, and ignores the error if the process has just exited: its exit event is about to arrive. */
  async #signalUnlessGone(how: ServerSignal): Promise<void> {
    await this.#signal(how).catch((error: unknown) => {
      if (!isJetlabError(error, 'node-wrong-state')) throw error;
    });
  }

  #apply(event: NodeEvent, by: Actor | null): void {
    const previous = this.#memory;
    this.#memory = nextMemory(previous, event, this.#options.timings.backOff);
    const { state } = this.#memory;
    if (state === previous.state) return;
    this.#cancelRetry();
    if (state.at === 'crashed' && state.retryAt !== null) this.#scheduleRetry(state.retryAt - Date.now());
    this.#options.onChange(state, previous.state, by);
  }

  #scheduleRetry(ms: number): void {
    this.#retry = setTimeout(
      () => {
        this.#retry = null;
        const again = this.#queue.run(async () => {
          if (this.state.at === 'crashed') await this.#spawn('supervisor', false);
        });
        again.catch(() => undefined);
      },
      Math.max(0, ms),
    );
  }

  #cancelRetry(): void {
    if (this.#retry) clearTimeout(this.#retry);
    this.#retry = null;
  }
}
