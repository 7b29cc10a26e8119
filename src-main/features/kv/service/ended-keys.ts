import { readFromLeader } from '#features/bucket/service/read-message.ts';
import { ttlMillis } from '#features/message/model/ttl.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import type { ReadMessage } from '#features/message/service/ordered-reader.ts';
import { readStream, subjectCounts } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { BucketInfo } from './bucket-info.ts';
import { operationOf } from './kv-message.ts';

const POLL_MS = 500;
/** The subjects that the server lists in one answer. With more keys, a purge of single keys goes unnoticed. */
const MAX_KNOWN = 100_000;

interface Listener {
  /** All keys with a lower newest revision are gone. */
  before(revision: number): void;
  /** The key of this subject is gone. `revision` was its newest. */
  ended(subject: string, revision: number, state: 'expired' | 'gone'): void;
}

/**
 * Detects keys that disappear without a message: by the bucket's TTL, by a purge of the stream or of a subject, or by
 * the value's own TTL in a bucket without markers. No consumer is notified of that, so this polls the stream.
 */
export class EndedKeys {
  readonly #account: () => AccountSession;
  readonly #stream: string;
  readonly #filter: string;
  readonly #isWholeBucket: boolean;
  readonly #notify: Listener;
  /** Values with their own TTL, by subject. */
  readonly #expiring = new Map<string, { revision: number; endsAt: number }>();
  /** The newest revision of each subject, oldest first. It is negative for a marker. `null` past `MAX_KNOWN`. */
  #known: Map<string, number> | null = new Map();
  /** How many subjects of the stream were not known at the last poll. If that falls, a known one may be gone. */
  #unknown = Infinity;
  readonly #timer: NodeJS.Timeout;
  #first = 0;
  #isLooking = false;

  constructor(options: { account: () => AccountSession; bucketInfo: BucketInfo; pattern: string; listener: Listener }) {
    this.#account = options.account;
    this.#stream = options.bucketInfo.stream;
    this.#filter = `${options.bucketInfo.prefix}${options.pattern}`;
    this.#isWholeBucket = options.pattern === '>';
    this.#notify = options.listener;
    this.#timer = setInterval(() => void this.#poll(), POLL_MS).unref();
  }

  saw({ subject, seq, time, headers }: ReadMessage): void {
    const isPut = operationOf(headers) === 'put';
    const ttl = isPut ? ttlMillis(headerValue(headers, 'Nats-TTL') ?? '') : null;
    if (ttl === null) this.#expiring.delete(subject);
    else this.#expiring.set(subject, { revision: seq, endsAt: time + ttl });
    this.#known?.delete(subject);
    this.#known?.set(subject, isPut ? seq : -seq);
    if ((this.#known?.size ?? 0) > MAX_KNOWN) this.#known = null;
  }

  /** Forgets all keys, because the bucket is listed anew. */
  clear(): void {
    this.#expiring.clear();
    this.#known = new Map();
    this.#unknown = Infinity;
    this.#first = 0;
  }

  close(): void {
    clearInterval(this.#timer);
  }

  async #poll(): Promise<void> {
    if (this.#isLooking) return;
    this.#isLooking = true;
    try {
      // Counted first, so that a key that arrives during the request does not look like one too many.
      let known = this.#known?.size ?? 0;
      const { state } = await readStream(this.#account(), this.#stream);
      if (state.first_seq > this.#first) this.#notify.before(state.first_seq);
      this.#first = state.first_seq;
      known -= this.#forgetBefore(state.first_seq) + (await this.#endExpired());
      const unknown = (state.subjects ?? 0) - known;
      const mayBePurged = unknown < (this.#isWholeBucket ? 0 : this.#unknown);
      // The purged keys had lowered the count. Left so, it would hide a purge before the next poll.
      this.#unknown = unknown + (mayBePurged ? await this.#endPurged(state.last_seq) : 0);
    } catch {
      // Ignore the error, because the key feed's own consumer reports problems with the stream.
    } finally {
      this.#isLooking = false;
    }
  }

  /** Returns the number of subjects that it forgot. */
  #forgetBefore(first: number): number {
    let count = 0;
    for (const [subject, revision] of this.#known ?? []) {
      if (Math.abs(revision) >= first) break;
      this.#known?.delete(subject);
      count += 1;
    }
    return count;
  }

  /** Returns the number of known subjects that have ended. */
  async #endExpired(): Promise<number> {
    let count = 0;
    for (const [subject, expiring] of [...this.#expiring].filter(([, { endsAt }]) => endsAt < Date.now())) {
      const last = await readFromLeader(this.#account(), this.#stream, { last_by_subj: subject });
      if (last?.seq === expiring.revision || this.#expiring.get(subject) !== expiring) continue;
      this.#expiring.delete(subject);
      if (last !== null) continue;
      if (this.#known?.delete(subject)) count += 1;
      this.#notify.ended(subject, expiring.revision, 'expired');
    }
    return count;
  }

  /**
   * Returns the number of known subjects that are gone.
   *
   * @param last the stream's last sequence before the request. A newer key can be missing from the answer
   */
  async #endPurged(last: number): Promise<number> {
    if (this.#known === null) return 0;
    const { counts, whole } = await subjectCounts(this.#account(), this.#stream, this.#filter);
    if (!whole) return 0;
    let count = 0;
    for (const [subject, revision] of this.#known ?? []) {
      if (counts.has(subject) || Math.abs(revision) > last) continue;
      this.#known?.delete(subject);
      this.#expiring.delete(subject);
      if (revision > 0) this.#notify.ended(subject, revision, 'gone');
      count += 1;
    }
    return count;
  }
}
