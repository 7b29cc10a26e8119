import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ClientStatus } from '../client/protocol.ts';
import { runClock, type RunClock } from '../client/run-clock.ts';
import type { History } from '../history/history.ts';
import type { ExperimentFile } from '../model/experiment-file.ts';
import type { Schedule } from '../schedule/schedule.ts';
import { nodeOf } from './aims.ts';
import type { ClientsProcess } from './clients-process.ts';
import type { Facts, Judged } from './conditions.ts';
import type { ExperimentContext, ContextEvent } from './context.ts';
import { FaultLog } from './fault-log.ts';
import { consumerOf } from './replica-reports.ts';
import { RunGuests } from './run-guests.ts';
import type { RunTracker } from './run-tracker.ts';
import { Steadiness } from './steadiness.ts';
import { Watch } from './watch.ts';

export interface RunnerOptions {
  runId: string;
  file: ExperimentFile;
  schedule: Schedule;
  context: ExperimentContext;
  /** The entry file of the process that runs the experiment's clients. */
  entry: string;
  tracker: RunTracker;
  /** The node that should lead the stream when the steps begin. */
  leader?: NodeName | undefined;
  /** With `leader`, the preferred nodes for the other replicas of the stream. */
  peers?: readonly NodeName[] | undefined;
  /** Ends the run early. Jetlab then reads the stream and gives a verdict. */
  signal: AbortSignal;
}

const POLL_MS = 100;
/** How long to wait for a fresh status of the clients: four times the interval at which they report. */
const STATUS_TIMEOUT_MS = 1_000;

/** The state of a running experiment, shared by the code that runs its steps and the code that finishes it. */
export class RunState {
  readonly o: RunnerOptions;
  readonly startedAt = Date.now();
  readonly clock: RunClock = runClock(this.startedAt);
  readonly faults = new FaultLog(this.startedAt);
  readonly guests: RunGuests;
  readonly watch: Watch;
  readonly steady: Steadiness;
  readonly assertions: History['assertions'][number][] = [];
  /** Titles of the steps that did not run because the run was stopped early. */
  brokenOff: readonly string[] = [];
  readonly stalls: History['stalls'][number][] = [];
  /** The process of the clients. It is started as soon as the stream exists. */
  clients: ClientsProcess | null = null;
  wholeAgainAt: number | null = null;
  /** Whether a step has changed the members, so that the replicas may be on other nodes than at the start. */
  hasChangedMembers = false;
  /**
   * The node that the first publisher is or was connected to. In an experiment's file, `load-client` selects this node.
   */
  clientNode: NodeName | null = null;
  readonly #gaveUp = new Set<string>();
  readonly #unsubscribe: (() => void)[];
  #status: ClientStatus | null = null;

  constructor(options: RunnerOptions) {
    const { file, context, tracker } = options;
    this.o = options;
    this.guests = new RunGuests(context.guests, file.users);
    const { name, num_replicas: replicas } = file.stream;
    this.watch = new Watch(context, { name, replicas, notBefore: this.startedAt }, this.clock);
    this.steady = new Steadiness(file.publishers);
    this.#unsubscribe = [
      context.onEvent((event) => this.#event(event)),
      context.faults.onChange((injection) => {
        this.faults.changed(injection);
        this.reportFaults();
      }),
    ];
    tracker.begin(this.startedAt, this.clock);
  }

  get isOver(): boolean {
    return this.o.signal.aborted;
  }

  get acked(): number {
    return (this.#status?.publishers ?? []).reduce((sum, publisher) => sum + publisher.acked, 0);
  }

  takeStatus(status: ClientStatus): void {
    this.#status = status;
    this.clientNode = status.publishers[0]?.node ?? this.clientNode;
    this.steady.take(status);
    this.o.tracker.leads(this.watch.leader);
    this.o.tracker.status(status, this.assertions);
  }

  reportFaults(): void {
    this.o.tracker.faults(this.faults.records);
  }

  /** Polls until the condition is true, the time is over, or the run is stopped. */
  async until(check: () => Judged, withinMs: number): Promise<Judged> {
    const deadline = this.clock() + withinMs;
    for (;;) {
      const judged = check();
      this.o.tracker.stepSees(judged.evidence);
      if (judged.holds || this.clock() >= deadline || this.isOver) return judged;
      await this.sleep(POLL_MS);
    }
  }

  /**
   * Waits while the condition is true, for at most `withinMs`. Unlike `until`, it keeps waiting after the run was
   * stopped.
   */
  async while(isSo: () => boolean, withinMs: number): Promise<void> {
    const deadline = this.clock() + withinMs;
    while (isSo() && this.clock() < deadline) await this.sleep(POLL_MS);
  }

  /** Waits until the clients have reported a status from `at` or later. Their last report can be up to 250 ms old. */
  async freshStatus(at: number): Promise<void> {
    await this.while(() => (this.#status?.at ?? 0) < at, STATUS_TIMEOUT_MS);
  }

  /**
   * Waits for `ms`. If the run is stopped, the wait is cut short.
   *
   * @throws if the clients cannot continue
   */
  async sleep(ms: number): Promise<void> {
    const { signal } = this.o;
    const failed = this.clients?.failed ?? new Promise<never>(() => undefined);
    await Promise.race([delay(ms, undefined, { signal }).catch(() => undefined), failed]);
    // Once the run is stopped, the wait above returns at once. This delay keeps callers from polling in a busy loop.
    if (signal.aborted) await delay(Math.min(ms, POLL_MS));
  }

  /** Collects the current state against which the steps' conditions are tested. */
  facts(since: number): Facts {
    const { file, context } = this.o;
    const { publishers, consumers, stream } = file;
    const { replicaReports, leader } = this.watch;
    const wholeness = this.watch.wholenessSince(since);
    if (wholeness.isWhole) this.noteWhole();
    return {
      now: this.clock(),
      since,
      status: this.#status,
      publishers,
      consumers: consumers.map(({ name }) => ({ name, detail: consumerOf(replicaReports, name, stream.num_replicas) })),
      leader,
      steadyLeader: this.steady.leader,
      steadyForMs: this.steady.forMs,
      wholeness,
      faults: this.faults.records,
      gaveUp: this.#gaveUp,
      nodeOf: (aim) => nodeOf(aim, replicaReports, stream.num_replicas),
      stateOf: (node) => context.stateOf(node),
    };
  }

  /** Call this when every replica is up to date. Sets `wholeAgainAt` at the first call after all faults have ended. */
  noteWhole(): void {
    const { records } = this.faults;
    const isHealed = records.length > 0 && records.every(({ endedAt }) => endedAt !== null);
    if (isHealed) this.wholeAgainAt ??= this.clock();
  }

  /** Clears the fault with this id, whatever state it is in. */
  async heal(id: string): Promise<void> {
    const injection = this.faults.injectionOf(id);
    if (injection === null) {
      if (this.guests.has(id)) await this.guests.clear(id);
      else this.clients?.behave(id);
      this.faults.behaves(id, this.clock());
    } else if (this.faults.isSet(id)) {
      await this.o.context.faults.clear(injection).catch((error: unknown) => {
        // These two errors are ignored: they mean that the fault has just ended by itself.
        if (!isJetlabError(error, 'fault-ended') && !isJetlabError(error, 'fault-unknown')) throw error;
      });
    }
    this.reportFaults();
  }

  /**
   * Clears every fault of the run. Never rejects: a fault that Jetlab cannot clear now ends when its time limit is
   * reached.
   */
  async healAll(): Promise<void> {
    const left = [...this.faults.set.map(({ id }) => id), ...this.faults.misbehaving];
    for (const id of left) await this.heal(id).catch(() => undefined);
  }

  close(): void {
    this.clients?.kill();
    this.watch.close();
    for (const stop of this.#unsubscribe) stop();
  }

  #event(event: ContextEvent): void {
    if (event.stream !== this.o.file.stream.name) return;
    if (event.kind === 'max-deliveries' && event.consumer !== null) this.#gaveUp.add(event.consumer);
    this.o.tracker.event(event, event.at - this.startedAt);
  }
}
