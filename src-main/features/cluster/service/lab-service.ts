import { Emitter } from '#basics/emitter.ts';
import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { workspaceError } from '#basics/errors/workspace-errors.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import { DEFAULT_SIZE } from '#broker/cluster/lab/model/lab-shape.ts';
import type { BootStep, Persistence } from '#broker/cluster/lab/model/lab.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { DEFAULT_PORT_BASE } from '#broker/cluster/ports/model/port-block.ts';
import { endLeftovers } from '#broker/index.ts';
import { hasNoSpace } from '#platform/workspace/disk-space.ts';
import { announcePeers, untilApiAnswers } from './api-answers.ts';
import { afterAnswer, beforeAnswer, freshSteps, withFailure, withStep } from './boot-steps.ts';
import { ClientBlock } from './client-block.ts';
import { NO_LISTENER, type LabListener } from './lab-listener.ts';
import type { LabServiceOptions } from './lab-options.ts';
import { LabPoller } from './lab-poller.ts';
import type { LabRun } from './lab-run.ts';
import { LabShapes } from './lab-shapes.ts';
import { LabStatus } from './lab-status.ts';
import { LabStorage } from './lab-storage.ts';
import { LabMemory } from './memory/lab-memory.ts';
import { wrongMetaSizes } from './meta-size.ts';
import { NodePrograms } from './node-programs.ts';
import { notifyLeftovers, notifyMetaSize, notifyPorts, notifyUnhealthy, notifyUnlisted } from './notice-texts.ts';
import { openRun } from './open-run.ts';
import { keepElectionsQuick, StartElections } from './quick-start.ts';
import { reportExposed } from './report-exposed.ts';
import { requireFittingStores } from './require-fitting-stores.ts';
import { requireMemory } from './require-memory.ts';
import { requireReadable } from './require-readable.ts';
import { PORT_BASE_KEY } from './store-keys.ts';

/** How many times to try starting the servers if another program takes a port just before the start. */
const PORT_TRIES = 3;
/** Time limit for a graceful stop when Jetlab quits. After it, the broker host kills the servers. */
const QUIT_GRACE_MS = 3_000;

/**
 * Starts and stops the lab.
 *
 *     off ──start──> starting ──ready──> running ──stop──> stopping ──> off
 *                        └────── failed <───┘ broker host gone
 *
 * One step at a time: a stop cancels a running start, and a start waits for a running stop.
 */
export class LabService {
  readonly status: LabStatus;
  readonly watch: LabPoller;
  readonly programs: NodePrograms;
  readonly storage: LabStorage;
  readonly shapes: LabShapes;
  readonly clientBlock: ClientBlock;
  readonly memory: LabMemory;
  readonly elections = new StartElections();
  readonly #options: LabServiceOptions;
  readonly #listener: LabListener;
  readonly #runListeners = new Emitter();
  readonly #ends: (() => void | Promise<void>)[] = [];
  #run: LabRun | null = null;
  #attempt: AbortController | null = null;
  #starting: Promise<void> | null = null;
  /** The promise of the stop that is in progress. Set only if that stop cancelled a start. */
  #stopping: Promise<void> | null = null;
  /**
   * Whether a restart must reuse the current ports, so that clients can reconnect. True from the start of the lab until
   * the user stops it.
   */
  #keepsPorts = false;
  #last: Promise<unknown> = Promise.resolve();
  readonly #beforeServers: (() => void | Promise<void>)[] = [];
  readonly #beforeReady: (() => Promise<void>)[] = [];

  constructor(options: LabServiceOptions) {
    this.#options = options;
    this.#listener = options.listener ?? NO_LISTENER;
    const { lab, setup, notices } = options.workspace;
    this.programs = new NodePrograms(options, setup);
    const persistence = setup.read('persistence') ?? 'persistent';
    // Pass a callback with a fallback value, because the constructor of `LabStatus` reads the folders before
    // `this.status` is set.
    this.storage = new LabStorage(options.workspace, () => this.status?.persistence ?? persistence);
    this.status = new LabStatus({
      shape: setup.read('size') ?? DEFAULT_SIZE,
      base: lab.read(PORT_BASE_KEY) ?? options.firstPort ?? DEFAULT_PORT_BASE,
      persistence,
      storeDir: (node) => this.storage.storeDir(node),
      versionOf: (node) => this.programs.wanted(node),
      onWatched: () => this.watch.watchersChanged(),
    });
    this.shapes = new LabShapes(setup, this.status);
    this.clientBlock = new ClientBlock(() => this.#run?.host, options.log);
    this.memory = new LabMemory(this, options.workspace.files.backups);
    this.watch = new LabPoller(this.status, this.#listener);
    notices.forEach((text, i) => this.status.notices.post(`workspace-${i}`, text));
    this.status.publish();
  }

  /**
   * The processes and connections of the running lab.
   *
   * @throws JetlabError `lab-not-running`
   */
  get run(): LabRun {
    if (this.#run === null) throw this.#notRunning();
    return this.#run;
  }

  /** @throws JetlabError `lab-not-running` */
  requireRunning(): void {
    if (this.#run === null) throw this.#notRunning();
  }

  get runOrNull(): LabRun | null {
    return this.#run;
  }

  /** Registers a listener that is called at each start of the lab, once the new `LabRun` exists. */
  onRun(notify: () => void): () => void {
    return this.#runListeners.on(notify);
  }

  /**
   * Registers a callback that runs each time before the servers stop, so that services can finish first. The newest
   * callback runs first, because a service is created after the services that it uses.
   */
  beforeStop(end: () => void | Promise<void>): void {
    this.#ends.unshift(end);
  }

  /**
   * Starts the nodes that are down, and resolves when all are ready. If a majority works but a node stays `joining`, it
   * resolves after the time limit, with a notice. A call during a start waits for that same start.
   */
  start(by: Actor | null): Promise<void> {
    this.#starting ??= this.#next(() => this.#start(by)).finally(() => (this.#starting = null));
    return this.#starting;
  }

  /** Stops the servers that a killed host left running. Call it before touching their stores. */
  endEarlierServers(): Promise<void> {
    return this.#endLeftovers('Jetlab ended last time without stopping its servers');
  }

  /** Stops every node and frees all ports. */
  stop(by: Actor | null): Promise<void> {
    this.#callOff(by);
    return this.#next(() => {
      this.#keepsPorts = false;
      return this.#stop(by);
    });
  }

  /** Stops the lab, deletes every node's stored data, and starts the lab. */
  async reset(by: Actor): Promise<void> {
    this.#options.workspace.setup.requireKnown();
    this.#callOff(by);
    await this.#next(async () => {
      await this.#stop(by);
      await this.storage.removeAll(this.status.allNodes);
    });
    await this.start(by);
  }

  /**
   * Registers a step that runs at each start of the lab: after the nodes' data folders are in place, and before the
   * settings for the servers are read.
   */
  beforeServers(step: () => void | Promise<void>): void {
    this.#beforeServers.push(step);
  }

  /**
   * Registers a step that runs at each start of the lab: after the servers respond, and before the lab counts as ready.
   */
  beforeReady(step: () => Promise<void>): void {
    this.#beforeReady.push(step);
  }

  /** Changes the kind of storage, and restarts the lab if it is running. Persistent data is kept, also that in memory. */
  async setPersistence(persistence: Persistence, by: Actor, acceptsLoss: boolean | undefined): Promise<void> {
    if (this.status.persistence === persistence) return;
    if (persistence === 'persistent') requireFittingStores(this.#options.workspace, this.shapes.of('persistent'));
    const wasRunning = this.status.intent === 'running' || this.status.intent === 'starting';
    if (wasRunning) {
      this.#callOff(by);
      const stop = () => this.#stop(by);
      await this.#next(() =>
        persistence === 'ephemeral' ? this.memory.across({ stops: 'all', acceptsLoss }, stop) : stop(),
      );
    }
    this.usePersistence(persistence);
    if (wasRunning) await this.start(by);
  }

  /** Sets the kind of storage for the next start. Call it only while the lab is off. */
  usePersistence(persistence: Persistence): void {
    this.#options.workspace.setup.write('persistence', persistence);
    this.status.persistence = persistence;
    if (persistence === 'persistent') this.shapes.use(this.shapes.of('persistent'));
    this.status.publish();
  }

  /**
   * Stops the lab and calls `work`, which is permitted to change the stored data and to start and stop the lab. An
   * ephemeral lab keeps its data meanwhile, and streams in memory are carried over. Other requests to start, stop or
   * reset the lab wait until `work` has finished. With `isStrict`, a start fails unless every node becomes ready.
   */
  async atRest<T>(
    { by, acceptsLoss }: { by: Actor; acceptsLoss: boolean | undefined },
    work: (life: { start(options?: { isStrict: boolean }): Promise<void>; stop(): Promise<void> }) => Promise<T>,
  ): Promise<T> {
    this.#requireStartable();
    this.#callOff(by);
    const stop = () => this.#stop(by);
    return this.#next(() =>
      this.storage.keepingEphemeral(() =>
        this.memory.acrossStop(acceptsLoss, stop, () =>
          work({ start: (options) => this.#start(by, options?.isStrict), stop }),
        ),
      ),
    );
  }

  /** Shuts everything down within a few seconds. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#callOff(null);
    await this.#next(() => this.#stop(null, QUIT_GRACE_MS));
    this.watch.close();
  }

  async #start(by: Actor | null, isStrict = false): Promise<void> {
    if (this.status.intent === 'running' && this.#run !== null) return this.#startNodes(this.#run, by, isStrict);
    await this.#closeRun();
    await (this.memory.isPending ? this.clientBlock.during(() => this.#boot(by, isStrict)) : this.#boot(by, isStrict));
  }

  async #boot(by: Actor | null, isStrict: boolean): Promise<void> {
    const attempt = new AbortController();
    this.#attempt = attempt;
    const { status } = this;
    status.intent = 'starting';
    status.startedAt = Date.now();
    status.failure = null;
    status.boot = freshSteps();
    status.publish();
    this.#listener.onLab('started', by, '');
    try {
      this.#requireStartable('The lab is off.');
      this.#options.workspace.setup.ensureSaved();
      requireMemory(status.allNodes.length);
      await this.programs.findAll(status.allNodes, attempt.signal, (step) => this.#notify(step));
      status.program = this.programs.oldest(status.allNodes);
      await this.endEarlierServers();
      await this.storage.clearEphemeral();
      if (status.persistence === 'persistent') requireFittingStores(this.#options.workspace, status.shape);
      const stores = status.allNodes.map((node) => this.storage.storeDir(node));
      if (status.program) await requireReadable(status.program.version, stores, []);
      for (const step of this.#beforeServers) await step();
      await this.#startServers(by, attempt.signal, isStrict);
      const isAnswered = await untilApiAnswers(this.run.account, attempt.signal);
      attempt.signal.throwIfAborted();
      if (status.program) await announcePeers(this.run.cluster, status.program.version);
      const misled = await wrongMetaSizes(status.nodes, (node) => this.run.monitorOf(node), attempt.signal);
      notifyMetaSize(status.notices, misled, status.nodes.length);
      await reportExposed(this.run, status);
      attempt.signal.throwIfAborted();
      // A stop must now wait for this start. It would empty the streams that are already restored.
      if (this.memory.isPending) this.#attempt = null;
      await this.memory.restore();
      if (isAnswered) for (const step of this.#beforeReady) await step();
      attempt.signal.throwIfAborted();
      status.boot = afterAnswer(status.boot, isAnswered, Date.now());
      this.#running();
    } catch (error) {
      if (!attempt.signal.aborted && this.status.intent !== 'failed') this.#failed(error);
      throw error;
    } finally {
      this.#attempt = null;
    }
  }

  /**
   * Throws if a start of the lab would fail. Also called before a change that needs a restart, so that Jetlab does not
   * stop a lab that it could not start again.
   */
  #requireStartable(effect?: string): void {
    const { setup, files } = this.#options.workspace;
    setup.requireKnown();
    if (hasNoSpace(files.root)) throw workspaceError('disk-full', { path: files.root, ...(effect && { effect }) });
  }

  #notRunning(): JetlabError {
    return labError('lab-not-running', { workspace: this.#options.workspace.files.root });
  }

  #running(): void {
    if (this.status.intent === 'running') return;
    this.status.intent = 'running';
    this.status.failure = null;
    this.status.publish();
    this.#run?.pollNow();
    const quick = this.elections.ready();
    const took = Date.now() - (this.status.startedAt ?? Date.now());
    const { allNodes } = this.status;
    const unhealthy = this.status.notices.all.find(({ id }) => id === 'unhealthy');
    if (unhealthy) return this.#listener.onLab('unhealthy', null, unhealthy.text);
    const ready = `${allNodes.join(', ')} ${allNodes.length === 1 ? 'was' : 'were'} ready ${(took / 1_000).toFixed(1)} s after the start.`;
    this.#listener.onLab('ready', null, `${ready}${quick}`);
  }

  #failed(error: unknown): void {
    const { status } = this;
    const failure = toErrorData(error, 'lab.start');
    this.#options.log.write('error', 'the lab failed', {
      code: failure.code,
      message: failure.message,
      cause: failure.cause,
    });
    status.intent = 'failed';
    status.failure = failure;
    status.boot = withFailure(status.boot, failure.message, Date.now());
    status.publish();
    this.#listener.onLab('failed', null, failure.message);
  }

  async #stop(by: Actor | null, graceMs?: number): Promise<void> {
    const { status } = this;
    if (status.intent === 'off') return;
    status.intent = 'stopping';
    status.publish();
    this.#listener.onLab('stopping', by, '');
    for (const end of this.#ends) {
      try {
        await end();
      } catch (error) {
        this.#options.log.write('warn', 'something did not end before the lab stopped', { text: String(error) });
      }
    }
    const stopping = this.#stopping ?? this.#run?.cluster.stop(by);
    this.#stopping = null;
    const stopped = stopping?.catch((error: unknown) => {
      this.#options.log.write('warn', 'a node did not stop', { text: String(error) });
    });
    await (graceMs === undefined ? stopped : Promise.race([stopped, unrefDelay(graceMs)]));
    await this.#closeRun();
    await this.storage.clearEphemeral();
    notifyUnhealthy(status.notices, []);
    status.intent = 'off';
    status.startedAt = null;
    status.failure = null;
    status.boot = freshSteps();
    status.publish();
    this.#listener.onLab('stopped', by, '');
  }

  /**
   * Starts the servers. If another program takes a port between the check and the start, retries with newly chosen
   * ports.
   */
  async #startServers(by: Actor | null, signal: AbortSignal, isStrict: boolean): Promise<void> {
    for (let tries = 1; ; tries++) {
      signal.throwIfAborted();
      const { run, block, moved } = await openRun({
        ...this.#options,
        sites: this.status.sites,
        keepsPorts: this.#keepsPorts,
        storeDir: (node) => this.storage.storeDir(node),
        program: (node) => this.programs.of(node),
        poll: this.watch.polling,
      });
      this.#run = run;
      this.#keepsPorts = true;
      this.#adopt(run, { block, moved });
      if (this.clientBlock.isOn) await run.host.setClientsBlocked(true);
      signal.throwIfAborted();
      try {
        this.elections.begin(run);
        if (this.#options.elections === 'quick') keepElectionsQuick(run);
        return await this.#startNodes(run, by, isStrict);
      } catch (error) {
        const isFixed = this.#options.fixedPort() !== null;
        if (isFixed || tries === PORT_TRIES || !isJetlabError(error, 'port-in-use')) throw error;
        await this.#closeRun();
      }
    }
  }

  async #startNodes(run: LabRun, by: Actor | null, isStrict: boolean): Promise<void> {
    const { unlisted, unhealthy } = await run.cluster.start(by, { acceptsUnhealthy: !isStrict });
    notifyUnhealthy(this.status.notices, unhealthy);
    notifyUnlisted(this.status.notices, unlisted);
    this.status.publish();
  }

  #adopt(run: LabRun, { block, moved }: Pick<LabStatus, 'block' | 'moved'>): void {
    const { status } = this;
    status.block = block;
    status.moved = moved;
    notifyPorts(status.notices, block.base, moved);
    run.cluster.onBootStep((step) => this.#notify(beforeAnswer(step)));
    run.cluster.onState((node, state, previous, by) => {
      this.watch.stateChanged(node, state, previous, by);
      const allReady = status.allNodes.every((name) => status.state(name).at === 'ready');
      if (allReady) notifyUnhealthy(status.notices, []);
      // A start that failed or was cancelled may still succeed: mark the lab as running once all nodes are ready.
      if (status.intent !== 'failed' || this.#run !== run || !allReady) return;
      this.#running();
      if (this.memory.isPending)
        this.clientBlock.during(() => this.memory.restore()).catch((error: unknown) => this.#failed(error));
    });
    run.cluster.onLayout((layout) => {
      status.useLayout(layout);
      this.watch.membersChanged(run);
      status.program = this.programs.oldest(layout.nodes);
    });
    run.host.onClosed((reason) => {
      if (this.#run === run) this.#hostGone(run, reason);
    });
    this.watch.begin(run);
    status.publish();
    this.#runListeners.emit();
  }

  /**
   * Handles the loss of the broker host. Jetlab can no longer control the servers, so it stops them. The user can then
   * start the lab again.
   */
  #hostGone(run: LabRun, reason: string): void {
    this.#run = null;
    this.watch.end();
    this.#failed(labError('broker-host-gone', { reason }));
    const cleared = this.#next(async () => {
      await run.close();
      await this.#endLeftovers(`The process that runs the servers ended (${reason})`);
    });
    cleared.catch((error: unknown) => {
      this.#options.log.write('warn', 'Jetlab could not stop old server processes', { text: String(error) });
    });
  }

  async #endLeftovers(because: string): Promise<void> {
    notifyLeftovers(this.status.notices, await endLeftovers(this.#options.workspace.files.brokerHostFile), because);
    this.status.publish();
  }

  async #closeRun(): Promise<void> {
    const run = this.#run;
    this.#run = null;
    this.watch.end();
    await run?.close();
  }

  /** Cancels a start in progress: it rejects with `node-wrong-state`, and its servers begin to stop. */
  #callOff(by: Actor | null): void {
    if (this.#attempt === null) return;
    this.#attempt.abort(labError('node-wrong-state', { node: 'The lab', action: 'start', state: 'stopping' }));
    if (this.#run === null) return;
    this.#stopping = this.#run.cluster.stop(by);
    this.#stopping.catch(() => undefined);
  }

  /**
   * Queues an operation on the lab, such as a start or a stop. It runs after the previous one has finished or failed.
   */
  #next<T>(step: () => Promise<T>): Promise<T> {
    const done = this.#last.then(step, step);
    this.#last = done.catch(() => undefined);
    return done;
  }

  #notify(step: BootStep): void {
    this.status.boot = withStep(this.status.boot, step);
    this.status.publish();
  }
}

function unrefDelay(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms).unref());
}
