import { createReadStream } from 'node:fs';
import { TextDecoder } from 'node:util';
import { encodingOf } from '#basics/text/file-text.ts';

/** The maximum length of a line in bytes. That is enough for a payload of almost 12 MiB in base64. */
const LONGEST_LINE = 16 * 1024 * 1024;

/** One line of a file: its number (from 1), and either its text or the reason why it cannot be read. */
export type FileLine = { line: number; text: string } | { line: number; problem: string };

/** A batch of lines, without the empty ones. */
export interface FileLines {
  lines: FileLine[];
  /** How many bytes of the file were read. */
  end: number;
}

const strict = new TextDecoder('utf-8', { fatal: true });

/**
 * Yields the lines of a file in order, in batches of a few hundred, so that memory use stays limited. Reads UTF-8, and
 * UTF-16 as PowerShell writes it.
 */
export async function* readLines(path: string, signal: AbortSignal): AsyncGenerator<FileLines> {
  let line = 0;
  let waiting: Buffer[] = [];
  let size = 0;
  const add = (part: Buffer): void => {
    size += part.length;
    if (size <= LONGEST_LINE) waiting.push(part);
    else waiting = [];
  };
  const take = (): FileLine[] => {
    line++;
    const read = size > LONGEST_LINE ? { problem: 'The line is longer than 16 MiB.' } : textOf(waiting);
    waiting = [];
    size = 0;
    return 'text' in read && read.text === '' ? [] : [{ line, ...read }];
  };
  let last = 0;
  for await (const { bytes, end } of inUtf8(path, signal)) {
    const lines: FileLine[] = [];
    let from = 0;
    for (let at = bytes.indexOf(10); at >= 0; at = bytes.indexOf(10, from)) {
      add(bytes.subarray(from, at));
      from = at + 1;
      lines.push(...take());
    }
    add(bytes.subarray(from));
    last = end;
    if (lines.length > 0) yield { lines, end };
  }
  if (size > 0) yield { lines: take(), end: last };
}

function textOf(parts: Buffer[]): { text: string } | { problem: string } {
  try {
    return { text: strict.decode(Buffer.concat(parts)).replace(/\r$/, '') };
  } catch {
    return { problem: 'The line has bytes that are not UTF-8. Save the file as UTF-8.' };
  }
}

async function* inUtf8(path: string, signal: AbortSignal): AsyncGenerator<{ bytes: Buffer; end: number }> {
  let end = 0;
  let utf16: TextDecoder | null = null;
  for await (const chunk of createReadStream(path, { highWaterMark: 256 * 1024, signal }) as AsyncIterable<Buffer>) {
    const encoding = end === 0 ? encodingOf(chunk) : 'utf-8';
    if (encoding !== 'utf-8') utf16 = new TextDecoder(encoding, { fatal: true });
    end += chunk.length;
    yield { bytes: utf16 === null ? chunk : Buffer.from(utf16.decode(chunk, { stream: true })), end };
  }
}
