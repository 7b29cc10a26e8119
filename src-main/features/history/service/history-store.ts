import type { Database, Statement } from 'better-sqlite3';
import { DeferredWrites } from '#platform/workspace/deferred-writes.ts';
import { parseJson } from '#platform/workspace/state-rows.ts';
import { SeenChange } from '../model/change.ts';
import { RESOLUTIONS, type Kept } from '../model/resolution.ts';
import type { HeldValues, Span } from '../model/stretches.ts';

/** `MAX_GONE` limits how many deleted assets the history keeps, and `MAX_CHANGES` how many observed changes. */
const MAX_GONE = 5_000;
const MAX_CHANGES = 20_000;
const LONGEST_MS = Math.max(...RESOLUTIONS.map((resolution) => resolution.keptMs));

/**
 * A stream, consumer, bucket or node whose metrics are stored. `about` holds the nats-server version for a node, and
 * the creation time for the others.
 */
export interface KeptAsset {
  thing: string;
  about: string;
  goneAt: number | null;
}

type Row = { at: number; a: number | null; b: number | null; c: number | null; d: number | null };

/**
 * Stores the metrics history in SQLite. The store has no size limit of its own: the caller limits what it writes, and
 * calls `prune`.
 */
export class HistoryStore {
  readonly #database: Database;
  readonly #insert: Statement<[number, number, number, ...(number | null)[]]>;
  readonly #select: Statement<[Span & { id: number; resolution: number }], Row>;
  readonly #writes: DeferredWrites;
  readonly #ids = new Map<string, number>();

  constructor(database: Database, writes = new DeferredWrites()) {
    this.#database = database;
    this.#writes = writes;
    this.#insert = database.prepare('INSERT OR REPLACE INTO history_values VALUES (?, ?, ?, ?, ?, ?, ?)');
    this.#select = database.prepare(
      `SELECT at, a, b, c, d FROM history_values WHERE thing_id = @id AND resolution = @resolution AND at < @to AND at >=
       coalesce((SELECT max(at) FROM history_values WHERE thing_id = @id AND resolution = @resolution AND at <= @from), @from)
       ORDER BY at`,
    );
  }

  /** Writes the batch in one transaction. Skips values whose asset is neither in `things` nor already stored. */
  write(batch: { kept: readonly Kept[]; things: readonly KeptAsset[]; changes: readonly SeenChange[] }): void {
    const put = this.#database.prepare<[string, string, number | null], { id: number }>(
      'INSERT INTO history_things (thing, about, gone_at) VALUES (?, ?, ?) ' +
        'ON CONFLICT (thing) DO UPDATE SET about = excluded.about, gone_at = excluded.gone_at RETURNING id',
    );
    const insertPolled = this.#database.prepare('INSERT OR REPLACE INTO history_looked VALUES (?, ?, ?)');
    const change = this.#database.prepare('INSERT INTO history_changes (at, change) VALUES (?, ?)');
    const writeBatch = this.#database.transaction(() => {
      for (const { thing, about, goneAt } of batch.things) {
        const row = put.get(thing, about, goneAt);
        if (row !== undefined) this.#ids.set(thing, row.id);
      }
      for (const { resolution, looked, values } of batch.kept) {
        insertPolled.run(resolution, Math.round(looked.from), Math.round(looked.to));
        for (const { thing, at, values: figures } of values) {
          const id = this.#ids.get(thing);
          if (id !== undefined) this.#insert.run(id, resolution, Math.round(at), ...figures);
        }
      }
      for (const item of batch.changes) change.run(Math.round(item.at), JSON.stringify(item));
    });
    this.#writes.run(writeBatch);
  }

  assets(): KeptAsset[] {
    const rows = this.#database
      .prepare<[], KeptAsset & { id: number }>(
        'SELECT id, thing, about, gone_at AS goneAt FROM history_things ORDER BY thing',
      )
      .all();
    return rows.map(({ id, ...thing }) => {
      this.#ids.set(thing.thing, id);
      return thing;
    });
  }

  /** Returns an asset's values in the time range, plus the earlier values that still applied when the range began. */
  values(asset: string, resolution: number, { from, to }: Span): HeldValues[] {
    const id = this.#ids.get(asset) ?? -1;
    return this.#select.all({ id, resolution, from, to }).map(({ at, a, b, c, d }) => ({ at, values: [a, b, c, d] }));
  }

  /** The periods in which Jetlab polled, oldest first. Periods that overlap the range are returned whole. */
  polledSpans(resolution: number, { from, to }: Span): Span[] {
    return this.#database
      .prepare<[number, number, number], Span>(
        'SELECT from_at AS "from", to_at AS "to" FROM history_looked WHERE resolution = ? AND from_at < ? AND to_at > ? ORDER BY from_at',
      )
      .all(resolution, to, from);
  }

  changes({ from, to }: Span): SeenChange[] {
    return this.#database
      .prepare<[number, number], { change: string }>(
        'SELECT change FROM history_changes WHERE at BETWEEN ? AND ? ORDER BY at, id',
      )
      .all(from, to)
      .flatMap(({ change }) => parseJson(SeenChange, change) ?? []);
  }

  /**
   * Deletes values that are too old. Keeps an asset's newest value from before the cutoff, because that value was still
   * current after the cutoff.
   */
  prune(now: number): void {
    const values = this.#database.prepare<[{ id: number; resolution: number; before: number }]>(
      `DELETE FROM history_values WHERE thing_id = @id AND resolution = @resolution AND at <
       (SELECT max(at) FROM history_values WHERE thing_id = @id AND resolution = @resolution AND at <= @before)`,
    );
    this.#database.transaction(() => {
      for (const [resolution, { keptMs }] of RESOLUTIONS.entries()) {
        for (const id of this.#ids.values()) values.run({ id, resolution, before: now - keptMs });
        this.#database
          .prepare('DELETE FROM history_looked WHERE resolution = ? AND to_at < ?')
          .run(resolution, now - keptMs);
      }
      this.#forgetGone(now - LONGEST_MS);
      this.#database
        .prepare(
          'DELETE FROM history_changes WHERE at < ? OR id <= (SELECT id FROM history_changes ORDER BY id DESC LIMIT 1 OFFSET ?)',
        )
        .run(now - LONGEST_MS, MAX_CHANGES);
    })();
  }

  #forgetGone(before: number): void {
    const gone = this.#database
      .prepare<[number, number], { id: number; thing: string }>(
        `SELECT id, thing FROM history_things WHERE gone_at < ? OR id IN
         (SELECT id FROM history_things WHERE gone_at IS NOT NULL ORDER BY gone_at DESC LIMIT -1 OFFSET ?)`,
      )
      .all(before, MAX_GONE);
    for (const { id, thing } of gone) {
      this.#database.prepare('DELETE FROM history_values WHERE thing_id = ?').run(id);
      this.#database.prepare('DELETE FROM history_things WHERE id = ?').run(id);
      this.#ids.delete(thing);
    }
  }
}
