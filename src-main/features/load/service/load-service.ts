import { randomUUID } from 'node:crypto';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { explainLimitInText } from '#broker/cluster/limits/model/explain-limit.ts';
import type { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import { launchLoad, type Acks, type LoadHandle, type LoadServer } from '#broker/cluster/load/index.ts';
import { type AckGap, type LoadFigures, type LoadPlan, type LoadStatus } from '#broker/cluster/load/model/load.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { endWithCaller, serve, type Served } from '#platform/rpc/serve.ts';
import { load } from '../contract.ts';
import { loadError } from '../model/errors.ts';
import type { ReadBack } from '../model/read-back.ts';
import { checkPlan, checkSize, type PlannedStream } from './check-plan.ts';
import { countMissing } from './read-back.ts';
import { RunRecord, type RunStatus } from './run-record.ts';

/**
 * How long to wait for the load to stop when the host shuts down. After that, the outcome of messages still in flight
 * counts as unknown.
 */
const CLOSE_MS = 1_000;

/** Receives the events of load runs, for the timeline. Its methods are called synchronously, and are not awaited. */
export interface LoadListener {
  onRunStarted(run: RunStatus, by: Actor): void;
  /**
   * Called when a gap (a period without acks) begins or ends. A gap that ended before Jetlab noticed it is reported
   * only as `closed`.
   */
  onGap(run: RunStatus, change: 'opened' | 'closed', gap: AckGap): void;
  onRunEnded(run: RunStatus): void;
}

export interface LoadServiceOptions {
  /** The entry file of the child process that generates the load. */
  entry: string;
  /**
   * Returns the addresses at which clients connect to the running lab.
   *
   * @throws JetlabError `lab-not-running`
   */
  servers(): LoadServer[];
  login(): Login;
  account(): AccountSession;
  /** Lists the existing streams. The list may be incomplete, but includes `wanted` if that stream exists. */
  streams(wanted: string): readonly PlannedStream[] | Promise<readonly PlannedStream[]>;
  /** The limits that the user has set in the lab. */
  limits?(): LabLimits | undefined;
  listener?: LoadListener;
}

/**
 * Runs the load generator, a separate process that publishes to a stream and measures the acks. Only one load runs at a
 * time.
 */
export class LoadService {
  readonly served: Served<typeof load>;
  readonly #options: LoadServiceOptions;
  readonly #status = new Cell<LoadStatus>({ at: 'idle' });
  #run: { record: RunRecord; handle: LoadHandle } | null = null;
  #latest: LoadHandle | null = null;
  /** While `start` is checking a plan and has not launched the process yet: the plan's stream. Otherwise `null`. */
  #starting: string | null = null;

  constructor(options: LoadServiceOptions) {
    this.#options = options;
    this.served = serve(load, {
      'load.status': () => this.#status,
      'load.start': async (plan, caller) => {
        const { runId } = await this.start(plan, caller.actor);
        endWithCaller(caller, () => this.#run?.record.status.runId === runId && this.stop());
        return { runId };
      },
      'load.readBack': () => this.#readBack(),
      'load.pause': () => this.#turn('paused'),
      'load.resume': () => this.#turn('running'),
      'load.stop': () => this.stop(),
      'load.clear': () => this.#clear(),
    });
  }

  get status(): LoadStatus {
    return this.#status.value;
  }

  /**
   * Checks the plan and starts a load run.
   *
   * @throws JetlabError `load-already-running`, `lab-not-running`, `stream-not-found`, `invalid-config`, `node-unknown`
   */
  async start(plan: LoadPlan, by: Actor): Promise<{ runId: string }> {
    const running = this.#run?.record.status.plan.stream ?? this.#starting;
    if (running !== null) throw loadError('load-already-running', { stream: running });
    this.#starting = plan.stream;
    try {
      const servers = this.#options.servers();
      const streams = await this.#options.streams(plan.stream);
      checkPlan(
        plan,
        streams,
        servers.map((server) => server.node),
      );
      checkSize(plan, this.#options.limits?.()?.values.max_payload);
      return this.#launch(plan, servers, by);
    } finally {
      this.#starting = null;
    }
  }

  /** Returns the acks of the current run, or of the last one if it has ended; `null` if they are not known. */
  async acks(): Promise<Acks | null> {
    return this.#latest?.acks() ?? null;
  }

  /** Ends the run, if there is one. Waits up to 5 s for messages in flight. */
  async stop(): Promise<null> {
    const run = this.#run;
    if (!run) return null;
    run.record.turn('stopping');
    this.#status.set(run.record.status);
    await run.handle.stop();
    return null;
  }

  /** Ends the run within about a second. */
  async close(): Promise<void> {
    const force = setTimeout(() => this.kill(), CLOSE_MS);
    await this.stop().finally(() => clearTimeout(force));
  }

  /** Kills the load process at once. The outcome of messages in flight counts as unknown. */
  kill(): void {
    this.#run?.handle.kill();
  }

  async #readBack(): Promise<ReadBack | null> {
    const [run, acks] = [this.status, await this.acks()];
    if (run.at === 'idle' || acks === null) return null;
    const counts = await countMissing(this.#options.account(), run, acks.ranges, {
      firstBefore: Infinity,
      isEmptied: false,
    });
    if (counts === null) return { acked: acks.total, checked: 0, missing: 0, uncheckedBecause: 'retention' };
    const uncheckedBecause = counts.isTimeUp ? 'time' : 'removed';
    return { acked: acks.total, checked: counts.acked, missing: counts.missing, uncheckedBecause };
  }

  #launch(plan: LoadPlan, servers: LoadServer[], by: Actor): { runId: string } {
    const runId = randomUUID().slice(0, 8);
    const record = new RunRecord(runId, plan, Date.now());
    const explained = (figures: LoadFigures): LoadFigures => ({
      ...figures,
      lastError: figures.lastError && explainLimitInText(figures.lastError, this.#options.limits?.()),
    });
    const handle = launchLoad({
      entry: this.#options.entry,
      servers,
      login: this.#options.login(),
      plan,
      runId,
      onStatus: (figures, openGap, sample) => {
        record.measured(explained(figures), openGap, sample);
        this.#status.set(record.status, 'measure');
      },
      onGap: (change, gap) => {
        record.gap(gap);
        this.#status.set(record.status);
        this.#options.listener?.onGap(record.status, change, gap);
      },
      onEnd: (end) => {
        record.end(end.figures && explained(end.figures), end.failure, end.endedAt);
        this.#run = null;
        this.#status.set(record.status);
        this.#options.listener?.onRunEnded(record.status);
      },
    });
    this.#run = { record, handle };
    this.#latest = handle;
    this.#status.set(record.status);
    this.#options.listener?.onRunStarted(record.status, by);
    return { runId };
  }

  #clear(): null {
    if (this.#run) return null;
    this.#latest = null;
    this.#status.set({ at: 'idle' });
    return null;
  }

  #turn(to: 'running' | 'paused'): null {
    const run = this.#run;
    if (!run || run.record.status.at === 'stopping') throw loadError('load-not-running', {});
    if (to === 'paused') run.handle.pause();
    else run.handle.resume();
    run.record.turn(to);
    this.#status.set(run.record.status);
    return null;
  }
}
