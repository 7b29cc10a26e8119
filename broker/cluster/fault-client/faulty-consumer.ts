import { headers, type Msg, type NatsConnection } from '@nats-io/nats-core';
import { connect } from '@nats-io/transport-node';
import { readAckSubject, type DeliveryInfo } from '#basics/nats/ack-subject.ts';
import { misbehave, Pull } from '../client/index.ts';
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
  #connection: NatsConnection | null = null;
  #pull: Pull | null = null;
  #reporting: NodeJS.Timeout | undefined;
  #noMore: NodeJS.Timeout | undefined;
  #report: ClientReport = NOTHING_YET;
  #isReported = true;
  #isLeaving = false;

  constructor(plan: ClientPlan, notify: (message: FromClient) => void) {
    this.#plan = plan;
    this.#notify = notify;
  }

  /** Connects, and resolves when the client has begun to pull messages. */
  async start({ urls, login }: ClientEndpoint): Promise<void> {
    const { id, name, stream, consumer, priorityGroup, push, wrong } = this.#plan;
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
    if (push !== null) {
      connection.subscribe(push.subject, {
        ...(push.group === null ? {} : { queue: push.group }),
        callback: (error, message) => {
          const delivery = error ? null : readAckSubject(message.reply);
          if (delivery !== null) this.#take(message, delivery);
        },
      });
    }
    if (wrong.does === 'poison') await this.#publishPoison(connection, wrong.subject);
    if (push === null) {
      this.#pull = new Pull(connection, {
        inbox: `_INBOX.jetlab-fault.${id}`,
        onDelivery: (message, delivery) => this.#take(message, delivery),
      });
      this.#pull.loop({ stream, consumer, group: priorityGroup }, () => this.#room());
    }
    this.#reporting = setInterval(() => this.#reportChanges(), REPORT_MS);
    await connection.flush();
    this.#notify({ t: 'ready', report: this.#now() });
  }

  /** Naks the messages that the client has not acked, and closes the connection. */
  async leave(): Promise<void> {
    this.#isLeaving = true;
    this.#pull?.stopLoop();
    clearInterval(this.#reporting);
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

  #room(): number {
    const { wrong } = this.#plan;
    if (this.#isLeaving || this.#held.size >= MAX_HELD) return 0;
    return wrong.does === 'crash' ? wrong.holding - this.#held.size : BATCH;
  }

  #take({ reply = '' }: Msg, delivery: DeliveryInfo): void {
    if (this.#isLeaving) return;
    const { streamSeq: sequence } = delivery;
    const isPoison = sequence === this.#report.poison?.sequence;
    this.#isReported = false;
    this.#report = { ...this.#report, taken: this.#report.taken + 1 };
    if (isPoison) this.#report = { ...this.#report, poison: { sequence, deliveries: delivery.attempt } };
    misbehave(this.#plan.wrong, {
      isPoison,
      ack: () => this.#ack(reply),
      hold: () => this.#hold(sequence, reply),
      nak: () => this.#later(sequence, NAK_AFTER_MS, () => this.#connection?.publish(reply, NAK)),
      ackAfter: (delayMs) => this.#later(sequence, delayMs, () => this.#ack(reply)),
      crashIfHolding: (count) => this.#awaitBatch(count),
    });
  }

  #hold(sequence: number, reply: string): void {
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
