import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createInbox, type Msg, type NatsConnection } from '@nats-io/transport-node';
import { retry } from '#broker/wait/index.ts';
import { isJetlabError, type JetlabError } from '#domain/errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { streamError } from '../../model/errors.ts';
import type { BackupFile } from './backup-folder.ts';
import type { NewBackup } from './new-backup-folder.ts';

/** The size of each chunk in which the server sends the snapshot. */
const CHUNK_BYTES = 128 * 1024;
const START_TIMEOUT_MS = 10_000;
/** If the server sends nothing for this time, the snapshot fails. */
const SILENCE_MS = 10_000;
/** How long to wait for a consumer to get a leader. An election takes up to 9 s. */
const ELECTION_WAIT = { timeoutMs: 15_000, everyMs: 250 };

export interface SnapshotProgress {
  bytes: number;
  /** Size of the stream before compression. */
  total: number;
}

export interface TakeOptions {
  into: NewBackup;
  consumers: boolean;
  /** The subjects that the stream gets when it is restored. Defaults to its current subjects. */
  subjects?: string[] | undefined;
  signal?: AbortSignal;
  onProgress?: (progress: SnapshotProgress) => void;
}

/**
 * Takes the server's own snapshot of a stream, with the files of `nats stream backup`: backup.json (configuration and
 * state) and stream.tar.s2 (the unchanged data). After an error or a cancellation, deletes the incomplete files.
 *
 * The server answers STREAM.SNAPSHOT with the configuration and state. It then sends the data to an inbox in chunks,
 * and an empty message at the end. Jetlab acks each chunk when it has begun to write it to disk.
 *
 * @throws JetlabError `backup-impossible` (memory), `transfer-stopped`, or what a request may throw
 */
export async function takeSnapshot(
  account: AccountSession,
  stream: string,
  options: TakeOptions,
): Promise<{ file: BackupFile; bytes: number }> {
  const { into } = options;
  try {
    const taken = await retry(() => download(account, stream, options), lacksConsumerLeader, ELECTION_WAIT);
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

async function download(
  account: AccountSession,
  stream: string,
  { into, consumers, subjects, signal, onProgress }: TakeOptions,
): Promise<{ file: BackupFile; bytes: number }> {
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
    const bytes = await chunks.writeTo(into.parts.data, {
      total,
      what: `The backup of ${stream}`,
      signal,
      onProgress,
    });
    return { file, bytes };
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
  ): Promise<number> {
    const out = createWriteStream(path, { mode: 0o600 });
    const failed = once(out, 'error').then(([error]) => Promise.reject(error as Error));
    failed.catch(() => undefined);
    let bytes = 0;
    try {
      for (;;) {
        const message = await Promise.race([this.#next(options), failed]);
        if (message.data.length === 0) {
          const status = message.headers?.code ?? 0;
          if (status >= 400) throw stopped(options.what, message.headers?.description ?? `status ${status}`);
          break;
        }
        bytes += message.data.length;
        if (!out.write(message.data)) await Promise.race([once(out, 'drain'), failed]);
        message.respond();
        options.onProgress?.({ bytes, total: options.total });
      }
      out.end();
      await Promise.race([once(out, 'finish'), failed]);
      return bytes;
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
      if (wait <= 0) throw stopped(what, 'the server stopped sending data');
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
