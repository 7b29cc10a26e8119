import { renameSync, rmSync, writeFileSync } from 'node:fs';

/**
 * How long a failed rename is retried. On Windows, a virus scanner opens a new file or folder for a moment, and a
 * rename fails meanwhile. On other systems the same errors are permanent.
 */
const TIMEOUT_MS = process.platform === 'win32' ? 2_000 : 0;
const RETRY_MS = 20;

/** Renames a file or a folder. */
export async function move(from: string, to: string): Promise<void> {
  // Imported lazily: every CLI command loads this file, and loading these modules takes longer than a short command
  // runs.
  const { rename } = await import('node:fs/promises');
  const { setTimeout: delay } = await import('node:timers/promises');
  const until = performance.now() + TIMEOUT_MS;
  for (;;) {
    try {
      return await rename(from, to);
    } catch (error) {
      if (!isLocked(error) || performance.now() >= until) throw error;
      await delay(RETRY_MS);
    }
  }
}

/** A synchronous `move`, for callers that cannot wait for a promise. */
export function moveNow(from: string, to: string, timeoutMs = TIMEOUT_MS): void {
  const until = performance.now() + timeoutMs;
  for (;;) {
    try {
      return renameSync(from, to);
    } catch (error) {
      if (!isLocked(error) || performance.now() >= until) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
    }
  }
}

/**
 * Replaces a file atomically, so that readers see either the old or the new content. Only the file's owner may read it.
 *
 * @param options.flush waits for the disk, so that a power failure leaves no empty file
 */
export function replaceFile(path: string, content: string | Uint8Array, { flush = false } = {}): void {
  const draft = `${path}.${process.pid}.new`;
  try {
    writeFileSync(draft, content, { mode: 0o600, flush });
    moveNow(draft, path);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
}

function isLocked(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === 'EPERM' || code === 'EACCES' || code === 'EBUSY';
}
