import { mkdirSync, watch, type FSWatcher } from 'node:fs';

const SETTLE_MS = 150;

/**
 * Calls back when a file of the folder is created, deleted or changed, until you call the returned function.
 */
export function watchFolder(dir: string, changed: () => void): () => void {
  let timer: NodeJS.Timeout | undefined;
  const notify = (): void => {
    try {
      changed();
    } catch (error) {
      // Other programs can leave the files in any state. An uncaught error would end the host, and its lab with it.
      process.emitWarning(`Jetlab could not read a change in ${dir}: ${String(error)}`);
    }
  };
  // Debounce the changes, because editors save a file in several steps.
  const later = (): void => {
    clearTimeout(timer);
    timer = setTimeout(notify, SETTLE_MS);
    timer.unref();
  };
  let watcher: FSWatcher | null = null;
  try {
    mkdirSync(dir, { recursive: true });
    watcher = watch(dir, { persistent: false }, later);
    watcher.on('error', () => undefined);
  } catch {
    // Ignored: the path is a file, or the operating system's limit on file watchers is reached. Changes then go
    // unnoticed until the user opens the list of files again.
  }
  return () => {
    clearTimeout(timer);
    watcher?.close();
  };
}
