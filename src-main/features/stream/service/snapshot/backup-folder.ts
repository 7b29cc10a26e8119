import { open, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatBytes, formatLimitBytes } from '#basics/text/bytes.ts';
import { streamError } from '../../model/errors.ts';

/** The names of the two files that `nats stream backup` writes. */
export const BACKUP_FILE = 'backup.json';
export const DATA_FILE = 'stream.tar.s2';
/** The size limit for backup.json, larger than any stream configuration. */
const MAX_JSON_BYTES = 4 * 1024 * 1024;
/** The first chunk of an S2 or a Snappy stream: type, length and magic word. */
const STREAM_IDENTIFIERS = new Set(['S2sTwO', 'sNaPpY'].map((magic) => `\u00FF\u0006\0\0${magic}`));
const IDENTIFIER_BYTES = 10;

/** backup.json: the server's answer at the start of the snapshot. A restore sends it back to the server. */
export const BackupFile = z.looseObject({
  config: StreamConfig,
  state: z.looseObject({
    messages: z.number(),
    bytes: z.number(),
    consumer_count: z.number().catch(0),
  }),
});
export type BackupFile = z.infer<typeof BackupFile>;

/**
 * Reads backup.json from a folder, with the size and time of the archive. Does not check the archive's content, because
 * the server does that.
 *
 * @throws JetlabError `backup-unreadable`
 */
export async function readBackup(folder: string): Promise<{ file: BackupFile; bytes: number; takenAt: number }> {
  const fail = (reason: string, cause?: unknown) => streamError('backup-unreadable', { folder, reason }, { cause });
  const path = join(folder, BACKUP_FILE);
  const size = await stat(path).catch(() => null);
  const data = await stat(join(folder, DATA_FILE)).catch(() => null);
  if (size === null) throw fail(`the file ${BACKUP_FILE} is missing`);
  if (data === null) throw fail(`the file ${DATA_FILE} is missing`);
  if (!size.isFile()) throw fail(`${BACKUP_FILE} is not a file`);
  if (size.size > MAX_JSON_BYTES)
    throw fail(
      `${BACKUP_FILE} is too large: it has ${formatBytes(size.size)}, and the limit is ${formatLimitBytes(MAX_JSON_BYTES)}`,
    );
  const text = await readFile(path, 'utf8');
  try {
    return { file: BackupFile.parse(JSON.parse(text)), bytes: data.size, takenAt: data.mtimeMs };
  } catch (cause) {
    throw fail(`${BACKUP_FILE} does not describe a stream`, cause);
  }
}

/**
 * Checks that the archive begins as an S2 or Snappy stream. The server would notice only after the whole upload.
 *
 * @throws JetlabError `backup-unreadable`
 */
export async function requireArchive(folder: string): Promise<void> {
  const fail = (reason: string, cause?: unknown) => streamError('backup-unreadable', { folder, reason }, { cause });
  let start = '';
  try {
    for await (const piece of readPieces(folder, IDENTIFIER_BYTES)) {
      start = Buffer.from(piece).toString('latin1');
      break;
    }
  } catch (cause) {
    throw fail(`${DATA_FILE} cannot be read`, cause);
  }
  if (!STREAM_IDENTIFIERS.has(start)) throw fail(`${DATA_FILE} is not an S2 or Snappy archive`);
}

/** Reads the backup's archive in pieces of at most `size` bytes. */
export async function* readPieces(folder: string, size: number): AsyncGenerator<Uint8Array> {
  const file = await open(join(folder, DATA_FILE));
  try {
    for (;;) {
      const piece = new Uint8Array(size);
      const { bytesRead } = await file.read(piece, 0, size);
      if (bytesRead === 0) return;
      yield piece.subarray(0, bytesRead);
    }
  } finally {
    await file.close();
  }
}
