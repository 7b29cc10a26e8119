import type { Msg, NatsConnection, Subscription } from '@nats-io/nats-core';
import { isAckSubject } from '#domain/consumer/ack-subject.ts';

/** How many messages to examine per second. The others are only counted. */
const MAX_EXAMINED = 20_000;
/**
 * The maximum number of distinct subjects to remember. Messages on further subjects count towards the total, but not
 * towards the number of examined messages.
 */
const KEPT = 50_000;

export interface Seen {
  messages: number;
  bytes: number;
}

/**
 * Samples everything that an account publishes, at a bounded cost. It ignores system subjects, replies and deliveries
 * to consumers, and limits how many messages it examines and how many subjects it remembers.
 */
export class TrafficSample {
  readonly #subscription: Subscription;
  #subjects = new Map<string, Seen>();
  #counted = 0;
  #examined = 0;
  #second = 0;
  #inSecond = 0;

  constructor(connection: NatsConnection) {
    this.#subscription = connection.subscribe('>', {
      callback: (error, message) => void (error ?? this.#take(message)),
    });
  }

  /** Returns the traffic since the last call. `share` is the fraction of the counted messages that were examined. */
  take(): { subjects: Map<string, Seen>; messages: number; share: number } {
    const taken = {
      subjects: this.#subjects,
      messages: this.#counted,
      share: this.#counted === 0 ? 1 : this.#examined / this.#counted,
    };
    this.#subjects = new Map();
    this.#counted = 0;
    this.#examined = 0;
    return taken;
  }

  close(): void {
    this.#subscription.unsubscribe();
  }

  #take(message: Msg): void {
    const { subject } = message;
    if (isAckSubject(message.reply)) return;
    const first = subject.charCodeAt(0);
    // Skip subjects that begin with `$` or `_`: those of the server, of buckets and of inboxes.
    if (first === 36 || first === 95) return;
    this.#counted += 1;
    const second = Math.floor(performance.now() / 1_000);
    if (second !== this.#second) {
      this.#second = second;
      this.#inSecond = 0;
    }
    if (this.#inSecond >= MAX_EXAMINED) return;
    const seen = this.#subjects.get(subject);
    if (seen === undefined && this.#subjects.size >= KEPT) return;
    this.#inSecond += 1;
    this.#examined += 1;
    if (seen === undefined) this.#subjects.set(subject, { messages: 1, bytes: message.data.length });
    else {
      seen.messages += 1;
      seen.bytes += message.data.length;
    }
  }
}
