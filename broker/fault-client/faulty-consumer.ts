import { headers, type Msg, type NatsConnection } from '@nats-io/nats-core';
import { connect } from '@nats-io/transport-node';
import { apiSubjects } from '#domain/api-subjects.ts';
import { readDelivery, type Delivery } from '#domain/consumer/delivery.ts';
import { clientOptions } from '../login/index.ts';
import {
  MARK_HEADER,
  NOTHING_YET,
  type ClientEndpoint,
  type ClientPlan,
  type ClientReport,
  type FromClient,
} from './protocol.ts';

const BATCH = 50;
const PULL_MS = 2_000;
/** The delay before a nak. Without it, client and server would be busy only with naks and redeliveries. */
const NAK_AFTER_MS = 100;
/**
 * The most unacked messages that the client holds. There is a limit because the client must nak them all at the end.
 */
const MAX_HELD = 10_000;
/** How long the client waits for a full batch. After that, it continues with the messages that it has. */
const NO_MORE_MS = 1_000;
const REPORT_MS = 100;

const NAK = '-NAK';
const ACK = '+ACK';

interface Held {
  /** The reply subject of the message's newest delivery. */
  reply: string;
  timer?: NodeJS.Timeout;
}

/**
 * A client that deliberately mishandles the messages of an existing consumer. It uses raw requests, not the JetStream
 * library.
 */
export class FaultyConsumer {
  readonly #plan: ClientPlan;
  readonly #notify: (message: FromClient) => void;
  readonly #held = new Map<number, Held>();
  /** The sequences that the client received and did not ack at once. */
  readonly #seen = new Set<number>();
  readonly #inbox: string;
  #connection: NatsConnection | null = null;
  #pulls = 0;
  #asked = 0;
  #timers: NodeJS.Timeout[] = [];
  #noMore: NodeJS.Timeout | undefined;
  #report: ClientReport = NOTHING_YET;
  #isReported = true;
  #isLeaving = false;

  constructor(plan: ClientPlan, notify: (message: FromClient) => void) {
    this.#plan = plan;
    this.#notify = notify;
    this.#inbox = `_INBOX.jetlab-fault.${plan.id}`;
  }

  /** Connects, and resolves when the client has begun to pull messages. */
  async start({ urls, login }: ClientEndpoint): Promise<void> {
    const { name, push, wrong } = this.#plan;
    const connection = await connect({
      ...clientOptions(login, urls),
      servers: urls,
      name,
      ignoreClusterUpdates: true,
      waitOnFirstConnect: true,
      maxReconnectAttempts: -1,
      reconnectTimeWait: 100,
      timeout: 2_000,
    });
    this.#connection = connection;
    const callback = (error: Error | null, message: Msg): void => {
      if (error === null && !this.#isLeaving) this.#onMessage(message);
    };
    connection.subscribe(`${this.#inbox}.>`, { callback });
    if (push !== null) {
      connection.subscribe(push.subject, { callback, ...(push.group === null ? {} : { queue: push.group }) });
    }
    if (wrong.does === 'poison') await this.#publishPoison(connection, wrong.subject);
    if (push === null) {
      this.#pull();
      this.#timers.push(setInterval(() => this.#pull(), PULL_MS + 500));
    }
    this.#timers.push(setInterval(() => this.#reportChanges(), REPORT_MS));
    await connection.flush();
    this.#notify({ t: 'ready', report: this.#now() });
  }

  /** Naks the messages that the client has not acked, and closes the connection. */
  async leave(): Promise<void> {
    this.#isLeaving = true;
    for (const timer of this.#timers) clearInterval(timer);
    clearTimeout(this.#noMore);
    for (const { reply, timer } of this.#held.values()) {
      clearTimeout(timer);
      this.#connection?.publish(reply, NAK);
    }
    await this.#connection?.flush();
    await this.#connection?.close();
    this.#notify({ t: 'left', report: this.#now() });
  }

  async #publishPoison(connection: NatsConnection, subject: string): Promise<void> {
    const { id, stream } = this.#plan;
    const marked = headers();
    marked.set(MARK_HEADER, id);
    const words = `A message of Jetlab that its client cannot work, for fault ${id}.`;
    const answer = await connection.request(subject, words, { headers: marked, timeout: 5_000 });
    const ack = answer.json<{ stream?: string; seq?: number; error?: { description: string } }>();
    if (ack.error !== undefined) throw new Error(ack.error.description);
    if (ack.stream !== stream || ack.seq === undefined) throw new Error(`${subject} is not stored by ${stream}`);
    this.#report = { ...this.#report, poison: { sequence: ack.seq, deliveries: 0 } };
  }

  #pull(): void {
    const { stream, consumer, priorityGroup, wrong } = this.#plan;
    if (this.#isLeaving || this.#held.size >= MAX_HELD) return;
    const batch = wrong.does === 'crash' ? wrong.holding - this.#held.size : BATCH;
    if (batch <= 0) return;
    this.#pulls += 1;
    this.#asked = batch;
    const group = priorityGroup === null ? {} : { group: priorityGroup };
    const body = JSON.stringify({ batch, expires: PULL_MS * 1_000_000, ...group });
    const reply = `${this.#inbox}.${this.#pulls}`;
    this.#connection?.publish(apiSubjects.nextMessage(stream, consumer), body, { reply });
  }

  #onMessage(message: Msg): void {
    const delivery = readDelivery(message.reply ?? '');
    if (delivery === null) {
      // Renews the pull request if it has expired (408). If it ended for any other reason, the timer pulls again.
      const isOfThisPull = message.subject === `${this.#inbox}.${this.#pulls}`;
      if (isOfThisPull && message.headers?.code === 408) this.#pull();
      return;
    }
    this.#asked -= 1;
    this.#take(delivery, message.reply ?? '');
    if (this.#plan.push === null && this.#asked <= 0) this.#pull();
  }

  #take(delivery: Delivery, reply: string): void {
    const { wrong } = this.#plan;
    const { sequence } = delivery;
    const isPoison = sequence === this.#report.poison?.sequence;
    this.#isReported = false;
    this.#report = { ...this.#report, taken: this.#report.taken + 1 };
    if (wrong.does === 'poison' && !isPoison) return this.#ack(reply);
    this.#hold(delivery, reply);
    switch (wrong.does) {
      case 'silent':
        return;
      case 'nak':
        return this.#later(sequence, NAK_AFTER_MS, () => this.#connection?.publish(reply, NAK));
      case 'slow':
        return this.#later(sequence, wrong.workMs, () => this.#ack(reply));
      case 'crash':
        return this.#awaitBatch(wrong.holding);
      case 'poison':
        this.#report = { ...this.#report, poison: { sequence, deliveries: delivery.delivery } };
        return this.#later(sequence, NAK_AFTER_MS, () => this.#connection?.publish(reply, NAK));
    }
  }

  #hold({ sequence }: Delivery, reply: string): void {
    const { lowest, highest, since, again } = this.#report;
    clearTimeout(this.#held.get(sequence)?.timer);
    this.#held.set(sequence, { reply });
    const isAgain = this.#seen.has(sequence);
    this.#seen.add(sequence);
    this.#report = {
      ...this.#report,
      again: again + (isAgain ? 1 : 0),
      lowest: Math.min(lowest ?? sequence, sequence),
      highest: Math.max(highest ?? sequence, sequence),
      since: since ?? Date.now(),
    };
  }

  /**
   * Calls `answer`, which acks or naks the message, after `ms`. If the server redelivers the message first, the wait
   * starts again.
   */
  #later(sequence: number, ms: number, answer: () => void): void {
    const held = this.#held.get(sequence);
    if (held === undefined) return;
    held.timer = setTimeout(() => {
      this.#held.delete(sequence);
      this.#isReported = false;
      answer();
    }, ms);
  }

  #ack(reply: string): void {
    this.#connection?.publish(reply, ACK);
    this.#report = { ...this.#report, acked: this.#report.acked + 1 };
    this.#isReported = false;
  }

  #awaitBatch(holding: number): void {
    clearTimeout(this.#noMore);
    const isFull = (): void => this.#notify({ t: 'full', report: this.#now() });
    if (this.#held.size >= holding) isFull();
    else this.#noMore = setTimeout(isFull, NO_MORE_MS);
  }

  #reportChanges(): void {
    if (this.#isReported) return;
    this.#isReported = true;
    this.#notify({ t: 'report', report: this.#now() });
  }

  #now(): ClientReport {
    return { ...this.#report, held: this.#held.size };
  }
}
