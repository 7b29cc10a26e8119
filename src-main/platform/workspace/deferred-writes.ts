import Database from 'better-sqlite3';

/** The most writes that may be queued, to limit memory use. Writes beyond this number are dropped. */
const MAX_WAITING = 10_000;

/** The SQLite error codes that mean that the file cannot be written now. All other SQLite errors are bugs. */
const STORAGE_FAILURE = /^SQLITE_(?:FULL|IOERR|CORRUPT|NOTADB|READONLY|CANTOPEN)/;

/**
 * Runs the database writes that no user waits for: events, history, cached state. While the disk is full or the file is
 * damaged, they are queued in order, so that the lab keeps running.
 */
export class DeferredWrites {
  readonly #waiting = new Map<string | symbol, () => void>();
  #failure: Error | null = null;

  /** The storage error that keeps writes in the queue; `null` if all writes are saved. */
  get failure(): Error | null {
    return this.#failure;
  }

  /**
   * Runs the write now, or at a later `flush`.
   *
   * @param key a waiting write with the same key is replaced
   */
  run(write: () => void, key: string | symbol = Symbol()): void {
    if (this.#waiting.size < MAX_WAITING || this.#waiting.has(key)) this.#waiting.set(key, write);
    if (this.#failure === null) this.flush();
  }

  /** Runs the waiting writes until one fails. */
  flush(): void {
    for (const [key, write] of this.#waiting) {
      try {
        write();
      } catch (error) {
        if (error instanceof Database.SqliteError && STORAGE_FAILURE.test(error.code)) {
          this.#failure = error;
          return;
        }
        this.#waiting.delete(key);
        throw error;
      }
      this.#waiting.delete(key);
    }
    this.#failure = null;
  }
}
