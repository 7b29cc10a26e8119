import { createInbox, type Msg, type NatsConnection, type Subscription } from '@nats-io/nats-core';
import { readAckSubject, type DeliveryInfo } from '#basics/nats/ack-subject.ts';
import { apiSubjects } from '#basics/nats/api-subjects.ts';

/** The `expires` of the requests of `Pull.loop`. */
const LOOP_EXPIRES_MS = 2_000;
/**
 * How long past its `expires` a request may stay unanswered before it is abandoned. A request to a leader that has died
 * never gets a response.
 */
const LATE_MS = 500;
const AFTER_REFUSAL_MS = 100;
const EXPIRED = 408;

/** A request for messages of a consumer. */
interface PullRequest {
  stream: string;
  consumer: string;
  batch: number;
  expiresMs: number;
  /** The priority group, if the consumer has such groups. */
  group?: string | null;
  /** The id with which the server has pinned this client in its group. */
  pinId?: string | null;
}

interface PullOptions {
  /** The prefix of the reply subjects; a new inbox by default. */
  inbox?: string;
  onDelivery(message: Msg, info: DeliveryInfo): void;
  /** Called with each status message, also with that of an earlier request. */
  onStatus?(message: Msg): void;
}

/**
 * Pulls messages with raw requests. Unlike the client library's `consume`, it requests only as many messages as its
 * owner asks for, and finds a new leader within seconds. It never acks.
 *
 *     request ─► the whole batch, or 408 (expired) ─► the next request is due at once
 *             ─► another status, or no response    ─► the next request is due later
 */
export class Pull {
  /** The owner ends it, or closes the connection. */
  readonly subscription: Subscription;
  readonly #connection: NatsConnection;
  readonly #options: PullOptions;
  readonly #inbox: string;
  #requests = 0;
  /** How many messages of the newest request have not arrived yet. */
  #remaining = 0;
  #dueAt = 0;
  #loop: { renew(): void; timer: NodeJS.Timeout } | null = null;

  constructor(connection: NatsConnection, options: PullOptions) {
    this.#connection = connection;
    this.#options = options;
    this.#inbox = options.inbox ?? createInbox();
    this.subscription = connection.subscribe(`${this.#inbox}.*`, {
      callback: (error, message) => {
        if (error) return;
        const info = readAckSubject(message.reply);
        if (info === null) this.#onStatus(message);
        else this.#onDelivery(message, info);
      },
    });
  }

  /** Whether the next request is due at this time of `performance.now()`. For an owner that has a timer of its own. */
  isDue(now: number): boolean {
    return now >= this.#dueAt;
  }

  /** Sends one request, even if an earlier one is still pending. */
  request({ stream, consumer, batch, expiresMs, group, pinId }: PullRequest): void {
    this.#requests += 1;
    this.#remaining = batch;
    this.#dueAt = performance.now() + expiresMs + LATE_MS;
    const body = { batch, expires: Math.round(expiresMs * 1e6), group: group ?? undefined, id: pinId ?? undefined };
    this.#connection.publish(apiSubjects.nextMessage(stream, consumer), JSON.stringify(body), {
      reply: this.#newestReply,
    });
  }

  /**
   * Requests messages until `stopLoop`: whenever a request is filled or expired, and at a fixed interval, which replaces
   * a request that was refused or lost.
   *
   * @param room how many messages the owner can take now. No request is sent while it has no room
   */
  loop(from: Pick<PullRequest, 'stream' | 'consumer' | 'group'>, room: () => number): void {
    const renew = (): void => {
      const batch = room();
      if (batch > 0) this.request({ ...from, batch, expiresMs: LOOP_EXPIRES_MS });
    };
    this.#loop = { renew, timer: setInterval(renew, LOOP_EXPIRES_MS + LATE_MS) };
    renew();
  }

  /** Sends no further requests. Messages of pending requests still arrive. */
  stopLoop(): void {
    clearInterval(this.#loop?.timer);
    this.#loop = null;
  }

  get #newestReply(): string {
    return `${this.#inbox}.${this.#requests}`;
  }

  #onDelivery(message: Msg, info: DeliveryInfo): void {
    this.#remaining -= 1;
    if (this.#remaining === 0) this.#dueAt = 0;
    // The owner comes first, because the message changes how much room it has.
    this.#options.onDelivery(message, info);
    if (this.#remaining <= 0) this.#loop?.renew();
  }

  #onStatus(message: Msg): void {
    this.#options.onStatus?.(message);
    if (message.subject !== this.#newestReply) return;
    const isExpired = message.headers?.code === EXPIRED;
    this.#dueAt = isExpired ? 0 : performance.now() + AFTER_REFUSAL_MS;
    if (isExpired) this.#loop?.renew();
  }
}
