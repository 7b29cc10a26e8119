import { readFromLeader } from '#features/bucket/service/read-message.ts';
import { ttlMillis } from '#features/message/model/ttl.ts';
import type { ReadMessage } from '#features/message/service/ordered-reader.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { BucketInfo } from './bucket-info.ts';
import { operationOf } from './kv-message.ts';

const POLL_MS = 500;

/**
 * Detects keys that disappear without a message: by the bucket's TTL, by a purge of the stream, or by the value's own
 * TTL in a bucket without markers. No consumer is notified of that, so this polls the stream.
 */
export class EndedKeys {
  readonly #account: () => AccountSession;
  readonly #bucketInfo: BucketInfo;
  readonly #notify: { before(revision: number): void; ended(message: ReadMessage): void };
  /** Values with their own TTL, by subject. */
  readonly #expiring = new Map<string, { message: ReadMessage; endsAt: number }>();
  readonly #timer: NodeJS.Timeout;
  #first = 0;
  #isLooking = false;

  /**
   * @param options.listener.before called with a revision, to report that all keys with a lower newest revision are
   *   gone
   * @param options.listener.ended called with the newest message of a key that is gone
   */
  constructor(options: {
    account: () => AccountSession;
    bucketInfo: BucketInfo;
    listener: { before(revision: number): void; ended(message: ReadMessage): void };
  }) {
    this.#account = options.account;
    this.#bucketInfo = options.bucketInfo;
    this.#notify = options.listener;
    this.#timer = setInterval(() => void this.#poll(), POLL_MS).unref();
  }

  saw(message: ReadMessage): void {
    const isPut = operationOf(message.headers) === 'put';
    const ttl = isPut ? ttlMillis(message.headers?.get('Nats-TTL') ?? '') : null;
    if (ttl === null) this.#expiring.delete(message.subject);
    else this.#expiring.set(message.subject, { message, endsAt: message.time + ttl });
  }

  close(): void {
    clearInterval(this.#timer);
  }

  async #poll(): Promise<void> {
    if (this.#isLooking) return;
    this.#isLooking = true;
    try {
      const { state } = await readStream(this.#account(), this.#bucketInfo.stream);
      if (state.first_seq > this.#first) this.#notify.before(state.first_seq);
      this.#first = state.first_seq;
      const due = [...this.#expiring].filter(([, { endsAt }]) => endsAt < Date.now());
      for (const [subject, { message }] of due) {
        const last = await readFromLeader(this.#account(), this.#bucketInfo.stream, { last_by_subj: subject });
        if (last?.seq === message.seq) continue;
        this.#expiring.delete(subject);
        if (last === null) this.#notify.ended(message);
      }
    } catch {
      // Ignore the error, because the key feed's own consumer reports problems with the stream.
    } finally {
      this.#isLooking = false;
    }
  }
}
