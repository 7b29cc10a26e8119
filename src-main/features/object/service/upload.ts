import { createHash, type Hash } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import { nuid as nuids } from '@nats-io/nats-core';
import { JetlabError } from '#basics/errors/errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { isTransient, TIMEOUT_MS, retryDuringElection, RETRY_MS } from '#platform/nats/retry-during-election.ts';
import { objectError } from '../model/errors.ts';
import type { ObjectEntry } from '../model/object.ts';
import { findMeta } from './find-object.ts';
import { chunkSubject, digestText, streamOf } from './names.ts';
import { countChunks } from './read-chunks.ts';
import { purgeChunks, removeOrphaned, type OrphanedChunks } from './remove-chunks.ts';
import { ACK_MS, translateWrite } from './write-errors.ts';
import { writeEntry } from './write-name.ts';

export interface UploadPlan {
  bucket: string;
  name: string;
  /** The meta subject of the object; see `subjectToWrite`. */
  subject: string;
  /** The revision of the object that the upload replaces, as the user last saw it; 0 for an unused name. */
  replaces: number;
  chunkSize: number;
  description: string;
  headers: Record<string, string[]>;
  metadata: Record<string, string>;
}

export interface UploadFigures {
  bytes: number;
  /** The number of chunks that a quorum has stored. */
  chunks: number;
  inFlight: number;
  /** Whether an ack is missing, so that it is unknown which chunks are stored. */
  waitsForQuorum: boolean;
  resumed: number;
}

interface Sent {
  index: number;
  data: Uint8Array;
  seq: number | null;
  attempt: Promise<void>;
}

/** The chunk size that every client uses by default. */
export const DEFAULT_CHUNK = 128 * 1024;
/**
 * The maximum number of unacked bytes in flight. It limits the memory of an upload, but is large enough that waiting
 * for acks does not slow the upload down.
 */
const WINDOW_BYTES = 4 * 1024 * 1024;
const MAX_IN_FLIGHT = 64;
/** The time limit for deleting the chunks after a cancellation. If there is no leader, Jetlab deletes them later. */
const ABORT_TIMEOUT_MS = 3_000;

/**
 * Uploads one object to a bucket.
 *
 * It publishes the bytes in chunks, of which only a limited number may wait for their ack. Once all chunks are stored,
 * it publishes the object's meta message with compare-and-set. No client sees the object before that.
 *
 * Chunks stay in order: after a missing ack, it asks the leader which chunks are stored, and sends the others again.
 * The caller must end the upload with `finish` or `abort`. `abort` deletes the chunks, and returns how many it could
 * not delete.
 */
export class ObjectUpload {
  readonly nuid = nuids.next();
  readonly #account: AccountSession;
  readonly #plan: UploadPlan;
  readonly #hash: Hash = createHash('sha256');
  readonly #onFigures: (figures: UploadFigures) => void;
  readonly #end = new AbortController();
  #rest: Buffer = Buffer.alloc(0);
  #bytes = 0;
  #cut = 0;
  #acked = 0;
  /** The stream sequence up to which all chunks are acked without a gap. */
  #lastSeq = 0;
  #resumed = 0;
  #attempts = 0;
  #window: Sent[] = [];
  #failure: JetlabError | null = null;
  #isMending = false;

  constructor(account: AccountSession, plan: UploadPlan, onFigures: (figures: UploadFigures) => void = () => {}) {
    this.#account = account;
    this.#plan = plan;
    this.#onFigures = onFigures;
  }

  /** The bucket and nuid of the upload's chunks, and the meta subject of its object. */
  get storedChunks(): Required<OrphanedChunks> {
    const { bucket, subject } = this.#plan;
    return { bucket, nuid: this.nuid, subject };
  }

  /** Adds bytes of the object. Resolves when the upload can take more. */
  async write(bytes: Uint8Array): Promise<void> {
    this.#hash.update(bytes);
    this.#bytes += bytes.byteLength;
    const { chunkSize } = this.#plan;
    let rest = this.#rest.byteLength === 0 ? Buffer.from(bytes) : Buffer.concat([this.#rest, bytes]);
    while (rest.byteLength >= chunkSize) {
      const chunk = rest.subarray(0, chunkSize);
      rest = rest.subarray(chunkSize);
      await this.#send(chunk);
    }
    // Copy the remaining bytes, because a view of them would keep the whole large buffer in memory.
    this.#rest = Buffer.from(rest);
  }

  /**
   * Sends the remaining bytes, waits for every ack and writes the object's meta message. Then deletes the chunks of the
   * object that had this name before.
   *
   * @throws JetlabError `object-changed`, `bucket-sealed`, `resources-exhausted`, `no-leader`, `server-timeout` …
   */
  async finish(): Promise<ObjectEntry> {
    if (this.#rest.byteLength > 0) await this.#send(this.#rest);
    this.#rest = Buffer.alloc(0);
    await this.#settle(0);
    await this.#count();
    return this.#writeName();
  }

  /** Cancels the upload. @returns the number of chunks that could not be deleted, because no leader answered */
  async abort(): Promise<{ left: number }> {
    this.#end.abort();
    await Promise.allSettled(this.#window.map((sent) => sent.attempt));
    const cut = this.#cut;
    this.#window = [];
    if (cut === 0) return { left: 0 };
    return removeOrphaned(this.#account, this.storedChunks, AbortSignal.timeout(ABORT_TIMEOUT_MS)).then(
      () => ({ left: 0 }),
      () => ({ left: cut }),
    );
  }

  async #send(data: Uint8Array): Promise<void> {
    const size = Math.max(1, this.#plan.chunkSize);
    const maxInFlight = Math.max(1, Math.min(MAX_IN_FLIGHT, Math.floor(WINDOW_BYTES / size)));
    await this.#settle(maxInFlight - 1);
    this.#launch({ index: this.#cut, data, seq: null, attempt: Promise.resolve() });
    this.#cut += 1;
  }

  #launch(sent: Sent): void {
    if (!this.#window.includes(sent)) this.#window.push(sent);
    const { bucket } = this.#plan;
    sent.attempt = (async () => {
      const connection = this.#account.pick(`the upload of ${this.#plan.name}`);
      const ack = await jetstream(connection, { timeout: ACK_MS }).publish(chunkSubject(bucket, this.nuid), sent.data, {
        timeout: ACK_MS,
        retries: 0,
        msgID: `${this.nuid}-${sent.index}-${this.#attempts}`,
      });
      sent.seq = ack.seq;
    })().catch((thrown: unknown) => {
      this.#failure ??= this.#translate(thrown);
    });
    void sent.attempt.then(() => this.#trim());
  }

  /** Removes the acked chunks from the start of the window, which is the list of chunks in flight. */
  #trim(): void {
    while (this.#window[0] && this.#window[0].seq !== null) {
      this.#lastSeq = this.#window.shift()?.seq ?? this.#lastSeq;
      this.#acked += 1;
    }
    this.#notify();
  }

  /** Waits until at most `max` chunks are unacked, and sends failed chunks again. */
  async #settle(max: number): Promise<void> {
    while (this.#window.length > max) {
      this.#end.signal.throwIfAborted();
      if (this.#failure) await this.#mend();
      else await (this.#window[0]?.attempt ?? Promise.resolve());
    }
    this.#end.signal.throwIfAborted();
    if (this.#failure && max === 0) await this.#mend();
  }

  /**
   * Recovers from a missing ack: finds out which of the chunks in flight are stored in order, deletes any that are
   * stored out of order, and sends the rest again.
   */
  async #mend(): Promise<void> {
    const until = performance.now() + TIMEOUT_MS;
    this.#isMending = true;
    for (;;) {
      await Promise.allSettled(this.#window.map((sent) => sent.attempt));
      this.#end.signal.throwIfAborted();
      const failure = this.#failure;
      this.#failure = null;
      if (failure && !isTransient(failure)) throw failure;
      this.#trim();
      if (this.#window.length === 0) break;
      try {
        const stored = await this.#storedFrom(this.#acked);
        this.#resumed += 1;
        this.#attempts += 1;
        for (const [i, sent] of this.#window.entries()) sent.seq = stored[i] ?? null;
        this.#trim();
        for (const sent of this.#window) this.#launch(sent);
        break;
      } catch (thrown) {
        const error = this.#translate(thrown);
        if (!isTransient(error) || performance.now() > until) throw error;
        await delay(RETRY_MS);
      }
    }
    this.#isMending = false;
    this.#notify();
  }

  /**
   * Returns the sequences of the chunks that are stored without a gap from the chunk number `index` on. Deletes the
   * stored chunks that follow a missing one.
   */
  async #storedFrom(index: number): Promise<number[]> {
    const { bucket } = this.#plan;
    const stream = streamOf(bucket);
    // If the stream has only the chunks before `index`, none of those in flight was stored, and no search is needed.
    if ((await countChunks(this.#account, bucket, this.nuid)) <= index) return [];
    const found: { seq: number; index: number }[] = [];
    for (let seq = this.#lastSeq + 1; ;) {
      const stored = await nextChunk(this.#account, bucket, this.nuid, seq);
      if (stored === null) break;
      found.push(stored);
      seq = stored.seq + 1;
    }
    const manager = await this.#account.manager(`the upload of ${this.#plan.name}`, ACK_MS);
    const inOrder: number[] = [];
    for (const item of found) {
      if (item.index === index + inOrder.length) inOrder.push(item.seq);
      else await manager.streams.deleteMessage(stream, item.seq, false);
    }
    return inOrder;
  }

  /**
   * Checks that the stream has the right number of chunks, as the last step before the object's meta message is
   * written.
   */
  async #count(): Promise<void> {
    if (this.#cut === 0) return;
    const { bucket, name } = this.#plan;
    const stored = await retryDuringElection(this.#end.signal, () => countChunks(this.#account, bucket, this.nuid));
    if (stored === this.#cut) return;
    const reason = `${stored} chunks are stored, ${this.#cut} were sent`;
    throw objectError('object-damaged', { bucket, name, reason });
  }

  async #writeName(): Promise<ObjectEntry> {
    const { bucket, name, subject, replaces, chunkSize, description, headers, metadata } = this.#plan;
    const before = await retryDuringElection(this.#end.signal, () =>
      findMeta(this.#account, bucket, subject, 'leader'),
    );
    const entry = {
      name,
      description,
      nuid: this.nuid,
      size: this.#bytes,
      chunks: this.#cut,
      digest: digestText(this.#hash.digest()),
      headers,
      metadata,
      link: null,
      maxChunkSize: chunkSize,
    };
    const written = await writeEntry(this.#account, bucket, entry, replaces, this.#end.signal, subject);
    if (before && !before.deleted && before.entry.nuid !== this.nuid && before.entry.chunks > 0) {
      await purgeChunks(this.#account, bucket, before.entry.nuid).catch(() => undefined);
    }
    return written;
  }

  #notify(): void {
    const bytes = Math.min(this.#bytes, this.#acked * this.#plan.chunkSize);
    const inFlight = this.#window.filter((sent) => sent.seq === null).length;
    this.#onFigures({
      bytes,
      chunks: this.#acked,
      inFlight,
      waitsForQuorum: this.#failure !== null || this.#isMending,
      resumed: this.#resumed,
    });
  }

  #translate(thrown: unknown): JetlabError {
    return translateWrite(thrown, this.#plan.bucket, this.#plan.name);
  }
}

/**
 * Reads from the leader the next stored chunk at or after a sequence. The chunk's index is taken from its message id.
 */
async function nextChunk(
  account: AccountSession,
  bucket: string,
  nuid: string,
  seq: number,
): Promise<{ seq: number; index: number } | null> {
  const stream = streamOf(bucket);
  const context = { request: `reading ${stream}`, stream, timeoutMs: ACK_MS };
  const body = { seq, next_by_subj: chunkSubject(bucket, nuid) };
  const answer = await account.api.getMessage(stream, body, context).catch((error: unknown) => {
    const { serverCode } = error instanceof JetlabError ? (error.details as { serverCode?: number }) : {};
    if (serverCode === 10037) return null;
    throw error;
  });
  const message = answer?.['message'] as { seq: number; hdrs?: string } | undefined;
  if (!message) return null;
  const header = Buffer.from(message.hdrs ?? '', 'base64').toString('latin1');
  return { seq: message.seq, index: Number(/Nats-Msg-Id:[^\r\n]*-(\d+)-\d+\r\n/.exec(header)?.[1] ?? Number.NaN) };
}
