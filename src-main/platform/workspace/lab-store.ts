import type { Database } from 'better-sqlite3';
import type { z } from 'zod';
import { DeferredWrites } from './deferred-writes.ts';
import { parseJson, StateRows } from './state-rows.ts';

/** One value of the store. The feature that owns the value defines its key. */
export interface StoreKey<Schema extends z.ZodType> {
  /** The key of its row in the database, which must never change. */
  name: string;
  schema: Schema;
  /** Such a value is written at once and never queued, because the user must learn if saving fails. */
  isSavedByUser?: boolean;
}

/**
 * A small key-value store in the database, for what the lab remembers across restarts. The lab's topology and logins
 * are kept separately, in `LabSetupStore`.
 */
export class LabStore {
  readonly #rows: StateRows;
  readonly #writes: DeferredWrites;
  /** The JSON texts that are not written to the database yet, by key. */
  readonly #unsaved = new Map<string, string>();

  constructor(database: Database, writes = new DeferredWrites()) {
    this.#rows = new StateRows(database);
    this.#writes = writes;
  }

  /** Returns a stored value; `null` if there is none, or if it is not valid. */
  read<Schema extends z.ZodType>({ name, schema }: StoreKey<Schema>): z.output<Schema> | null {
    return parseJson(schema as z.ZodType<z.output<Schema>>, this.#unsaved.get(name) ?? this.#rows.get(name));
  }

  write<Schema extends z.ZodType>({ name, isSavedByUser }: StoreKey<Schema>, value: z.input<Schema>): void {
    const text = JSON.stringify(value);
    if (isSavedByUser) return this.#rows.put({ [name]: text });
    this.#unsaved.set(name, text);
    this.#writes.run(() => {
      this.#rows.put({ [name]: text });
      this.#unsaved.delete(name);
    }, name);
  }
}

/** The store in which services keep data about their target, the lab or a connection. */
export type TargetStore = Pick<LabStore, 'read' | 'write'>;
