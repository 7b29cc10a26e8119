import { readFileSync } from 'node:fs';

/**
 * The content of the run file, through which the command line and other windows find the host of a workspace. The file
 * holds the control server's token, so only the file's owner may read it. Mode 0600 ensures that, or on Windows the
 * access list of the profile folder.
 */
export interface RunFile {
  pid: number;
  /** Port of the control server on 127.0.0.1. */
  port: number;
  token: string;
  /**
   * A challenge (`nonce`) and the answer that the real host gives to it (`proof`), which can be computed only with the
   * token. A client sends the nonce, and compares the host's answer with `proof`.
   */
  proof: { nonce: string; proof: string };
  startedAt: number;
  host: 'desktop' | 'web' | 'cli';
  /** Whether the control server also serves the pages of the app. */
  servesPages: boolean;
}

/** The URL path of the control server's WebSocket. */
export const SOCKET_PATH = '/control';

/** Reads the run file; `null` if there is none, or if it is not valid. */
export function readRunFile(path: string): RunFile | null {
  try {
    const run = JSON.parse(readFileSync(path, 'utf8')) as Partial<RunFile> | null;
    return Number.isInteger(run?.pid) && Number.isInteger(run?.port) && run?.token && run.proof
      ? (run as RunFile)
      : null;
  } catch {
    return null;
  }
}

/** The address for a browser. The token is in the fragment, which browsers never send to a server. */
export function pageUrl(run: Pick<RunFile, 'port' | 'token'>): string {
  return `http://127.0.0.1:${run.port}/#token=${run.token}`;
}
