import { natsError } from '#basics/errors/nats-errors.ts';
import type { InputOf } from '#features/contracts.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { Journal, JournalEntry } from '#platform/workspace/journal.ts';
import { objectError } from '../model/errors.ts';
import type { ObjectEntry } from '../model/object.ts';
import { replicaNodesOf } from './buckets.ts';
import { subjectToWrite } from './find-object.ts';
import type { RunningTransfer, TransferTracker } from './transfer-tracker.ts';
import type { UnnamedChunks } from './unnamed-chunks.ts';
import { DEFAULT_CHUNK, ObjectUpload } from './upload.ts';

interface Open {
  upload: ObjectUpload;
  running: RunningTransfer;
  journalEntry: JournalEntry;
  /** The promise of writing the previous piece. Each piece waits for it, so that the pieces are written in order. */
  last: Promise<void>;
}

/** An upload is aborted after this time without data, which happens when the Jetlab window that sends it is closed. */
const SILENCE_MS = 60_000;
const POLL_MS = 5_000;
/** The bytes of max_payload to reserve for a chunk's headers, which count towards that limit. */
const HEADROOM = 4_096;

/** Uploads whose data comes in pieces from a window or the command line. */
export class Uploads {
  readonly #account: () => AccountSession;
  readonly #chunks: UnnamedChunks;
  readonly #tracker: TransferTracker;
  readonly #journal: Journal;
  readonly #open = new Map<string, Open>();
  readonly #lastPieceAt = new Map<string, number>();

  constructor(options: {
    account: () => AccountSession;
    chunks: UnnamedChunks;
    tracker: TransferTracker;
    journal: Journal;
  }) {
    this.#journal = options.journal;
    this.#account = options.account;
    this.#chunks = options.chunks;
    this.#tracker = options.tracker;
    setInterval(() => this.#poll(), POLL_MS).unref();
  }

  /**
   * Begins an upload, and returns the id of its transfer.
   *
   * @throws JetlabError `stream-not-found`; `invalid-config` if the server would refuse chunks of the requested size
   */
  async begin(input: InputOf<'object.putBegin'>): Promise<string> {
    const { bucket, name, replaces, description, headers, metadata, size } = input;
    const account = this.#account();
    const { maxChunk } = await replicaNodesOf(account, bucket);
    const limit = await account.messageLimit(account.pick(name), input.chunkSize ?? DEFAULT_CHUNK);
    const max = Math.min(maxChunk, (limit ?? 1_048_576) - HEADROOM);
    if (input.chunkSize !== null && input.chunkSize > max) {
      throw natsError('invalid-config', {
        field: 'chunkSize',
        reason: `the server allows messages of at most ${max} bytes`,
      });
    }
    const chunkSize = input.chunkSize ?? Math.min(DEFAULT_CHUNK, max);
    const subject = await subjectToWrite(account, bucket, name, replaces);
    const running = this.#tracker.begin({
      kind: 'upload',
      bucket,
      name,
      totalBytes: size,
      totalChunks: size === null ? null : Math.ceil(size / chunkSize),
    });
    const upload = new ObjectUpload(
      account,
      { bucket, name, subject, replaces, chunkSize, description, headers, metadata },
      (now) => this.#open.has(running.id) && running.figures(now),
    );
    this.#chunks.begin(upload);
    const journalEntry = this.#journal.begin({
      notice: `Jetlab stopped while it uploaded the object ${name} to ${bucket}. An incomplete upload stores no object and replaces none. Check the bucket, and upload the file again.`,
    });
    this.#open.set(running.id, { upload, running, journalEntry, last: Promise.resolve() });
    this.#lastPieceAt.set(running.id, performance.now());
    running.signal.addEventListener('abort', () => void this.#drop(running.id, running.signal.reason), { once: true });
    return running.id;
  }

  /** Resolves when the upload can take the next piece. Waits while the transfer is paused. */
  piece(id: string, bytes: Uint8Array): Promise<void> {
    const open = this.#get(id);
    open.last = open.last.then(async () => {
      await open.running.mayGoOn();
      await open.upload.write(bytes);
    });
    this.#lastPieceAt.set(id, performance.now());
    return open.last.catch((error: unknown) => this.#fail(id, error));
  }

  async end(id: string): Promise<ObjectEntry> {
    const open = this.#get(id);
    try {
      await open.last;
      const entry = await open.upload.finish();
      this.#open.delete(id);
      this.#lastPieceAt.delete(id);
      open.journalEntry[Symbol.dispose]();
      this.#chunks.end(entry.nuid);
      this.#tracker.done(id, { digest: entry.digest, bytes: entry.size, chunks: entry.chunks });
      return entry;
    } catch (error) {
      return await this.#fail(id, error);
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#open.keys()].map((id) => this.#drop(id, new Error('Jetlab stopped'))));
  }

  /** Ends the upload, deletes its chunks, and throws the reason. */
  async #fail(id: string, thrown: unknown): Promise<never> {
    const { running } = this.#open.get(id) ?? {};
    await this.#drop(id, thrown);
    throw running?.signal.aborted ? running.signal.reason : thrown;
  }

  async #drop(id: string, reason: unknown): Promise<void> {
    const open = this.#open.get(id);
    if (!open) return;
    this.#open.delete(id);
    this.#lastPieceAt.delete(id);
    using _entry = open.journalEntry;
    const remark = await this.#chunks.abort(open.upload);
    if (remark !== null) open.running.remark(remark);
    this.#tracker.failed(id, reason);
  }

  #get(id: string): Open {
    const open = this.#open.get(id);
    if (!open) throw objectError('transfer-unknown', { id });
    return open;
  }

  #poll(): void {
    for (const [id, { running }] of this.#open) {
      const isPaused = this.#tracker.get(id).state === 'paused';
      if (isPaused) this.#lastPieceAt.set(id, performance.now());
      else if (performance.now() - (this.#lastPieceAt.get(id) ?? 0) > SILENCE_MS) running.cancel();
    }
  }
}
