import { createInbox, type Msg, type NatsConnection, type Subscription } from '@nats-io/nats-core';
import { apiSubjects } from '#domain/api-subjects.ts';
import { isLimit, type PlanConsumer } from '../../../model/play/plan.ts';

const EXPIRES_MS = 1_000;
/**
 * How long past its `expires` a pull request may stay unanswered before it is abandoned. A request to a leader that has
 * died never gets a response.
 */
const LATE_MS = 500;
const AFTER_REFUSAL_MS = 100;

/**
 * Pulls from a consumer with one request at a time. Unlike the client library's `consume`, it requests only as many
 * messages as the reader can take, and finds a new leader within a second or two.
 */
export class Pull {
  readonly subscription: Subscription;
  readonly #connection: NatsConnection;
  readonly #inbox = createInbox();
  #requests = 0;
  #owed = 0;
  #nextAt = 0;

  constructor(connection: NatsConnection, onMessage: (message: Msg) => void) {
    this.#connection = connection;
    this.subscription = connection.subscribe(`${this.#inbox}.*`, {
      callback: (error, message) => {
        if (error) return;
        if (message.reply) {
          if ((this.#owed -= 1) === 0) this.#nextAt = 0;
          onMessage(message);
        } else if (message.subject === `${this.#inbox}.${this.#requests}`) {
          this.#nextAt = message.headers?.code === 408 ? 0 : performance.now() + AFTER_REFUSAL_MS;
        }
      },
    });
  }

  /** Sends a pull request for up to `room` messages, unless an earlier request is still pending. */
  ask({ stream, name, config }: PlanConsumer, room: number, now: number): void {
    if (room <= 0 || now < this.#nextAt) return;
    const { max_batch: maxBatch, max_expires: maxExpires } = config;
    const batch = Math.min(room, isLimit(maxBatch) ? maxBatch : room);
    const expires = Math.min(EXPIRES_MS * 1e6, isLimit(maxExpires) ? maxExpires : Infinity);
    this.#owed = batch;
    this.#nextAt = now + EXPIRES_MS + LATE_MS;
    const reply = `${this.#inbox}.${(this.#requests += 1)}`;
    this.#connection.publish(apiSubjects.nextMessage(stream, name), JSON.stringify({ batch, expires }), { reply });
  }
}
