import { appendFileSync, renameSync, statSync } from 'node:fs';
import { maskSecrets } from '#broker/cluster/config/index.ts';

export type LogSeverity = 'info' | 'warn' | 'error';

/** The size at which the log file is rotated. One older file is kept, so the log takes at most twice this space. */
const MAX_BYTES = 2_000_000;

/**
 * The log of the host, with one JSON object per line. Masks passwords and tokens, although callers must not log them
 * anyway. Never throws, because a full disk must not end the lab.
 */
export class AppLog {
  readonly #path: string;
  readonly #maxBytes: number;
  #bytes: number;

  constructor(path: string, options: { maxBytes?: number } = {}) {
    this.#path = path;
    this.#maxBytes = options.maxBytes ?? MAX_BYTES;
    this.#bytes = sizeOf(path);
  }

  write(severity: LogSeverity, text: string, facts: Record<string, unknown> = {}): void {
    const line = `${maskSecrets(JSON.stringify({ at: new Date().toISOString(), severity, text, ...facts }))}\n`;
    try {
      if (this.#bytes + line.length > this.#maxBytes) {
        renameSync(this.#path, `${this.#path}.1`);
        this.#bytes = 0;
      }
      appendFileSync(this.#path, line, { mode: 0o600 });
      this.#bytes += line.length;
    } catch {
      // Ignored: the log itself does not work, so the error cannot be logged.
    }
  }
}

function sizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}
