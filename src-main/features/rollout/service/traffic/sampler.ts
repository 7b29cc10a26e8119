import type { Msg, NatsConnection, Subscription } from '@nats-io/nats-core';
import { isAckSubject } from '#basics/nats/ack-subject.ts';
import { isForEverything } from '#features/message/model/passing.ts';
import { takeUpTo } from '#platform/nats/take-up-to.ts';

const EVERY_MS = 5_000;
/** The maximum number of messages that the sampler lets the server send to it in one interval. */
const MAX_MESSAGES = 5_000;
const MAX_BYTES = 5_000_000;
const MIN_MESSAGES = 50;

/** Whether a subject is one of the servers, of buckets or of replies. */
export const isInternal = (subject: string): boolean => /^[$_]/.test(subject);

/**
 * Samples what applications publish. It subscribes with a message limit per interval, which the server enforces.
 * A quiet cluster is observed completely, a busy one for a part of each interval.
 *
 *     quiet  |============================|============================|
 *     busy   |====                        |=====                       |
 */
export class Sampler {
  /** The total time spent listening. */
  #listenedMs = 0;
  #bytes = 0;
  #received = 0;
  #openedAt: number | null = null;
  #subscription: Subscription | null = null;
  readonly #connection: NatsConnection;
  readonly #subject: string;
  readonly #take: (message: Msg) => void;
  readonly #onError: (error: Error) => void;
  readonly #timer: NodeJS.Timeout;

  constructor(options: {
    connection: NatsConnection;
    subject?: string;
    take(message: Msg): void;
    onError?(error: Error): void;
  }) {
    this.#connection = options.connection;
    this.#subject = options.subject ?? '>';
    this.#take = options.take;
    this.#onError = options.onError ?? (() => this.close());
    this.#listen();
    this.#timer = setInterval(() => this.#listen(), EVERY_MS);
  }

  get listenedMs(): number {
    return this.#listenedMs + (this.#openedAt === null ? 0 : performance.now() - this.#openedAt);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#subscription?.unsubscribe();
    this.#paused();
  }

  #listen(): void {
    if (this.#connection.isClosed()) return;
    const size = this.#received === 0 ? 1_000 : Math.max(1, this.#bytes / this.#received);
    const max = Math.round(Math.min(MAX_MESSAGES, Math.max(MIN_MESSAGES, MAX_BYTES / size)));
    if (this.#subscription !== null) {
      // The subscription is still open, so raise its message limit instead of subscribing again, which would miss
      // messages in between.
      this.#subscription.unsubscribe(this.#subscription.getReceived() + max);
      return;
    }
    this.#openedAt = performance.now();
    const subscription = this.#connection.subscribe(this.#subject, {
      ...takeUpTo(max),
      callback: (error, message) => {
        if (error) return this.#onError(error);
        this.#received += 1;
        this.#bytes += message.data.length;
        if (isInternal(message.subject) && !isInternal(this.#subject)) return;
        if (!(isForEverything(this.#subject) && isAckSubject(message.reply))) this.#take(message);
      },
    });
    this.#subscription = subscription;
    void subscription.closed.then(() => {
      if (this.#subscription === subscription) this.#paused();
    });
  }

  #paused(): void {
    this.#listenedMs = this.listenedMs;
    this.#openedAt = null;
    this.#subscription = null;
  }
}
