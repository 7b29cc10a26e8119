import { constants } from 'node:fs';
import { copyFile, mkdir, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';

interface CopyProgress {
  signal?: AbortSignal;
  /** Called after each file, with its size. */
  onBytes?(bytes: number): void;
}

/**
 * Copies a folder and everything in it. Uses copy on write if the file system supports it (Btrfs, XFS, APFS). Never
 * uses hard links: nats-server writes into existing block files when it erases or appends a message, so both copies
 * would change. If `from` does not exist, `to` is created empty. Nothing may write to `from` during the copy.
 */
export async function copyStore(from: string, to: string, { signal, onBytes }: CopyProgress = {}): Promise<void> {
  await mkdir(to, { recursive: true, mode: 0o700 });
  for (const entry of await entriesOf(from)) {
    signal?.throwIfAborted();
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory())
      await copyStore(source, target, { ...(signal ? { signal } : {}), ...(onBytes ? { onBytes } : {}) });
    else if (entry.isFile()) {
      await copyFile(source, target, constants.COPYFILE_FICLONE | constants.COPYFILE_EXCL);
      onBytes?.((await stat(target)).size);
    }
  }
}

async function entriesOf(folder: string) {
  return readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return [];
    throw error;
  });
}
