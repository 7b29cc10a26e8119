import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { readDirectBatch } from '#features/bucket/service/read-message.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import { OrderedReader, type ReadMessage } from '#features/message/service/ordered-reader.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { Batch } from '#platform/protocol/contract.ts';
import type { ItemSource } from '#platform/rpc/serve.ts';
import { kvError } from '../model/errors.ts';
import { KEY_LETTERS, type KeyState } from '../model/key-state.ts';
import type { KvKeysItem } from '../model/kv-entry.ts';
import { checkKeyPattern } from '../model/kv-key.ts';
import type { BucketInfo } from './bucket-info.ts';
import { EndedKeys } from './ended-keys.ts';
import { operationOf } from './kv-message.ts';

export interface KeyFeedParts {
  account: () => AccountSession;
  bucketInfo: () => Promise<BucketInfo>;
  /** `true` if the bucket's stream has a leader, as far as Jetlab knows. */
  hasLeader: (stream: string) => boolean;
}

const FIRST_ROWS = 200;
const LISTING_ROWS = 2_000;
const LISTING_MS = 25;
const LIVE_MS = 100;
const SCAN_BATCH = 500;
const RETRY_LOOKUP_MS = 1_000;

/**
 * Returns a feed of a bucket's keys: first a list of all keys, then each change. One consumer (last per subject,
 * headers only) delivers both, so no change is lost after the list. While the stream has no leader, the keys are read
 * directly from one replica instead.
 */
export function keyFeed(parts: KeyFeedParts, query: { pattern: string; contains: string }): ItemSource<KvKeysItem> {
  return {
    subscribe(deliver) {
      const reason = checkKeyPattern(query.pattern);
      if (reason !== null) throw kvError('key-illegal', { key: query.pattern, reason });
      deliver({ items: [], dropped: 0 }, true);
      const following = new Following(parts, query, deliver);
      return () => following.close();
    },
  };
}

class Following {
  readonly #parts: KeyFeedParts;
  readonly #query: { pattern: string; contains: string };
  readonly #deliver: (batch: Batch<KvKeysItem>, restarted: boolean) => void;
  readonly #beganAt = performance.now();
  #rows = new RowBatch();
  #reader: OrderedReader | null = null;
  #ended: EndedKeys | null = null;
  #isClosed = false;
  #isListed = false;
  #isScanning = false;
  /**
   * Whether the keys were already read directly from a replica. One such read is enough, because a stream without a
   * leader gets no new messages.
   */
  #isScanned = false;
  #pending = 0;
  #listed = 0;
  #changes = 0;
  #timer: NodeJS.Timeout | null = null;

  constructor(
    parts: KeyFeedParts,
    query: { pattern: string; contains: string },
    deliver: (batch: Batch<KvKeysItem>, restarted: boolean) => void,
  ) {
    this.#parts = parts;
    this.#query = query;
    this.#deliver = deliver;
    void this.#begin();
  }

  close(): void {
    this.#isClosed = true;
    this.#reader?.close();
    this.#ended?.close();
    if (this.#timer !== null) clearTimeout(this.#timer);
  }

  async #begin(): Promise<void> {
    try {
      const bucketInfo = await this.#parts.bucketInfo();
      if (this.#isClosed) return;
      this.#ended = new EndedKeys({
        account: this.#parts.account,
        bucketInfo,
        pattern: this.#query.pattern,
        listener: {
          before: (revision) => this.#emit({ kind: 'ended', before: revision }),
          ended: (subject, revision, state) => this.#end(subject.slice(bucketInfo.prefix.length), revision, state),
        },
      });
      this.#reader = new OrderedReader({
        account: this.#parts.account,
        stream: bucketInfo.stream,
        filter: `${bucketInfo.prefix}${this.#query.pattern}`,
        from: 'last-per-subject',
        headersOnly: true,
        onMessage: (message) => {
          this.#ended?.saw(message);
          this.#add(message, bucketInfo.prefix.length);
        },
        onOpen: ({ pending, node, how, reason }) => {
          this.#isScanned = false;
          if (how === 'resumed') {
            this.#emit({ kind: 'resumed', reason });
            if (this.#isListed) return;
          }
          if (how === 'anew') {
            this.#isListed = false;
            this.#ended?.clear();
          }
          this.#pending = pending;
          this.#emit({ kind: 'begin', pending, node, via: 'consumer', anew: how === 'anew' });
          if (pending === 0) this.#finish();
        },
        onProblem: (error, isFinal) => this.#problem(error, isFinal, bucketInfo),
      });
      if (!this.#parts.hasLeader(bucketInfo.stream)) void this.#scan(bucketInfo);
    } catch (error) {
      if (this.#isClosed) return;
      const isFinal = isJetlabError(error, 'bucket-not-found');
      this.#emit({ kind: 'problem', error: toErrorData(error, 'kv.keys'), isFinal });
      if (!isFinal) this.#timer = setTimeout(() => void this.#begin(), RETRY_LOOKUP_MS);
    }
  }

  #add(message: ReadMessage, prefixLength: number): void {
    const key = message.subject.slice(prefixLength);
    if (!this.#isListed) this.#pending = message.pending;
    if (this.#query.contains === '' || key.includes(this.#query.contains)) {
      const size = Number(headerValue(message.headers, 'Nats-Msg-Size') ?? 0);
      this.#rows.add(key, message.seq, message.time, size, operationOf(message.headers));
      if (this.#isListed) this.#changes += 1;
      else this.#listed += 1;
    }
    if (!this.#isListed && message.pending === 0) return this.#finish();
    const bound = this.#isListed || this.#listed > FIRST_ROWS ? LISTING_ROWS : FIRST_ROWS;
    if (this.#rows.count >= bound) this.#flush();
    else this.#timer ??= setTimeout(() => this.#flush(), this.#isListed ? LIVE_MS : LISTING_MS);
  }

  #end(key: string, revision: number, state: KeyState): void {
    if (!key.includes(this.#query.contains)) return;
    this.#rows.add(key, revision, Date.now(), 0, state);
    if (this.#isListed) this.#changes += 1;
    if (this.#rows.count >= LISTING_ROWS) this.#flush();
    else this.#timer ??= setTimeout(() => this.#flush(), LIVE_MS);
  }

  #finish(): void {
    this.#flush();
    this.#isListed = true;
    this.#emit({ kind: 'listed', listed: this.#listed, tookMs: Math.round(performance.now() - this.#beganAt) });
  }

  #flush(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    if (this.#rows.count === 0) return;
    const rows = this.#rows;
    this.#rows = new RowBatch();
    const { keys, revisions, times, sizes, operations } = rows;
    this.#emit({
      kind: 'rows',
      live: this.#isListed,
      listed: this.#listed,
      changes: this.#changes,
      pending: this.#pending,
      keys,
      revisions,
      times,
      sizes,
      operations: operations.join(''),
    });
  }

  #emit(item: KvKeysItem): void {
    if (!this.#isClosed) this.#deliver({ items: [item], dropped: 0 }, false);
  }

  #problem(error: JetlabError, isFinal: boolean, bucketInfo: BucketInfo): void {
    this.#emit({ kind: 'problem', error: error.toData(), isFinal });
    if (!isFinal && !this.#isListed) void this.#scan(bucketInfo);
  }

  /**
   * Reads the bucket's messages directly from one replica, oldest first, so that the newest message of each key comes
   * last.
   */
  async #scan(bucketInfo: BucketInfo): Promise<void> {
    if (this.#isScanning || this.#isScanned || !bucketInfo.config.allowDirect) return;
    this.#isScanning = true;
    try {
      let seq = 1;
      for (;;) {
        const query = {
          seq,
          next_by_subj: `${bucketInfo.prefix}${this.#query.pattern}`,
          batch: SCAN_BATCH,
          max_bytes: 4_000_000,
        };
        const rows = new RowBatch();
        const read = await readDirectBatch(this.#parts.account(), bucketInfo.stream, query, (message) => {
          const key = message.subject.slice(bucketInfo.prefix.length);
          if (!key.includes(this.#query.contains)) return;
          const operation = operationOf(message.headers);
          rows.add(key, message.seq, message.time, message.data.length, operation);
        });
        if (this.#isClosed || this.#isListed) return;
        if (seq === 1) this.#emit({ kind: 'begin', pending: 0, node: read.node, via: 'scan', anew: false });
        this.#listed += rows.count;
        const { keys, revisions, times, sizes } = rows;
        const reported = { live: false, listed: this.#listed, changes: this.#changes, pending: read.hasMore ? 1 : 0 };
        this.#emit({ kind: 'rows', ...reported, keys, revisions, times, sizes, operations: rows.operations.join('') });
        if (!read.hasMore || read.lastSeq < seq) break;
        seq = read.lastSeq + 1;
      }
      this.#isScanned = true;
      this.#emit({ kind: 'listed', listed: this.#listed, tookMs: Math.round(performance.now() - this.#beganAt) });
    } catch {
      // Ignore the error. The feed has already reported a problem, and it keeps trying to read through a consumer.
    } finally {
      this.#isScanning = false;
    }
  }
}

class RowBatch {
  readonly keys: string[] = [];
  readonly revisions: number[] = [];
  readonly times: number[] = [];
  readonly sizes: number[] = [];
  readonly operations: string[] = [];

  get count(): number {
    return this.keys.length;
  }

  add(key: string, revision: number, time: number, size: number, operation: KeyState): void {
    this.keys.push(key);
    this.revisions.push(revision);
    this.times.push(time);
    this.sizes.push(size);
    this.operations.push(KEY_LETTERS[operation]);
  }
}
