import { createWriteStream } from 'node:fs';
import { rm, stat } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { sha256Of } from './program/file-digest.ts';

export interface Download {
  url: string;
  /**
   * The path of the downloaded file, which grows as data arrives. A new attempt continues where the last one stopped.
   */
  file: string;
  /** The expected SHA-256 in lower-case hex. Jetlab accepts the file only if it matches. */
  sha256: string;
  onBytes(done: number, total: number | undefined): void;
  /** An attempt is aborted if it receives no data for this long. */
  stallMs?: number;
  attempts?: number;
}

/**
 * Downloads a file with a known SHA-256. After a failed attempt, resumes the download if the server supports range
 * requests. If the complete file has the wrong SHA-256, deletes it and downloads it once more from the start.
 *
 * @throws the error of the last attempt
 */
export async function download({ attempts = 4, stallMs = 20_000, ...wanted }: Download): Promise<void> {
  let last: unknown;
  let wrongFiles = 0;
  for (let attempt = 1; attempt <= attempts; attempt++) {
    try {
      await fetchRest(wanted, stallMs);
    } catch (error) {
      last = error;
      if (error instanceof HttpStatusError && error.isFinal) break;
      continue;
    }
    const actual = await sha256Of(wanted.file);
    if (actual === wanted.sha256) return;
    last = new Error(
      `the file has SHA-256 ${actual.slice(0, 12)}…, but the published one is ${wanted.sha256.slice(0, 12)}…`,
    );
    await rm(wanted.file, { force: true });
    if (++wrongFiles === 2) break;
  }
  throw last;
}

/** Downloads a small text file, such as a list of SHA-256 sums, and returns its content. */
export async function downloadText(url: string, timeoutMs = 20_000): Promise<string> {
  return text(await get(url, AbortSignal.timeout(timeoutMs)));
}

/** Not `fetch`, which crashes Node 24 if a server closes its connection at the end of a body, as HTTP/1.0 does. */
async function get(url: string, signal: AbortSignal, headers: Record<string, string> = {}): Promise<IncomingMessage> {
  const { http, https } = (await import('follow-redirects')).default;
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    (url.startsWith('https:') ? https : http).get(url, { signal, headers }, resolve).on('error', reject);
  });
  const { statusCode = 0 } = response;
  if (statusCode < 300) return response;
  response.destroy();
  throw new HttpStatusError(statusCode);
}

export class HttpStatusError extends Error {
  override name = 'HttpStatusError';
  readonly status: number;

  constructor(status: number) {
    super(`the server answered ${status}`);
    this.status = status;
  }

  /** Whether a retry would get the same status. */
  get isFinal(): boolean {
    return this.status >= 400 && this.status < 500 && this.status !== 408 && this.status !== 429;
  }
}

async function fetchRest(wanted: Omit<Download, 'attempts' | 'stallMs'>, stallMs: number): Promise<void> {
  const have = await sizeOf(wanted.file);
  const stall = new StallGuard(stallMs);
  try {
    const response = await get(wanted.url, stall.signal, have > 0 ? { range: `bytes=${have}-` } : {});
    const continues = response.statusCode === 206;
    let done = continues ? have : 0;
    const length = Number(response.headers['content-length']);
    const total = Number.isFinite(length) ? done + length : undefined;
    const counted = async function* (source: AsyncIterable<Uint8Array>) {
      for await (const chunk of source) {
        stall.beat();
        done += chunk.length;
        wanted.onBytes(done, total);
        yield chunk;
      }
    };
    await pipeline(response, counted, createWriteStream(wanted.file, { flags: continues ? 'a' : 'w' }));
    if (total !== undefined && done < total) throw new Error(`the connection ended after ${done} of ${total} bytes`);
  } catch (error) {
    // The server has no bytes beyond those already downloaded. The SHA-256 shows whether the file is complete.
    if (error instanceof HttpStatusError && error.status === 416 && have > 0) return;
    throw stall.signal.aborted ? new Error(`no data came for ${stallMs / 1000} s`, { cause: error }) : error;
  } finally {
    stall.end();
  }
}

/** Aborts `signal` if `beat` is not called for `stallMs`. */
class StallGuard {
  readonly #controller = new AbortController();
  readonly #timer: NodeJS.Timeout;

  constructor(stallMs: number) {
    this.#timer = setTimeout(() => this.#controller.abort(), stallMs);
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  beat(): void {
    this.#timer.refresh();
  }

  end(): void {
    clearTimeout(this.#timer);
  }
}

async function sizeOf(file: string): Promise<number> {
  return (await stat(file).catch(() => null))?.size ?? 0;
}
