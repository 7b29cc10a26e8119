import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { stat, writeFile } from 'node:fs/promises';
import { createInbox, type Msg, type NatsConnection } from '@nats-io/transport-node';
import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import { retry } from '#basics/node/wait/index.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { streamError } from '../../model/errors.ts';
import type { Repeats } from '../../model/restored.ts';
import { readStream } from '../read-stream.ts';
import type { BackupFile } from './backup-folder.ts';
import { keepAcks } from './keep-acks.ts';
import type { NewBackup } from './new-backup-folder.ts';

/** The size of each chunk in which the server sends the snapshot. */
const CHUNK_BYTES = 128 * 1024;
const START_TIMEOUT_MS = 10_000;
/** If the server sends nothing for this time, the snapshot fails. */
const SILENCE_MS = 10_000;
/** How long to wait for a consumer to get a leader. An election takes up to 9 s. */
const ELECTION_WAIT = { timeoutMs: 15_000, everyMs: 250 };

/** How often to download a snapshot that arrives with a hole. */
const MAX_ATTEMPTS = 3;
/** The end of a chunk's reply subject: its size, and its number from 1. The last chunk has no reply subject. */
const CHUNK_NUMBER = /\.\d+\.(\d+)$/;

/** A part of the snapshot did not arrive. The message says how that showed. */
class Hole extends Error {}

export interface TakenSnapshot {
  file: BackupFile;
  bytes: number;
  repeats: Repeats;
}

export interface SnapshotProgress {
  bytes: number;
  /** Size of the stream before compression. */
  total: number;
}

export interface TakeOptions {
  into: NewBackup;
  consumers: boolean;
  /**
   * Whether to ask the consumers of a cluster which messages are acked; `true` by default. It starts the ack wait of
   * their unacked messages again, so turn it off where Jetlab must only read.
   */
  asksConsumers?: boolean;
  /** The subjects that the stream gets when it is restored. Defaults to its current subjects. */
  subjects?: string[] | undefined;
  signal?: AbortSignal;
  onProgress?: (progress: SnapshotProgress) => void;
}

/**
 * Takes the server's own snapshot of a stream, with the files of `nats stream backup`: backup.json (configuration and
 * state) and stream.tar.s2 (the data, with the acks that a cluster leaves out). After an error or a cancellation, deletes the incomplete files.
 *
 * The server answers STREAM.SNAPSHOT with the configuration and state. It then sends the data to an inbox in chunks,
 * and an empty message at the end. Jetlab acks each chunk when it has begun to write it to disk. It then
 * reads the archive, and takes the snapshot again if a chunk or a message is missing.
 *
 * @throws JetlabError `backup-impossible` (memory), `transfer-stopped`, or what a request may throw
 */
export async function takeSnapshot(
  account: AccountSession,
  stream: string,
  options: TakeOptions,
): Promise<TakenSnapshot> {
  const { into } = options;
  try {
    const taken = await retry(() => downloadWhole(account, stream, options), lacksConsumerLeader, ELECTION_WAIT);
    await writeFile(into.parts.description, `${JSON.stringify(taken.file, null, 2)}\n`);
    await into.keep();
    return taken;
  } catch (error) {
    await into.discard();
    throw error;
  }
}

/**
 * Whether the snapshot failed because a consumer has no leader to report its state. Matches the error's text, because
 * the server sends no error code for this.
 */
function lacksConsumerLeader(error: unknown): boolean {
  return isJetlabError(error, 'transfer-stopped') && error.details.reason.includes('failed to get consumer state');
}

async function downloadWhole(account: AccountSession, stream: string, options: TakeOptions): Promise<TakenSnapshot> {
  const { into, asksConsumers = true, signal } = options;
  const what = `The backup of ${stream}`;
  for (let attempt = 1; ; attempt += 1) {
    try {
      const file = await download(account, stream, options);
      const archive = { stream, path: into.parts.data, lastSeq: Number(file.state['last_seq']) };
      const { messages, repeats } = await keepAcks(account, archive, { asksConsumers, signal });
      if (messages !== null && messages < file.state.messages) {
        // Messages may have been deleted during the snapshot. Those that the stream still has must be in it.
        const { state } = await readStream(account, stream);
        const stored = state.messages - (state.last_seq - archive.lastSeq);
        if (messages < stored) throw new Hole(`the server sent ${messages} of ${stored} messages`);
        file.state.messages = messages;
      }
      return { file, bytes: (await stat(archive.path)).size, repeats };
    } catch (error) {
      if (signal?.aborted) throw stopped(what, 'it was cancelled');
      if (!(error instanceof Hole || error instanceof RangeError)) throw error;
      if (attempt === MAX_ATTEMPTS) throw stopped(what, error.message);
    }
  }
}

async function download(
  account: AccountSession,
  stream: string,
  { into, consumers, subjects, signal, onProgress }: TakeOptions,
): Promise<BackupFile> {
  const inbox = createInbox();
  let chunks: Chunks | undefined;
  try {
    chunks = new Chunks(account.pick(`the backup of ${stream}`), inbox);
    const context = { request: `the backup of ${stream}`, stream, timeoutMs: START_TIMEOUT_MS };
    const body = { deliver_subject: inbox, no_consumers: !consumers, chunk_size: CHUNK_BYTES };
    const answer = await account.api.snapshotStream(stream, body, context);
    const file = { config: answer['config'], state: answer['state'] } as BackupFile;
    if (subjects !== undefined) file.config.subjects = subjects;
    const total = file.state.bytes;
    await chunks.writeTo(into.parts.data, {
      total,
      what: `The backup of ${stream}`,
      signal,
      onProgress,
    });
    return file;
  } finally {
    chunks?.close();
  }
}

/**
 * Queues the chunks that the server sends, and writes them to a file. Acks a chunk only when the file's write stream
 * has accepted it, so a slow disk slows the server down.
 */
class Chunks {
  readonly #queue: Msg[] = [];
  readonly #close: () => void;
  #wake: () => void = () => {};

  constructor(connection: NatsConnection, inbox: string) {
    const subscription = connection.subscribe(inbox, {
      callback: (error, message) => {
        if (error === null) this.#queue.push(message);
        this.#wake();
      },
    });
    this.#close = () => subscription.unsubscribe();
  }

  close(): void {
    this.#close();
  }

  async writeTo(
    path: string,
    options: {
      total: number;
      what: string;
      signal: AbortSignal | undefined;
      onProgress: TakeOptions['onProgress'];
    },
  ): Promise<void> {
    const out = createWriteStream(path, { mode: 0o600 });
    const failed = once(out, 'error').then(([error]) => Promise.reject(error as Error));
    failed.catch(() => undefined);
    let bytes = 0;
    try {
      for (let number = 1; ; number += 1) {
        const message = await Promise.race([this.#next(options), failed]);
        if (message.data.length === 0) {
          const status = message.headers?.code ?? 0;
          if (status >= 400) throw stopped(options.what, message.headers?.description ?? `status ${status}`);
          break;
        }
        if (Number(CHUNK_NUMBER.exec(message.reply ?? '')?.[1] ?? number) !== number)
          throw new Hole('a part of the data did not arrive');
        bytes += message.data.length;
        if (!out.write(message.data)) await Promise.race([once(out, 'drain'), failed]);
        message.respond();
        options.onProgress?.({ bytes, total: options.total });
      }
      out.end();
      await Promise.race([once(out, 'finish'), failed]);
    } finally {
      out.destroy();
    }
  }

  async #next({ what, signal }: { what: string; signal: AbortSignal | undefined }): Promise<Msg> {
    const deadline = performance.now() + SILENCE_MS;
    for (;;) {
      if (signal?.aborted) throw stopped(what, 'it was cancelled');
      const message = this.#queue.shift();
      if (message !== undefined) return message;
      const wait = deadline - performance.now();
      if (wait <= 0) throw new Hole('the server stopped sending data');
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, Math.min(wait, 200));
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }
}

function stopped(what: string, reason: string): JetlabError {
  return streamError('transfer-stopped', { what, reason });
}
