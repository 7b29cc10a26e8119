import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { rm } from 'node:fs/promises';
import { CSV_BOM } from '#basics/text/csv.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { readWholeRange } from '../range/read-range.ts';
import type { Range } from '../range/require-whole.ts';
import type { ExportMask } from '../secret-values.ts';
import { CSV_HEAD, writeCsv, writeLine } from './message-line.ts';
import type { Job } from './transfer-job.ts';

/** How many characters to write at once. Writing a whole batch as one string is slower. */
const PIECE = 64 * 1024;

/** Writes the messages of a range to a file. After an error or a cancellation, deletes the incomplete file. */
export async function exportStream(
  account: AccountSession,
  options: Range & { format: 'ndjson' | 'csv'; path: string; mask: ExportMask },
  job: Job,
): Promise<void> {
  const file = createWriteStream(options.path, { highWaterMark: 1024 * 1024 });
  const failed = once(file, 'error').then(([error]) => Promise.reject(error as Error));
  failed.catch(() => undefined);
  let done = 0;
  let bytes = 0;
  let isWhole = false;
  const lineOf = options.format === 'csv' ? writeCsv : writeLine;
  const write = async (text: string): Promise<void> => {
    const piece = Buffer.from(text);
    bytes += piece.length;
    if (!file.write(piece)) await Promise.race([once(file, 'drain'), failed]);
  };
  try {
    if (options.format === 'csv') await write(`${CSV_BOM}${CSV_HEAD}\n`);
    for await (const messages of readWholeRange(account, options, { signal: job.signal })) {
      if (job.signal.aborted) break;
      let text = '';
      for (const message of messages) {
        text += `${lineOf(options.mask.message(message))}\n`;
        if (text.length < PIECE) continue;
        await write(text);
        text = '';
      }
      if (text !== '') await write(text);
      done += messages.length;
      job.set({ done, bytes });
    }
    file.end();
    await Promise.race([once(file, 'finish'), failed]);
    job.set({ done, bytes, masked: options.mask.names });
    isWhole = !job.signal.aborted;
  } finally {
    file.destroy();
    if (!isWhole) await rm(options.path, { force: true });
  }
}
