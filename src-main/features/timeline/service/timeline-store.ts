import type { Database, Statement } from 'better-sqlite3';
import { TimelineEvent } from '#features/event/model/event.ts';
import { DeferredWrites } from '#platform/workspace/deferred-writes.ts';
import { parseJson } from '#platform/workspace/state-rows.ts';

interface Row {
  id: number;
  lane: string;
  kind: string;
  at: number;
  ended_at: number | null;
  open: number;
  title: string;
  text: string;
  severity: string;
  actor: string | null;
  node: string | null;
  raft_group: string | null;
  cause_id: number | null;
  facts: string;
}

export type NewEvent = Omit<TimelineEvent, 'id'>;

const COLUMNS = 'lane, kind, at, ended_at, open, title, text, severity, actor, node, raft_group, cause_id, facts';
/**
 * The SQL condition for an event that overlaps a range: it begins before the range ends, and does not end before the
 * range begins.
 */
const TOUCHES = '(at BETWEEN @from AND @to OR (at < @from AND (open = 1 OR ended_at >= @from)))';

/** The timeline in SQLite. Keeps at most `keep` events and deletes the oldest first. */
export class TimelineStore {
  readonly #database: Database;
  readonly #keep: number;
  readonly #writes: DeferredWrites;
  readonly #put: Statement<[Row]>;
  /**
   * The last event id. Ids are assigned here and not by SQLite, because an event needs its id even while the disk is
   * full.
   */
  #lastId: number;
  #sincePrune = 0;

  constructor(database: Database, options: { keep?: number; writes?: DeferredWrites } = {}) {
    this.#database = database;
    this.#keep = options.keep ?? 200_000;
    this.#writes = options.writes ?? new DeferredWrites();
    this.#put = database.prepare(
      `INSERT OR REPLACE INTO timeline (id, ${COLUMNS}) VALUES (@id, @lane, @kind, @at, @ended_at, @open, @title, @text, @severity, @actor, @node, @raft_group, @cause_id, @facts)`,
    );
    this.#lastId = database.prepare<[], number | null>('SELECT max(id) FROM timeline').pluck().get() ?? 0;
  }

  append(event: NewEvent): TimelineEvent {
    const added = { id: ++this.#lastId, ...event };
    this.update(added);
    if (++this.#sincePrune >= Math.min(1_000, this.#keep)) this.prune();
    return added;
  }

  update(event: TimelineEvent): void {
    const row = { id: event.id, ...toRow(event) };
    this.#writes.run(() => this.#put.run(row), `event ${event.id}`);
  }

  get(id: number): TimelineEvent | null {
    const row = this.#database.prepare<[number], Row>('SELECT * FROM timeline WHERE id = ?').get(id);
    return row === undefined ? null : (toEvents(row)[0] ?? null);
  }

  /** Returns the events that the event `id` caused, oldest first. */
  effectsOf(id: number): TimelineEvent[] {
    return this.#database
      .prepare<[number], Row>('SELECT * FROM timeline WHERE cause_id = ? ORDER BY at, id LIMIT 1000')
      .all(id)
      .flatMap(toEvents);
  }

  /** The newest `limit` events, oldest first. */
  newest(limit: number): TimelineEvent[] {
    return this.#database
      .prepare<[number], Row>('SELECT * FROM (SELECT * FROM timeline ORDER BY id DESC LIMIT ?) ORDER BY id')
      .all(limit)
      .flatMap(toEvents);
  }

  /**
   * Returns the events in a time range, oldest first. If there are more than `limit`, only the newest are returned.
   * `total` is the number of all events in the range.
   */
  range(range: { from: number; to: number; limit: number }): { events: TimelineEvent[]; total: number } {
    const bounds = { from: range.from, to: range.to };
    const counted = this.#database
      .prepare<[typeof bounds], { total: number }>(`SELECT count(*) AS total FROM timeline WHERE ${TOUCHES}`)
      .get(bounds);
    const events = this.#database
      .prepare<[typeof range], Row>(
        `SELECT * FROM (SELECT * FROM timeline WHERE ${TOUCHES} ORDER BY at DESC, id DESC LIMIT @limit) ORDER BY at, id`,
      )
      .all(range)
      .flatMap(toEvents);
    return { events, total: counted?.total ?? 0 };
  }

  /**
   * Yields the same events as `range`, but reads each only when it is requested. The caller can pause in between, and
   * others can write meanwhile.
   */
  *eachIn(range: { from: number; to: number; limit: number }): Generator<TimelineEvent> {
    const ids = this.#database
      .prepare<[typeof range], number>(
        `SELECT id FROM timeline WHERE ${TOUCHES} ORDER BY at DESC, id DESC LIMIT @limit`,
      )
      .pluck()
      .all(range);
    const byId = this.#database.prepare<[number], Row>('SELECT * FROM timeline WHERE id = ?');
    for (const id of ids.toReversed()) yield* byId.all(id).flatMap(toEvents);
  }

  open(): TimelineEvent[] {
    return this.#database.prepare<[], Row>('SELECT * FROM timeline WHERE open = 1 ORDER BY id').all().flatMap(toEvents);
  }

  /** Returns the time of the latest event. After a crash, that is the best estimate of when the host stopped. */
  lastKnownTime(): number | null {
    const row = this.#database
      .prepare<[], { last: number | null }>('SELECT max(max(at, coalesce(ended_at, at))) AS last FROM timeline')
      .get();
    return row?.last ?? null;
  }

  prune(): void {
    this.#sincePrune = 0;
    const oldest = this.#database.prepare(
      'DELETE FROM timeline WHERE id <= (SELECT id FROM timeline ORDER BY id DESC LIMIT 1 OFFSET ?)',
    );
    this.#writes.run(() => oldest.run(this.#keep), 'prune timeline');
  }
}

function toRow(event: NewEvent): Omit<Row, 'id'> {
  return {
    lane: event.lane,
    kind: event.kind,
    at: event.at,
    ended_at: event.endedAt,
    open: event.open ? 1 : 0,
    title: event.title,
    text: event.text,
    severity: event.severity,
    actor: event.actor,
    node: event.node,
    raft_group: event.group,
    cause_id: event.causeId,
    facts: JSON.stringify(event.facts),
  };
}

/**
 * Parses a row, and returns its event in an array for use with `flatMap`. The array is empty if the row's text is
 * damaged, which SQLite's integrity check does not notice.
 */
function toEvents(row: Row): TimelineEvent[] {
  const event = TimelineEvent.safeParse({
    id: row.id,
    lane: row.lane,
    kind: row.kind,
    at: row.at,
    endedAt: row.ended_at,
    open: row.open === 1,
    title: row.title,
    text: row.text,
    severity: row.severity,
    actor: row.actor,
    node: row.node,
    group: row.raft_group,
    causeId: row.cause_id,
    facts: parseJson(TimelineEvent.shape.facts, row.facts),
  });
  return event.success ? [event.data] : [];
}
