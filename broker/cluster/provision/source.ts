import type { ServerProgram } from '../lab/model/lab.ts';

export type { ServerProgram };

/**
 * A short line about the progress of a long step. `done` and `total` are bytes. `total` is missing while it is unknown.
 */
export interface Progress {
  text: string;
  done?: number;
  total?: number;
}

/** The input for searching one source of the nats-server binary, such as the cache, PATH or a download. */
export interface ProvisionContext {
  /** Jetlab's cache folder. Downloaded binaries are kept in its `nats-server` subfolder. */
  cacheDir: string;
  /**
   * Accept only this exact version (`2.12.4`), or any patch release of this minor version (`2.12`). If left out, Jetlab
   * uses its default nats-server.
   */
  version?: string | undefined;
  /** In a packaged app, the folder that contains the bundled nats-server binary. */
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
 * A place where Jetlab looks for a nats-server binary, such as PATH or the cache. A source throws only for a problem
 * that the user must know about: the binary that the user named does not work, or a verified file has changed. After
 * any other failure it returns `absent`.
 */
export interface ProgramSource {
  name: string;
  find(context: ProvisionContext): Promise<Lookup>;
}
