import { setTimeout as delay } from 'node:timers/promises';
import type { Msg, NatsConnection } from '@nats-io/nats-core';
import { waitUntil } from '#broker/wait/index.ts';
import { STAND_IN_NAME } from '#domain/access/play-account.ts';
import { Counter } from '../../model/ledger/flow-meter.ts';
import type { Ledger } from '../../model/ledger/ledger.ts';
import type { LineLedger } from '../../model/ledger/line-ledger.ts';
import { DEFAULT_KNOBS } from '../../model/status.ts';
import { Instance, type InstanceOwner } from './instance.ts';

/**
 * How long `run` waits for new instances to connect. After that they keep trying in the background, for example while
 * the client links are cut.
 */
const CONNECT_TIMEOUT_MS = 10_000;
const LAST_ACKS_TIMEOUT_MS = 1_000;

export interface StandInOptions {
  ledger: Ledger;
  connect(name: string): Promise<NatsConnection>;
  onReply(tokens: string[], message: Msg): void;
}

/** The stand-in for one service, with its instances. */
export class StandIn implements InstanceOwner {
  name: string;
  readonly ledger: Ledger;
  readonly onReply: StandInOptions['onReply'];
  readonly sent = new Counter(performance.now());
  readonly handled = new Counter(performance.now());
  knobs = DEFAULT_KNOBS;
  /** How many of its publishes wait for their ack. */
  unacked = 0;
  /**
   * Whether the stand-in was just started and is waiting for its first connection. None of its messages is due until it
   * has connected.
   */
  isStarting = false;
  readonly instances: Instance[] = [];
  readonly #connect: StandInOptions['connect'];
  #lines: readonly LineLedger[] = [];
  #connecting = 0;
  #turn = 0;

  constructor(name: string, { ledger, connect, onReply }: StandInOptions) {
    this.name = name;
    this.ledger = ledger;
    this.onReply = onReply;
    this.#connect = connect;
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
      if (!this.isActive) await waitUntil(() => this.unacked === 0, { timeoutMs: LAST_ACKS_TIMEOUT_MS, everyMs: 5 });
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
    const connection = await this.#connect(`${STAND_IN_NAME} ${this.name || 'publisher'} ${number}`);
    this.#connecting -= 1;
    if (this.instances.length >= this.#wanted) return connection.close();
    const instance = new Instance(connection, this);
    instance.read(this.#lines);
    this.instances.push(instance);
  }
}
