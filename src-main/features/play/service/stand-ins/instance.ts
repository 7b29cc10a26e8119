import { setTimeout as delay } from 'node:timers/promises';
import { createInbox, headers, type Msg, type NatsConnection, type Subscription } from '@nats-io/nats-core';
import { Pull } from '#broker/client/index.ts';
import { isAckSubject, type DeliveryInfo } from '#domain/consumer/ack-subject.ts';
import { patternOf } from '../../model/ledger/due-lines.ts';
import type { Ledger } from '../../model/ledger/ledger.ts';
import type { LineLedger } from '../../model/ledger/line-ledger.ts';
import { isLimit, type PlanConsumer } from '../../model/plan.ts';
import type { Knobs } from '../../model/status.ts';
import { idOf, sourceOf } from './identify.ts';
import { STAND_IN_ACK_HEADER } from './protocol.ts';

/**
 * The maximum number of core NATS messages that an instance buffers. It drops further messages, as a client library
 * does.
 */
const MAX_HELD = 10_000;
/** Determines the size of a pull batch: as many messages as an instance can handle in this time. */
const PULL_AHEAD_MS = 200;
const MAX_BATCH = 500;
const EXPIRES_MS = 1_000;
const NAK = `-NAK ${JSON.stringify({ delay: 500e6 })}`;
const DRAIN_TIMEOUT_MS = 1_000;
const ACK_HEADERS = headers();
ACK_HEADERS.set(STAND_IN_ACK_HEADER, 'true');

/** What an instance needs from its stand-in. */
export interface InstanceOwner {
  readonly name: string;
  readonly knobs: Knobs;
  readonly ledger: Ledger;
  onHandled(): void;
  /**
   * Called with each reply to the instance's publishes. `tokens` is the part of the reply subject after the inbox
   * prefix.
   */
  onReply(tokens: string[], message: Msg): void;
}

interface Delivery {
  line: LineLedger;
  id: number | null;
  message: Msg;
  arrivedAt: number;
  /** The consumer's delivery count for the message; 0 for core NATS. */
  delivery: number;
}

/** One instance of a stand-in: a connection that reads the service's lines and handles one message at a time. */
export class Instance {
  readonly connection: NatsConnection;
  readonly inbox = createInbox();
  isConnected = true;
  /** While frozen, the instance buffers incoming messages, but does not handle them or pull more. */
  isFrozen = false;
  readonly #owner: InstanceOwner;
  readonly #reads = new Map<LineLedger, { subscription: Subscription; pull: Pull | null; held: number }>();
  readonly #held: Delivery[] = [];
  #freeAt = 0;
  #isLeaving = false;

  constructor(connection: NatsConnection, owner: InstanceOwner) {
    this.connection = connection;
    this.#owner = owner;
    connection.subscribe(`${this.inbox}.>`, {
      callback: (error, message) => {
        if (!error) owner.onReply(message.subject.slice(this.inbox.length + 1).split('.'), message);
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
  read(lines: readonly LineLedger[]): void {
    for (const [line, { subscription }] of this.#reads) {
      if (lines.includes(line)) continue;
      subscription.unsubscribe();
      this.#reads.delete(line);
    }
    for (const line of lines.filter((item) => !this.#reads.has(item))) {
      const { through } = line.line;
      const pull =
        through.kind === 'core'
          ? null
          : new Pull(this.connection, { onDelivery: (message, info) => this.#pulled(line, message, info) });
      const subscription =
        pull?.subscription ??
        this.connection.subscribe(patternOf(line.line), {
          ...(through.kind === 'core' && through.queue !== null && { queue: through.queue }),
          callback: (error, message) => void (error || this.#received(line, message)),
        });
      this.#reads.set(line, { subscription, pull, held: this.#held.filter((item) => item.line === line).length });
    }
  }

  /** Finishes the messages whose simulated handling time has elapsed, and pulls more. */
  work(now: number): void {
    if (this.isFrozen) return;
    const { handleMs } = this.#owner.knobs;
    for (let [next] = this.#held; next !== undefined; [next] = this.#held) {
      const doneAt = Math.max(this.#freeAt, next.arrivedAt) + handleMs;
      if (doneAt > now) break;
      this.#freeAt = doneAt;
      this.#held.shift();
      this.#handle(next, now);
    }
    if (!this.isConnected || this.#isLeaving) return;
    const batch = Math.min(MAX_BATCH, Math.ceil(PULL_AHEAD_MS / handleMs));
    for (const [{ line }, { pull, held }] of this.#reads)
      if (line.consumer && held < batch && pull?.isDue(now)) pull.request(requestFor(line.consumer, batch - held));
  }

  /** Drains the subscriptions, and then drops the buffered messages that are still unhandled. */
  async stopReading(): Promise<void> {
    this.#isLeaving = true;
    const reads = [...this.#reads.values()];
    const drained = Promise.allSettled(reads.map(({ subscription }) => subscription.drain()));
    await Promise.race([drained, delay(DRAIN_TIMEOUT_MS)]);
    this.isFrozen = true;
    for (const { line, id, delivery } of this.#held.splice(0)) {
      if (id !== null) this.#owner.ledger.dropped(line, id, delivery === 0 ? 'not-subscribed' : null);
    }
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
    const read = this.#reads.get(line);
    if (read === undefined || line.isRemoved || (this.#isLeaving && this.isFrozen)) return;
    if (id !== null) ledger.delivered(line, id, message.subject, arrivedAt);
    if (delivery === 0 && this.#held.length >= MAX_HELD) {
      if (id !== null) ledger.dropped(line, id, 'slow-reader');
      return;
    }
    read.held += 1;
    this.#held.push(taken);
    this.work(arrivedAt);
  }

  #handle({ line, id, message, delivery }: Delivery, now: number): void {
    const { ledger, knobs, name } = this.#owner;
    const read = this.#reads.get(line);
    if (read !== undefined) read.held -= 1;
    const takesAck = delivery > 0 && line.line.consumer?.config['ack_policy'] !== 'none';
    if (Math.random() < knobs.failShare) {
      if (id !== null) ledger.failed(line, id, delivery);
      if (takesAck) message.respond(NAK);
      return;
    }
    ledger.handled(line, id, name, now);
    this.#owner.onHandled();
    if (takesAck) message.respond('+ACK', { headers: ACK_HEADERS });
    // Reply only to requests. A message with `Nats-Msg-Id` was published to a stream, and its reply subject is meant
    // for the stream's ack.
    else if (delivery === 0 && message.reply && !message.headers?.has('Nats-Msg-Id')) {
      message.respond(JSON.stringify({ handledBy: name }));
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
