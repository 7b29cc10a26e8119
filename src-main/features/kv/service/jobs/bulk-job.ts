import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { Turns } from '#basics/node/wait/turns.ts';
import { isTransient, isUndecided } from '#features/bucket/service/acked-write.ts';
import { kvError } from '../../model/errors.ts';
import type { KvJob } from '../../model/kv-bulk.ts';

/**
 * One item of a bulk job: the operation on one key. After an unknown result it can run again with the same write id;
 * the server then stores the write only once.
 */
export interface BulkItem {
  key: string;
  /** Whether the write deletes the key, in a job that also puts values. */
  deletes?: boolean;
  /** Performs the operation. Returns `skipped` if it left the key unchanged on purpose. */
  run(writeId: string): Promise<'stored' | 'skipped'>;
  /** Whether an earlier attempt with this id was stored after all. Checked before a retry. */
  wasStored(writeId: string): Promise<boolean>;
}

/** The items of a job: an array, or an array-like object that creates each item on demand. */
export interface BulkItems {
  readonly length: number;
  at(i: number): BulkItem | undefined;
}

type Fate = 'waiting' | 'stored' | 'skipped' | 'failed' | 'unknown';

const AT_ONCE = 64;
/** A job stops after this time without any response from the servers. The user can retry the remaining keys. */
const TIMEOUT_MS = 30_000;
const RETRY_MS = [100, 250, 500, 1_000];
const MAX_REPORTED = 500;
/**
 * `#letGo` copies the unfinished items and drops the full list only if at most 1/`LARGE_PART` of the items are
 * unfinished. With more, it would save no memory: a copied item needs about `LARGE_PART` times as much memory as an
 * item in an import's list.
 */
const LARGE_PART = 8;

/**
 * A job that performs many writes, and tracks the result of each: stored, skipped, or failed (refused, and so not
 * stored). A write without an ack is sent again with the same id, so that the server stores it only once. If the job
 * times out first, that write's result is reported as unknown. A retry of the job runs the unfinished writes again.
 */
export class BulkJob {
  readonly id: string;
  #items: BulkItems;
  readonly #total: number;
  readonly #fates: Fate[];
  readonly #failures: Map<number, KvJob['failures'][number]>;
  readonly #about: Pick<KvJob, 'kind' | 'bucket' | 'from' | 'title'>;
  readonly #changed: () => void;
  readonly #onEnd: ((job: BulkJob) => void) | undefined;
  readonly #cancel = new AbortController();
  readonly #startedAt = Date.now();
  readonly #counts: Record<Fate, number>;
  readonly #timeoutMs: number;
  readonly #settledBefore: number;
  #at: KvJob['at'] = 'running';
  #endedAt: number | null = null;
  #next = 0;
  #deleted: number;
  readonly #turns = new Turns();
  #answeredAt = performance.now();
  #waitingFor: string | null = null;
  /** The id for `kv.undo`. `onEnd` sets it if the user can undo the job. */
  undo: string | null = null;

  /** @param options.onEnd called before the job is reported as ended, also after each retry */
  constructor(
    items: BulkItems,
    about: Pick<KvJob, 'kind' | 'bucket' | 'from' | 'title'>,
    options: {
      changed: () => void;
      onEnd?: ((job: BulkJob) => void) | undefined;
      before?: BulkJob;
      timeoutMs?: number | undefined;
    },
  ) {
    this.id = options.before?.id ?? randomUUID();
    this.#items = items;
    this.#total = items.length;
    this.#about = about;
    this.#changed = options.changed;
    this.#onEnd = options.onEnd;
    this.#failures = new Map(options.before === undefined ? [] : options.before.#failures);
    this.#timeoutMs = options.timeoutMs ?? TIMEOUT_MS;
    this.#fates =
      options.before === undefined ? Array.from({ length: items.length }, () => 'waiting') : [...options.before.#fates];
    this.#counts = { waiting: 0, stored: 0, skipped: 0, failed: 0, unknown: 0 };
    for (const fate of this.#fates) this.#counts[fate] += 1;
    this.#deleted = options.before === undefined ? 0 : options.before.#deleted;
    this.#settledBefore = this.#settled;
  }

  get isOver(): boolean {
    return this.#at === 'done' || this.#at === 'cancelled';
  }

  get #settled(): number {
    return this.#counts.stored + this.#counts.skipped + this.#counts.failed;
  }

  get value(): KvJob {
    const { stored, skipped, failed, unknown, waiting } = this.#counts;
    const seconds = ((this.#endedAt ?? Date.now()) - this.#startedAt) / 1_000;
    return {
      id: this.id,
      ...this.#about,
      at: this.#at,
      startedAt: this.#startedAt,
      endedAt: this.#endedAt,
      total: this.#total,
      stored,
      deleted: this.#deleted,
      skipped,
      failed,
      unknown,
      untried: waiting,
      perSecond: seconds > 0 ? Math.max(0, Math.round((this.#settled - this.#settledBefore) / seconds)) : 0,
      waitingFor: this.#waitingFor,
      failures: [...this.#failures.values()],
      unknownKeys: this.#unknownKeys(),
      undo: this.undo,
    };
  }

  cancel(): void {
    if (this.isOver) return;
    this.#at = 'cancelling';
    this.#cancel.abort();
    this.#changed();
  }

  /** Returns a new job that retries the keys that this job has neither stored nor skipped. */
  again(changed: () => void): BulkJob {
    const options = { changed, onEnd: this.#onEnd, before: this, timeoutMs: this.#timeoutMs };
    return new BulkJob(this.#items, this.#about, options);
  }

  /** Runs the job until it is done, cancelled or timed out. Never rejects. */
  async run(): Promise<void> {
    this.#answeredAt = performance.now();
    const lanes = Array.from({ length: Math.min(AT_ONCE, this.#total) }, () => this.#lane());
    await Promise.all(lanes);
    this.#waitingFor = null;
    this.#endedAt = Date.now();
    this.#letGo();
    this.#onEnd?.(this);
    this.#at = this.#cancel.signal.aborted ? 'cancelled' : 'done';
    this.#changed();
  }

  /** Drops the items that a retry does not need, so that a few failed items do not keep all others in memory. */
  #letGo(): void {
    const left = this.#total - this.#counts.stored - this.#counts.skipped;
    if (left > this.#total / LARGE_PART) return;
    const items = new Map<number, BulkItem | undefined>();
    for (const [at, fate] of this.#fates.entries())
      if (fate !== 'stored' && fate !== 'skipped') items.set(at, this.#items.at(at));
    this.#items = { length: this.#total, at: (i) => items.get(i) };
  }

  async #lane(): Promise<void> {
    while (this.#next < this.#total && !this.#isGivenUp) {
      const at = this.#next++;
      const fate = this.#fates[at];
      if (fate === 'stored' || fate === 'skipped') continue;
      const item = this.#items.at(at);
      if (item === undefined) continue;
      // Yield to the event loop, because skipped keys never wait for a server.
      if (this.#turns.isDue) await this.#turns.give();
      await this.#settle(at, item);
    }
  }

  get #isGivenUp(): boolean {
    // Time out only if a write is known to be waiting for the servers. Elapsed time alone is not enough, because this
    // process may have been suspended.
    const isSilent = this.#waitingFor !== null && performance.now() - this.#answeredAt > this.#timeoutMs;
    return this.#cancel.signal.aborted || isSilent;
  }

  async #settle(at: number, item: BulkItem): Promise<void> {
    const writeId = `${this.id}-${at}`;
    let mayBeStored = this.#fates[at] === 'unknown';
    for (let tries = 0; ; tries += 1) {
      try {
        const isKnown = mayBeStored && (await item.wasStored(writeId));
        const fate = isKnown ? 'stored' : await item.run(writeId);
        if (fate === 'stored' && item.deletes) this.#deleted += 1;
        this.#set(at, fate);
        this.#answeredAt = performance.now();
        this.#waitingFor = null;
        return;
      } catch (error) {
        if (!isTransient(error)) {
          this.#answeredAt = performance.now();
          return this.#fail(at, item.key, error);
        }
        mayBeStored ||= isUndecided(error);
        this.#waitingFor = error instanceof Error ? error.message : String(error);
        this.#changed();
        if (this.#isGivenUp) {
          if (mayBeStored) return this.#set(at, 'unknown');
          return this.#fail(at, item.key, error);
        }
        const wait = RETRY_MS[Math.min(tries, RETRY_MS.length - 1)] ?? 1_000;
        await delay(wait, undefined, { signal: this.#cancel.signal }).catch(() => undefined);
      }
    }
  }

  #fail(at: number, key: string, error: unknown): void {
    const { message, help, code } = toErrorData(error, 'bulk write');
    const reported = code === 'bucket-full' ? `${message} ${help}` : message;
    const reason = isJetlabError(error, 'key-illegal') ? error.details.reason : reported;
    this.#set(at, 'failed');
    if (this.#failures.size < MAX_REPORTED) this.#failures.set(at, { key, reason, code });
  }

  #set(at: number, fate: Fate): void {
    const before = this.#fates[at];
    if (before !== undefined) this.#counts[before] -= 1;
    this.#fates[at] = fate;
    this.#counts[fate] += 1;
    this.#failures.delete(at);
    this.#changed();
  }

  #unknownKeys(): string[] {
    const keys: string[] = [];
    const max = Math.min(this.#counts.unknown, MAX_REPORTED);
    for (let at = 0; keys.length < max && at < this.#total; at += 1)
      if (this.#fates[at] === 'unknown') keys.push(this.#items.at(at)?.key ?? '');
    return keys;
  }
}

/** Returns an item for a key that the plan has refused. It fails with that reason and sends nothing. */
export function refusedItem(key: string, reason: string): BulkItem {
  return {
    key,
    run: () => Promise.reject(kvError('key-illegal', { key, reason })),
    wasStored: () => Promise.resolve(false),
  };
}
