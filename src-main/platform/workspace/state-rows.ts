import type { Database } from 'better-sqlite3';
import type { z } from 'zod';

/** A table with one JSON text for each key. */
export class StateRows {
  readonly #database: Database;
  readonly #table: string;

  constructor(database: Database, table: 'lab_state' | 'settings' = 'lab_state') {
    this.#database = database;
    this.#table = table;
  }

  /** Returns the text of a key; `null` if the key has no row. */
  get(key: string): string | null {
    const select = this.#database.prepare<[string], { value: string }>(
      `SELECT value FROM ${this.#table} WHERE key = ?`,
    );
    return select.get(key)?.value ?? null;
  }

  /** The rows whose key is longer than `prefix` and begins with it, in the order of their keys. */
  under(prefix: string): { key: string; value: string }[] {
    return this.#database
      .prepare<[{ prefix: string }], { key: string; value: string }>(
        `SELECT key, value FROM ${this.#table} WHERE substr(key, 1, length(:prefix)) = :prefix AND length(key) > length(:prefix) ORDER BY key`,
      )
      .all({ prefix });
  }

  /** Writes all rows in one transaction. `null` deletes a row. */
  put(rows: Readonly<Record<string, string | null>>): void {
    const replace = this.#database.prepare(`INSERT OR REPLACE INTO ${this.#table} (key, value) VALUES (?, ?)`);
    const remove = this.#database.prepare(`DELETE FROM ${this.#table} WHERE key = ?`);
    this.#database.transaction(() => {
      for (const [key, text] of Object.entries(rows)) {
        if (text === null) remove.run(key);
        else replace.run(key, text);
      }
    })();
  }
}

/** Parses a JSON text with a schema; `null` if there is no text, or if it is not valid. */
export function parseJson<T>(schema: z.ZodType<T>, text: string | null): T | null {
  if (text === null) return null;
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return null;
  }
}
