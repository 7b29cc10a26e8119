import type { Msg, NatsConnection, Subscription } from '@nats-io/transport-node';
import { commandError } from '#basics/errors/command-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { readAckSubject, type DeliveryInfo } from '#basics/nats/ack-subject.ts';
import { Pull } from '#broker/cluster/client/index.ts';
import { isLastDelivery } from '#features/config/model/consumer/redeliveries.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { consumerError } from '../../model/errors.ts';
import type { Answer, Delivery, PlaygroundState } from '../../model/playground.ts';
import { deliveryOf, waitOf } from './delivery.ts';

const POLL_MS = 500;
const TICK_MS = 250;
const MAX_DELIVERIES = 200;
const DOUBLE_ACK_MS = 5_000;

export interface PlaygroundParts {
  id: string;
  stream: string;
  consumer: string;
  config: PlaygroundState['config'];
  connection: NatsConnection;
  readFigures(): Promise<NonNullable<PlaygroundState['figures']>>;
  onWatched(isWatched: boolean): void;
}

/**
 * A playground session on one consumer. With a pull consumer, the session receives only the messages that it requests.
 * With a push consumer, it subscribes to the deliver subject, as a member of the deliver group if there is one.
 */
export class PlaygroundSession {
  readonly id: string;
  readonly state: Cell<PlaygroundState>;
  readonly #parts: PlaygroundParts;
  /** `null` for a push consumer. */
  readonly #pull: Pull | null = null;
  readonly #subscription: Subscription;
  readonly #replies = new Map<number, string>();
  readonly #timers: NodeJS.Timeout[];
  #now: PlaygroundState;
  #nextId = 1;
  #pinId: string | null = null;
  #isOver = false;

  constructor(parts: PlaygroundParts) {
    this.id = parts.id;
    this.#parts = parts;
    const { stream, consumer, config, connection } = parts;
    const isPush = config.deliverSubject !== null;
    this.#now = {
      id: parts.id,
      stream,
      consumer,
      kind: isPush ? 'push' : 'pull',
      config,
      figures: null,
      problem: null,
      asked: 0,
      lastEnd: null,
      deliveries: [],
    };
    this.state = new Cell(this.#now, { onWatched: (isWatched) => parts.onWatched(isWatched) });
    if (config.deliverSubject === null) {
      this.#pull = new Pull(connection, {
        onDelivery: (message, info) => this.#take(message, info),
        onStatus: (message) => this.#onStatus(message),
      });
      this.#subscription = this.#pull.subscription;
    } else {
      this.#subscription = connection.subscribe(config.deliverSubject, {
        ...(config.deliverGroup === null ? {} : { queue: config.deliverGroup }),
        callback: (error, message) => {
          if (error === null) this.#pushed(message);
        },
      });
    }
    this.#timers = [setInterval(() => void this.#poll(), POLL_MS), setInterval(() => this.#tick(), TICK_MS)];
    void this.#poll();
  }

  pull({ count, expiresMs, group }: { count: number; expiresMs: number; group: string | null }): void {
    if (this.#pull === null)
      throw commandError('not-allowed', {
        reason: 'you cannot pull from a push consumer',
        wayOut: 'Wait: the server pushes its messages to you.',
      });
    const { stream, consumer } = this.#parts;
    this.#pull.request({
      stream,
      consumer,
      batch: count,
      expiresMs,
      group,
      pinId: group === null ? null : this.#pinId,
    });
    this.#set({ asked: this.#now.asked + count, lastEnd: null });
  }

  async answer(id: number, answer: Answer): Promise<void> {
    const reply = this.#replies.get(id);
    const delivery = this.#now.deliveries.find((delivery) => delivery.id === id);
    if (reply === undefined || delivery === undefined) throw consumerError('delivery-unknown', {});
    const { connection } = this.#parts;
    const body = bodyOf(answer);
    if (answer.how === 'double-ack') {
      const startedAt = performance.now();
      await connection.request(reply, body, { timeout: DOUBLE_ACK_MS }).then(
        () =>
          this.#settle(id, {
            at: 'double-acked',
            note: 'confirmed by the server',
            tookMs: performance.now() - startedAt,
          }),
        () =>
          this.#change(id, {
            state: { at: 'unanswered', when: Date.now(), note: 'The server did not confirm the ack.' },
          }),
      );
    } else {
      connection.publish(reply, body);
      // The server confirms only a double ack. For any other kind of ack, a flush at least shows that it reached the
      // server.
      await connection.flush();
      this.#sent(delivery, answer);
    }
    void this.#poll();
  }

  async close(): Promise<void> {
    this.#isOver = true;
    for (const timer of this.#timers) clearInterval(timer);
    this.#subscription.unsubscribe();
    await this.#parts.connection.close().catch(() => undefined);
  }

  #sent(delivery: Delivery, answer: Exclude<Answer, { how: 'double-ack' }>): void {
    const { id, attempt } = delivery;
    switch (answer.how) {
      case 'ack':
        this.#settle(id, { at: 'acked', note: '', tookMs: null });
        break;
      case 'nak': {
        const { maxDeliver } = this.#now.config;
        const note = isLastDelivery(attempt, maxDeliver)
          ? `no redelivery: max_deliver is ${maxDeliver}`
          : answer.delayMs === 0
            ? 'redelivery at once'
            : `redelivery in ${answer.delayMs / 1_000} s`;
        this.#settle(id, { at: 'naked', note, tookMs: null });
        break;
      }
      case 'term':
        this.#settle(id, { at: 'termed', note: answer.reason, tookMs: null });
        break;
      case 'progress': {
        const wait = waitOf(this.#now.config, attempt);
        this.#change(id, { state: { at: 'open' }, deadline: wait === null ? null : Date.now() + wait });
        break;
      }
    }
  }

  #settle(
    id: number,
    state: { at: 'acked' | 'double-acked' | 'naked' | 'termed'; note: string; tookMs: number | null },
  ): void {
    this.#change(id, { state: { ...state, when: Date.now() } });
  }

  #pushed(message: Msg): void {
    const info = readAckSubject(message.reply);
    if (info === null) this.#onStatus(message);
    else this.#take(message, info);
  }

  #onStatus(message: Msg): void {
    const status = message.headers?.code ?? 0;
    if (status === 100) this.#heartbeat(message);
    else if (status > 0) this.#ended(status, message);
  }

  #take(message: Msg, info: DeliveryInfo): void {
    const pinId = message.headers?.get('Nats-Pin-Id');
    if (pinId) this.#pinId = pinId;
    const id = this.#nextId++;
    const delivery = deliveryOf(message, info, { id, now: Date.now(), config: this.#now.config });
    this.#replies.set(id, message.reply ?? '');
    const deliveries = [delivery, ...this.#now.deliveries].slice(0, MAX_DELIVERIES);
    this.#replies.delete(id - MAX_DELIVERIES);
    this.#set({ deliveries, asked: Math.max(0, this.#now.asked - 1) });
    void this.#poll();
  }

  /**
   * Handles an idle heartbeat of a push consumer. Replies to flow control requests, because the consumer stops
   * otherwise (ADR-15).
   */
  #heartbeat(message: Msg): void {
    const stalled = message.reply || message.headers?.get('Nats-Consumer-Stalled');
    if (stalled) this.#parts.connection.publish(stalled);
  }

  #ended(status: number, message: Msg): void {
    const left = Number(message.headers?.get('Nats-Pending-Messages') || this.#now.asked);
    const description = message.headers?.description ?? '';
    const words =
      status === 404
        ? 'No messages'
        : status === 408
          ? 'The pull request expired'
          : status === 503
            ? 'The consumer has no leader, or it no longer exists'
            : description || `Status ${status}`;
    if (status === 423) this.#pinId = null;
    this.#set({ asked: Math.max(0, this.#now.asked - left), lastEnd: words, lastStatus: status });
  }

  #change(id: number, change: Partial<Delivery>): void {
    this.#set({
      deliveries: this.#now.deliveries.map((delivery) => (delivery.id === id ? { ...delivery, ...change } : delivery)),
    });
  }

  #tick(): void {
    const now = Date.now();
    const isLate = (delivery: Delivery): boolean =>
      delivery.state.at === 'open' && delivery.deadline !== null && delivery.deadline < now;
    if (!this.#now.deliveries.some(isLate)) return;
    this.#set({
      deliveries: this.#now.deliveries.map((delivery) =>
        isLate(delivery) ? { ...delivery, state: { at: 'late', when: now } } : delivery,
      ),
    });
  }

  async #poll(): Promise<void> {
    try {
      this.#set({ figures: await this.#parts.readFigures(), problem: null });
    } catch (error) {
      this.#set({ figures: null, problem: toErrorData(error, 'playground').message });
    }
  }

  #set(change: Partial<PlaygroundState>): void {
    if (this.#isOver) return;
    this.#now = { ...this.#now, ...change };
    this.state.set(this.#now);
  }
}

/** The payload of each kind of ack in the protocol (ADR-15). */
function bodyOf(answer: Answer): string {
  switch (answer.how) {
    case 'ack':
    case 'double-ack':
      return '+ACK';
    case 'nak':
      return answer.delayMs === 0 ? '-NAK' : `-NAK ${JSON.stringify({ delay: answer.delayMs * 1_000_000 })}`;
    case 'progress':
      return '+WPI';
    case 'term':
      return answer.reason.trim() === '' ? '+TERM' : `+TERM ${answer.reason.replaceAll(/[\r\n]+/g, ' ')}`;
  }
}
