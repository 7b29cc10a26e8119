import type { ServerProgram } from '#domain/lab/lab.ts';

export type { ServerProgram };

/**
 * A short line about the progress of a long step. `done` and `total` are bytes. `total` is missing while it is unknown.
 */
export interface Progress {
  text: string;
  done?: number;
  total?: number;
}

/** What each source of a nats-server (cache, PATH, download and so on) gets for its search. */
export interface ProvisionContext {
  /** Jetlab's cache folder. Programs live in its `nats-server` folder. */
  cacheDir: string;
  /** Accept only this release (`2.12.4`) or line (`2.12`). If left out, Jetlab uses its default program. */
  version?: string | undefined;
  /** The folder of the program in a packaged app. */
  bundledDir?: string | undefined;
  env: Record<string, string | undefined>;
  onProgress(progress: Progress): void;
}

/**
 * The result of searching one source. `absent` says briefly what was tried and why it failed; `null` if there was
 * nothing to try.
 */
export type Lookup = { found: ServerProgram } | { absent: string | null };

/**
 * A place where Jetlab looks for a nats-server, such as PATH or the cache. A source throws only for a problem that the
 * user must know about: the program that the user named does not work, or a verified file has changed. After any other
 * failure it reports `absent`.
 */
export interface ProgramSource {
  name: string;
  find(context: ProvisionContext): Promise<Lookup>;
}
