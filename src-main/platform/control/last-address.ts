import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { isSameToken } from './token.ts';

/**
 * How long after a start the token of the previous run can be exchanged for the new one. An open tab retries every 5 s.
 */
const GOOD_MS = 10 * 60_000;

/**
 * What a workspace remembers of the host's last run: the port that served the pages, and a hash of that run's token
 * (`recognises`). The token itself is not stored.
 */
const LastAddress = z.object({ port: z.number().int().min(1).max(65_535), recognises: z.string() });
export type LastAddress = z.infer<typeof LastAddress>;

/** Reads the port and token hash of the host's previous run; `null` if the file is missing or not valid. */
export function readLastAddress(path: string): LastAddress | null {
  try {
    return LastAddress.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    return null;
  }
}

export function keepAddress(path: string, { port, token }: { port: number; token: string }): void {
  replaceFile(path, JSON.stringify({ port, recognises: markOf(token) } satisfies LastAddress));
}

/**
 * Returns a function that recognises the token of the host's previous run, for a short time after the start. A browser
 * tab that stayed open across the restart can then exchange that token for the new one.
 */
export function knowsTabOf(last: LastAddress | null, now = Date.now): (token: string) => boolean {
  const until = now() + GOOD_MS;
  return (token) => last !== null && now() < until && isSameToken(markOf(token), last.recognises);
}

function markOf(token: string): string {
  return createHash('sha256').update(`tab ${token}`).digest('base64url');
}
