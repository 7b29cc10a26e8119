import { mkdirSync, statSync, watch, type FSWatcher, type Stats } from 'node:fs';

const SETTLE_MS = 150;
const POLL_MS = { file: 100, folder: 1_000 };

/**
 * Calls back when a file of the folder is created, deleted or changed, until you call the returned function.
 * chokidar does not fit: it misses a change right after the call, and loses a folder whose parent is replaced.
 */
export function watchFolder(dir: string, changed: () => void): () => void {
  const { later, cancel } = debounced(dir, changed);
  let watcher = watcherOf(dir, later, { creates: true });
  // A watcher stays with its folder, and reports nothing if a parent is moved and another folder takes the path.
  const stopPolling = poll(dir, POLL_MS.folder, ['ino'], () => {
    watcher?.close();
    watcher = watcherOf(dir, later, { creates: false });
    later();
  });
  return () => {
    stopPolling();
    cancel();
    watcher?.close();
  };
}

/**
 * Calls back when the file at a path changes, comes or goes, until you call the returned function. It polls, so that it
 * follows links, and works on network drives.
 */
export function watchFile(path: string, changed: () => void): () => void {
  const { later, cancel } = debounced(path, changed);
  const stopPolling = poll(path, POLL_MS.file, ['ino', 'size', 'ctimeMs', 'mtimeMs'], later);
  return () => {
    stopPolling();
    cancel();
  };
}

function watcherOf(dir: string, changed: () => void, { creates }: { creates: boolean }): FSWatcher | null {
  try {
    if (creates) mkdirSync(dir, { recursive: true });
    return watch(dir, { persistent: false }, changed).on('error', () => undefined);
  } catch {
    // Ignored: the path is no folder, or the operating system's limit on file watchers is reached. Changes then go
    // unnoticed until the user opens the list of files again.
    return null;
  }
}

/** Unlike `fs.watchFile`, this reads the first state at once, so it sees a change right after the call too. */
function poll(path: string, everyMs: number, fields: readonly (keyof Stats)[], changed: () => void): () => void {
  const read = (): string => {
    try {
      const stats = statSync(path);
      return JSON.stringify(fields.map((field) => stats[field]));
    } catch {
      return 'unreadable';
    }
  };
  let state = read();
  const timer = setInterval(() => {
    const before = state;
    state = read();
    if (state !== before) changed();
  }, everyMs).unref();
  return () => clearInterval(timer);
}

/** Debounces the changes, because editors save a file in several steps. */
function debounced(path: string, changed: () => void) {
  let timer: NodeJS.Timeout | undefined;
  const notify = (): void => {
    try {
      changed();
    } catch (error) {
      // Other programs can leave the files in any state. An uncaught error would end the host, and its lab with it.
      process.emitWarning(`Jetlab could not read a change in ${path}: ${String(error)}`);
    }
  };
  const cancel = (): void => clearTimeout(timer);
  const later = (): void => {
    cancel();
    timer = setTimeout(notify, SETTLE_MS).unref();
  };
  return { later, cancel };
}
