import { mkdirSync, watch, type FSWatcher } from 'node:fs';

const SETTLE_MS = 150;

/**
 * Calls back when a file of the folder is created, deleted or changed, until you call the returned function.
 */
export function watchFolder(dir: string, changed: () => void): () => void {
  mkdirSync(dir, { recursive: true });
  let timer: NodeJS.Timeout | undefined;
  // Debounce the changes, because editors save a file in several steps.
  const later = (): void => {
    clearTimeout(timer);
    timer = setTimeout(changed, SETTLE_MS);
    timer.unref();
  };
  let watcher: FSWatcher | null = null;
  try {
    watcher = watch(dir, { persistent: false }, later);
    watcher.on('error', () => undefined);
  } catch {
    // Ignored: the operating system's limit on file watchers is reached. Changes then go unnoticed until the user opens
    // the list of files again.
  }
  return () => {
    clearTimeout(timer);
    watcher?.close();
  };
}
