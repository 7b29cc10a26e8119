import { setTimeout as delay } from 'node:timers/promises';
import type { NatsConnection } from '@nats-io/nats-core';
import { waitUntil } from '#basics/node/wait/index.ts';
import { STAND_IN_NAME } from '#broker/cluster/access/model/play-account.ts';
import { Counter } from '../../model/ledger/flow-meter.ts';
import type { Ledger } from '../../model/ledger/ledger.ts';
import type { LineLedger } from '../../model/ledger/line-ledger.ts';
import { knobsOf } from '../../model/plan-stand-ins.ts';
import type { PlanHandler, PlanOutput, PlanStandIn, Publication } from '../../model/plan.ts';
import { DEFAULT_KNOBS, type Knobs } from '../../model/status.ts';
import type { Timings } from '../../model/timing/timings.ts';
import type { Compose } from './compose.ts';
import { Handlers, type Cause } from './handlers.ts';
import { Instance } from './instance.ts';
import type { Sender, Sending } from './sender.ts';

/**
 * How long `run` waits for new instances to connect. After that they keep trying in the background, for example while
 * the client links are cut.
 */
const CONNECT_TIMEOUT_MS = 10_000;
const LAST_ACKS_TIMEOUT_MS = 1_000;

export interface StandInOptions {
  ledger: Ledger;
  timings: Timings;
  sender: Sender;
  composerOf(publication: Publication): Compose;
  connect(name: string): Promise<NatsConnection>;
}

/** The stand-in for one service, with its instances. */
export class StandIn {
  name: string;
  readonly ledger: Ledger;
  readonly timings: Timings;
  readonly sender: Sender;
  readonly sent = new Counter(performance.now());
  readonly handled = new Counter(performance.now());
  knobs = DEFAULT_KNOBS;
  set: Partial<Knobs> = {};
  handlers = new Handlers([]);
  /** How many of its publishes wait for their ack. */
  unacked = 0;
  /**
   * Whether the stand-in was just started and is waiting for its first connection. None of its messages is due until it
   * has connected.
   */
  isStarting = false;
  readonly instances: Instance[] = [];
  readonly #options: StandInOptions;
  #planned: PlanStandIn | undefined;
  #lines: readonly LineLedger[] = [];
  #connecting = 0;
  #turn = 0;

  constructor(name: string, options: StandInOptions) {
    this.name = name;
    this.ledger = options.ledger;
    this.timings = options.timings;
    this.sender = options.sender;
    this.#options = options;
  }

  /** Takes what the design says of the service, and what the user has set. Call `run` afterwards. */
  use(planned: PlanStandIn | undefined, set: Partial<Knobs>): void {
    if (planned !== this.#planned) this.handlers = new Handlers(planned?.handlers ?? []);
    this.#planned = planned;
    this.set = set;
    this.knobs = knobsOf(planned, set);
  }

  /** Sends one output of a handler. */
  sendOutput(
    handler: PlanHandler,
    { publication }: PlanOutput,
    cause: Cause,
    sending: Pick<Sending, 'instance' | 'origin' | 'onEnd'>,
    now: number,
  ): void {
    const { id, count } = this.ledger.nextId(publication);
    const message = {
      ...this.#options.composerOf(publication)(count, cause),
      cause: cause.cause,
      traceparent: cause.traceparent,
    };
    this.ledger.flows.counter(handler.element, publication.element, now).total += 1;
    this.sender.send({ standIn: this, publication, id, message, ...sending }, now);
  }

  get isActive(): boolean {
    return this.knobs.isRunning && !this.knobs.isOwnProgram;
  }

  /** The instance whose turn it is to publish; `undefined` if none is connected. */
  nextInstance(): Instance | undefined {
    const connected = this.instances.filter(({ isConnected }) => isConnected);
    return connected[(this.#turn += 1) % connected.length];
  }

  onHandled(): void {
    this.handled.total += 1;
  }

  /** Starts or stops instances to match the stand-in's settings, and makes each read these lines. */
  async run(lines: readonly LineLedger[]): Promise<void> {
    this.#lines = lines;
    const leaving = this.instances.slice(this.#wanted);
    if (leaving.length > 0) {
      await Promise.all(leaving.map((instance) => instance.stopReading()));
      for (const line of lines) line.unsubscribedAt = performance.now();
      await waitUntil(() => (this.isActive ? leaving.every(({ worker }) => worker.isSettled) : this.unacked === 0), {
        timeoutMs: LAST_ACKS_TIMEOUT_MS,
        everyMs: 5,
      });
      await Promise.all(this.instances.splice(this.#wanted).map((instance) => instance.close()));
    }
    for (const instance of this.instances) instance.read(lines);
    const missing = Math.max(0, this.#wanted - this.instances.length - this.#connecting);
    const opened = Promise.all(Array.from({ length: missing }, () => this.#open()));
    this.isStarting = missing > 0 && this.instances.length === 0;
    await Promise.race([opened, delay(CONNECT_TIMEOUT_MS)]);
    this.isStarting = false;
  }

  get #wanted(): number {
    return this.isActive ? this.knobs.instances : 0;
  }

  async #open(): Promise<void> {
    const number = this.instances.length + (this.#connecting += 1);
    const connection = await this.#options.connect(`${STAND_IN_NAME} ${this.name || 'publisher'} ${number}`);
    this.#connecting -= 1;
    if (this.instances.length >= this.#wanted) return connection.close();
    const instance = new Instance(connection, this, this.instances.length);
    instance.read(this.#lines);
    this.instances.push(instance);
  }
}
