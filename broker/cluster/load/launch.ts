import { ForkedProcess } from '#basics/node/forked/forked-process.ts';
import type { Login } from '../login/index.ts';
import type { Acks } from './ack-log.ts';
import { figuresAfterLoss, NO_FIGURES } from './figures.ts';
import type { AckGap, LoadFigures, LoadPlan } from './model/load.ts';
import { FromLoad, type LoadSample, type LoadServer, type ToLoad } from './protocol.ts';

/**
 * How long to wait for the load process to stop. It needs up to 5 s for messages in flight, and then closes its
 * connection.
 */
const STOP_DEADLINE_MS = 8_000;

export interface LoadEnd {
  figures: LoadFigures;
  /** Why the load ended by itself; `null` if it was stopped. */
  failure: string | null;
  /** Milliseconds since the epoch. */
  endedAt: number;
}

export interface LoadOptions {
  /** The entry file of the load process: broker/cluster/load/main.ts, or its built version. */
  entry: string;
  servers: LoadServer[];
  login: Login;
  plan: LoadPlan;
  runId: string;
  /** Called four times per second. `openGap` is the current period without acks, if there is one. */
  onStatus(figures: LoadFigures, openGap: AckGap | null, sample: LoadSample): void;
  /**
   * Called as soon as a period without acks (a gap) begins or ends. A gap that ended before Jetlab noticed it is
   * reported only as `closed`.
   */
  onGap(change: 'opened' | 'closed', gap: AckGap): void;
  /** Called exactly once, when the load has ended. */
  onEnd(end: LoadEnd): void;
}

export interface LoadHandle {
  readonly pid: number;
  /** Stops creating messages, but still retries those in flight. */
  pause(): void;
  resume(): void;
  /**
   * Returns the acks that the load has received. This still works after the load has ended, but gives `null` if its
   * process died without a final report.
   */
  acks(): Promise<Acks | null>;
  /** Stops publishing, waits up to 5 s for messages in flight, and resolves with the final figures. */
  stop(): Promise<LoadEnd>;
  /** Ends the process at once. The outcome of messages in flight is then unknown. */
  kill(): void;
}

/** Starts the load process. It ends with `stop`, with `kill`, or when this process ends. */
export function launchLoad(options: LoadOptions): LoadHandle {
  return new LoadProcess(options);
}

class LoadProcess implements LoadHandle {
  readonly #child: ForkedProcess<ToLoad>;
  readonly #options: LoadOptions;
  readonly #ended = Promise.withResolvers<LoadEnd>();
  #figures: LoadFigures = NO_FIGURES;
  #openGap: AckGap | null = null;
  #acks: PromiseWithResolvers<Acks> | null = null;
  #finalAcks: Acks | null = null;
  #over = false;

  constructor(options: LoadOptions) {
    this.#options = options;
    this.#child = new ForkedProcess({
      entry: options.entry,
      onMessage: (message) => this.#take(FromLoad.parse(message)),
      onEnd: (how) => this.#lost(how),
    });
    const { runId, plan, servers, login } = options;
    this.#child.send({ t: 'start', runId, plan, servers, login });
  }

  get pid(): number {
    return this.#child.pid;
  }

  pause(): void {
    this.#child.send({ t: 'pause' });
  }

  resume(): void {
    this.#child.send({ t: 'resume' });
  }

  acks(): Promise<Acks | null> {
    if (this.#over) return Promise.resolve(this.#finalAcks);
    this.#acks ??= Promise.withResolvers();
    this.#child.send({ t: 'acks' });
    return Promise.race([this.#acks.promise, this.#ended.promise.then(() => this.#finalAcks)]);
  }

  async stop(): Promise<LoadEnd> {
    this.#child.send({ t: 'stop' });
    const force = setTimeout(() => this.kill(), STOP_DEADLINE_MS);
    return await this.#ended.promise.finally(() => clearTimeout(force));
  }

  kill(): void {
    void this.#child.kill();
  }

  #take(message: FromLoad): void {
    if (this.#over) return;
    switch (message.t) {
      case 'status':
        this.#figures = message.figures;
        this.#openGap = message.openGap;
        return this.#options.onStatus(message.figures, message.openGap, message.sample);
      case 'gap':
        this.#openGap = message.change === 'opened' ? message.gap : null;
        return this.#options.onGap(message.change, message.gap);
      case 'acks':
        this.#acks?.resolve(message.acks);
        this.#acks = null;
        return;
      case 'ended':
        this.#finalAcks = message.acks;
        this.#end({ figures: message.figures, failure: message.failure, endedAt: Date.now() });
        if (message.failure !== null) this.kill();
        return;
    }
  }

  /** Handles a process that exited without a final report: its last status report is used instead. */
  #lost(how: string): void {
    if (this.#over) return;
    const endedAt = Date.now();
    if (this.#openGap) {
      const lengthMs = Math.max(this.#openGap.lengthMs, endedAt - this.#openGap.startedAt);
      this.#options.onGap('closed', { ...this.#openGap, endedAt: this.#openGap.startedAt + lengthMs, lengthMs });
    }
    const failure = `The load process ended by itself (${how}). ` + 'The figures do not include its last 250 ms.';
    this.#end({ figures: figuresAfterLoss(this.#figures), failure, endedAt });
  }

  #end(end: LoadEnd): void {
    this.#over = true;
    this.#options.onEnd(end);
    this.#ended.resolve(end);
  }
}
