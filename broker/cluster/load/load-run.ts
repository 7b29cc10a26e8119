import { headers } from '@nats-io/nats-core';
import type { Login } from '../login/index.ts';
import { AckGaps, type GapChange } from './ack-gaps.ts';
import { AckLog, loadMessageId } from './ack-log.ts';
import type { Answer } from './answer.ts';
import { figuresOf, sampleOf } from './figures.ts';
import { LatencyWindow, NO_ACKS } from './latency.ts';
import type { LoadFigures, LoadPlan } from './model/load.ts';
import { Outbox } from './outbox.ts';
import { Pacer, sliceOf, windowOf } from './pacing.ts';
import type { FromLoad, LoadServer } from './protocol.ts';
import { LOAD_CLIENT_NAME, Publisher, type PublisherOptions } from './publisher.ts';

const STATUS_MS = 250;
/** How long to wait for messages in flight when the run stops. */
const DRAIN_MS = 5_000;
/** How long the run waits for its first connection before it starts to create messages anyway. */
const FIRST_CONNECTION_MS = 1_000;
/** If the wall clock jumps by more than this, the computer has slept. A smaller jump counts as a clock correction. */
const ASLEEP_MS = 2_000;

export interface LoadRunOptions {
  runId: string;
  plan: LoadPlan;
  servers: LoadServer[];
  login: Login;
  report(message: FromLoad): void;
}

/**
 * One run of the load generator. It drives `Pacer`, `Outbox` and `AckGaps`, which do no I/O, with a real clock and the
 * NATS client.
 *
 * - Every 2 to 10 ms, the `Pacer` says how many messages are due. They are added to the `Outbox` and published.
 * - Each response goes to the `Outbox`. An ack also goes to `AckGaps` and to the `LatencyWindow`.
 * - Every 250 ms, `report` gets the figures, the current period without acks, and a sample for the chart.
 */
export class LoadRun {
  readonly log = new AckLog();
  readonly #plan: LoadPlan;
  readonly #report: LoadRunOptions['report'];
  readonly #outbox = new Outbox();
  readonly #gaps = new AckGaps();
  readonly #latency = new LatencyWindow(clock());
  readonly #pacer: Pacer;
  readonly #window: number;
  readonly #timers: NodeJS.Timeout[] = [];
  readonly #drained = Promise.withResolvers<void>();
  #second = NO_ACKS;
  #publisher: Publisher | null = null;
  #node: string | null = null;
  #lastError: string | null = null;
  #at: 'running' | 'paused' | 'stopping' | 'ended' = 'running';

  private constructor(options: LoadRunOptions) {
    this.#plan = options.plan;
    this.#report = options.report;
    this.#pacer = new Pacer(options.plan.rate, clock());
    this.#window = windowOf(options.plan);
  }

  /**
   * Connects and starts the run. If there is no connection after a second, the run starts anyway, and its messages wait
   * for the connection.
   */
  static async start(options: LoadRunOptions): Promise<LoadRun> {
    const run = new LoadRun(options);
    const connected = run.#connect(options);
    await Promise.race([connected, new Promise((resolve) => setTimeout(resolve, FIRST_CONNECTION_MS))]);
    run.#pacer.restart(clock());
    run.#timers.push(setInterval(() => run.#tick(), sliceOf(options.plan.rate)));
    run.#timers.push(setInterval(() => run.#reportStatus(), STATUS_MS));
    return run;
  }

  /** Stops creating messages, but still retries those in flight. */
  pause(): void {
    if (this.#at !== 'running') return;
    this.#at = 'paused';
    this.#gap(this.#gaps.rest(clock()));
  }

  resume(): void {
    if (this.#at !== 'paused') return;
    this.#at = 'running';
    this.#pacer.restart(clock());
    this.#gaps.resume(clock(), this.#outbox.inFlight);
  }

  /**
   * Ends the run: creates no more messages, and waits up to 5 s for those in flight. Messages that have no ack by then
   * count as `failed` or `indeterminate`.
   */
  async stop(): Promise<LoadFigures> {
    if (this.#at === 'running' || this.#at === 'paused') {
      this.#at = 'stopping';
      this.#timers.push(setTimeout(() => this.#drained.resolve(), DRAIN_MS));
      this.#endIfDrained();
    }
    await this.#drained.promise;
    this.#end();
    await this.#publisher?.close();
    return this.figures();
  }

  figures(): LoadFigures {
    return figuresOf(this.#outbox.counts, this.#second, this.#node, this.#lastError);
  }

  async #connect(options: LoadRunOptions): Promise<void> {
    try {
      this.#publisher = await Publisher.open(connectionOf(options), {
        onAnswer: (seq, attempt, answer) => this.#onAnswer(seq, attempt, answer),
        onUp: (serverName) => (this.#node = serverName),
        onDown: (reason) => this.#disconnected(reason),
        onClosed: (reason) => this.#failed(reason),
      });
    } catch (error) {
      this.#failed(error instanceof Error ? error.message : String(error));
    }
  }

  #tick(): void {
    catchUp();
    const now = clock();
    this.#outbox.expire(now);
    if (this.#at === 'running') {
      const due = this.#pacer.take(now, this.#window - this.#outbox.inFlight);
      for (let i = 0; i < due; i += 1) this.#outbox.take(now);
      if (due > 0) this.#gaps.expect(now);
    }
    if (this.#node !== null) this.#sendDue(now);
    this.#gap(this.#gaps.tick(now));
    this.#endIfDrained();
  }

  #sendDue(now: number): void {
    for (const message of this.#outbox.due(now)) {
      this.#outbox.attempted(message, now);
      try {
        this.#publisher?.publish(message.seq, message.attempts);
      } catch (error) {
        const text = error instanceof Error ? error.message : String(error);
        this.#onAnswer(message.seq, message.attempts, { kind: 'not-stored', retry: false, code: 0, text });
      }
    }
  }

  #onAnswer(seq: number, attempt: number, answer: Answer): void {
    const now = clock();
    if (answer.kind !== 'ack') this.#lastError = answer.text;
    const ended = this.#outbox.answered(seq, attempt, answer, now);
    if (ended?.outcome !== 'acked') return;
    if (answer.kind === 'ack') this.log.add(seq, answer.sequence);
    this.#latency.add(now - ended.message.takenAt);
    this.#gap(this.#gaps.acked(now, this.#outbox.inFlight));
  }

  #disconnected(reason: string): void {
    if (this.#at === 'ended') return;
    this.#lastError = this.#node === null ? reason : `${reason} from ${this.#node}`;
    this.#node = null;
    this.#outbox.disconnected(clock());
  }

  /** Ends the run with a failure. Called when the NATS client has closed its connection for good. */
  #failed(reason: string): void {
    if (this.#at === 'ended') return;
    this.#lastError = reason;
    this.#end();
    this.#report({ t: 'ended', figures: this.figures(), acks: this.log.acks, failure: reason });
  }

  #endIfDrained(): void {
    if (this.#at === 'stopping' && this.#outbox.inFlight === 0) this.#drained.resolve();
  }

  #end(): void {
    if (this.#at === 'ended') return;
    this.#at = 'ended';
    for (const timer of this.#timers) clearTimeout(timer);
    this.#outbox.giveUp(clock());
    this.#second = NO_ACKS;
    this.#gap(this.#gaps.rest(clock()));
    this.#drained.resolve();
  }

  #gap(change: GapChange | null): void {
    if (change) this.#report({ t: 'gap', ...change });
  }

  #reportStatus(): void {
    const now = clock();
    const { slot, second } = this.#latency.turn(now);
    this.#second = second;
    this.#report({
      t: 'status',
      figures: this.figures(),
      openGap: this.#gaps.openGap(now),
      sample: sampleOf(now, this.#plan.rate, slot, second),
    });
  }
}

function connectionOf({ plan, runId, servers, login }: LoadRunOptions): PublisherOptions {
  const payload = payloadOf(plan.size);
  const sent = headers();
  return {
    name: LOAD_CLIENT_NAME,
    inbox: `_INBOX.jetlab.${runId}`,
    urls: servers.toSorted((a, b) => Number(b.node === plan.node) - Number(a.node === plan.node)).map(({ url }) => url),
    login,
    compose: (seq) => {
      sent.set('Nats-Msg-Id', loadMessageId(runId, seq));
      return { subject: plan.subjects[(seq - 1) % plan.subjects.length] ?? '', payload, headers: sent };
    },
  };
}

/** Creates a payload of this size. It is readable text, because the message browser shows it. */
function payloadOf(size: number): Uint8Array {
  const text = 'Jetlab load. ';
  return new TextEncoder().encode(text.repeat(Math.ceil(size / text.length)).slice(0, size));
}

/**
 * The total time that the computer has slept. `clock` adds it, because on Linux the monotonic clock stops during sleep.
 */
let sleptMs = 0;

/** Returns the time in milliseconds since the epoch, with fractions. Unlike `Date.now`, it never goes back. */
function clock(): number {
  return performance.timeOrigin + performance.now() + sleptMs;
}

function catchUp(): void {
  const behind = Date.now() - clock();
  if (behind > ASLEEP_MS) sleptMs += behind;
}
