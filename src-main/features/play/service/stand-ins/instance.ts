import { setTimeout as delay } from 'node:timers/promises';
import { createInbox, type Msg, type NatsConnection, type Subscription } from '@nats-io/nats-core';
import { isAckSubject, type DeliveryInfo } from '#basics/nats/ack-subject.ts';
import { Pull } from '#broker/cluster/client/index.ts';
import { patternOf } from '../../model/ledger/due-lines.ts';
import type { LineLedger } from '../../model/ledger/line-ledger.ts';
import { isLimit, type PlanConsumer } from '../../model/plan.ts';
import { idOf, sourceOf } from './identify.ts';
import { Worker, type Delivery, type Owner } from './worker.ts';

/**
 * The maximum number of core NATS messages that an instance buffers. It drops further messages, as a client library
 * does.
 */
const MAX_HELD = 10_000;
/** Determines the size of a pull batch: as many messages as an instance can handle in this time. */
const PULL_AHEAD_MS = 200;
const MAX_BATCH = 500;
const EXPIRES_MS = 1_000;
const DRAIN_TIMEOUT_MS = 1_000;

/** One instance of a stand-in: a connection that reads the service's lines, and gives their messages to its worker. */
export class Instance {
  readonly connection: NatsConnection;
  readonly inbox = createInbox();
  readonly worker: Worker;
  isConnected = true;
  isLeaving = false;
  readonly #owner: Owner;
  /** Its place among the instances of its service, from 0. */
  readonly #number: number;
  readonly #reads = new Map<LineLedger, { subscription: Subscription; pull: Pull | null; subject: string }>();

  constructor(connection: NatsConnection, owner: Owner, number: number) {
    this.connection = connection;
    this.worker = new Worker(owner, this);
    this.#owner = owner;
    this.#number = number;
    connection.subscribe(`${this.inbox}.>`, {
      callback: (error, message) => {
        if (!error) owner.sender.onReply(message.subject.slice(this.inbox.length + 1).split('.'), message);
      },
    });
    void this.#followStatus();
  }

  get node(): string | null {
    return this.connection.info?.server_name ?? null;
  }

  /**
   * Makes the instance read the messages of exactly these lines: subscribes for new lines, and unsubscribes for lines
   * that are not in the list.
   */
  read(all: readonly LineLedger[]): void {
    const lines = all.filter(({ line }) => (line.instance ?? this.#number) === this.#number);
    const subjectOf = ({ line }: LineLedger): string =>
      line.consumer ? '' : (line.ownSubjects?.[this.#number] ?? patternOf(line));
    for (const [line, { subscription, subject }] of this.#reads) {
      if (lines.includes(line) && subject === subjectOf(line)) continue;
      subscription.unsubscribe();
      this.#reads.delete(line);
    }
    for (const line of lines.filter((item) => !this.#reads.has(item))) {
      const { through } = line.line;
      const subject = subjectOf(line);
      const pull =
        through.kind === 'core'
          ? null
          : new Pull(this.connection, { onDelivery: (message, info) => this.#pulled(line, message, info) });
      const subscription =
        pull?.subscription ??
        this.connection.subscribe(subject, {
          ...(through.kind === 'core' && through.queue !== null && { queue: through.queue }),
          callback: (error, message) => {
            if (!error) this.#received(line, message);
          },
        });
      this.#reads.set(line, { subscription, pull, subject });
    }
  }

  /** Finishes the messages whose work time has passed, and pulls more. */
  work(now: number): void {
    this.worker.work(now);
    this.#pull(now);
  }

  /** Drains the subscriptions, and then drops the buffered messages that are still unhandled. */
  async stopReading(): Promise<void> {
    this.isLeaving = true;
    const reads = [...this.#reads.values()];
    const drained = Promise.allSettled(reads.map(({ subscription }) => subscription.drain()));
    await Promise.race([drained, delay(DRAIN_TIMEOUT_MS)]);
    this.worker.drop();
  }

  async close(): Promise<void> {
    await Promise.race([this.connection.flush().catch(() => undefined), delay(DRAIN_TIMEOUT_MS)]);
    this.isConnected = false;
    await this.connection.close().catch(() => undefined);
  }

  #received(line: LineLedger, message: Msg): void {
    const id = idOf(this.#owner.ledger, message.headers);
    // Ignore JetStream and inbox traffic, which a wide wildcard subscription also receives.
    if (isAckSubject(message.reply) || (id === null && /^[$_]/.test(message.subject))) return;
    this.#take({ line, id, message, arrivedAt: performance.now(), delivery: 0 });
  }

  #pulled(line: LineLedger, message: Msg, { stream, streamSeq: seq, attempt: delivery }: DeliveryInfo): void {
    const { ledger } = this.#owner;
    const arrivedAt = performance.now();
    const id = idOf(ledger, message.headers);
    if (id !== null) ledger.stored(stream, seq, id, message.subject, arrivedAt, sourceOf(message.headers));
    else ledger.streams.get(stream)?.markForeign(seq);
    this.#take({ line, id, message, arrivedAt, delivery });
  }

  #take(taken: Delivery): void {
    const { line, id, message, arrivedAt, delivery } = taken;
    const { ledger } = this.#owner;
    if (!this.#reads.has(line) || line.isRemoved || (this.isLeaving && this.worker.isFrozen)) return;
    if (id !== null) ledger.delivered(line, id, message.subject, arrivedAt);
    if (delivery === 0 && this.worker.held >= MAX_HELD) {
      if (id !== null) ledger.dropped(line, id, 'slow-reader');
      return;
    }
    this.worker.add(taken);
    this.#pull(arrivedAt);
  }

  #pull(now: number): void {
    const { worker } = this;
    if (worker.isFrozen || !this.isConnected || this.isLeaving) return;
    const { knobs, handlers } = this.#owner;
    // Until it has measured how long its requests take, it must not take more than it can ack in time.
    const eachMs = Math.max(
      this.#owner.set.handleMs ?? 0,
      worker.usualMs ?? (handlers.haveOutputs ? PULL_AHEAD_MS : knobs.handleMs),
    );
    const batch = Math.min(
      Math.max(MAX_BATCH, knobs.concurrency),
      knobs.concurrency * Math.ceil(PULL_AHEAD_MS / eachMs),
    );
    for (const [tracked, { pull }] of this.#reads) {
      const { consumer } = tracked.line;
      const room = batch - worker.heldOn(tracked);
      if (consumer && room > 0 && pull?.isDue(now)) pull.request(requestFor(consumer, room));
    }
  }

  async #followStatus(): Promise<void> {
    for await (const { type } of this.connection.status()) {
      if (type === 'disconnect' || type === 'reconnect') this.isConnected = type === 'reconnect';
    }
    this.isConnected = false;
  }
}

/** A pull request for up to `room` messages. The server refuses one that exceeds the consumer's limits. */
function requestFor({ stream, name, config }: PlanConsumer, room: number) {
  const { max_batch: maxBatch, max_expires: maxExpires } = config;
  return {
    stream,
    consumer: name,
    batch: isLimit(maxBatch) ? Math.min(room, maxBatch) : room,
    expiresMs: isLimit(maxExpires) ? Math.min(EXPIRES_MS, maxExpires / 1e6) : EXPIRES_MS,
  };
}
