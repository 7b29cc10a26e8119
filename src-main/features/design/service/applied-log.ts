import { mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '#broker/files/index.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { Applied, AppliedRecord } from '../model/applied.ts';
import { designError } from '../model/errors.ts';

const KEPT = 100;
const FILE = /^(\d{13}-\w+)\.json$/;

/**
 * Stores the history of applies (each time that a design was applied to a cluster): one file for each, with the data
 * that Jetlab needs to undo it.
 */
export class AppliedLog {
  /** The recorded applies, newest first. */
  readonly list: Cell<Applied[]>;
  readonly #dir: string;
  /**
   * The ids of the applies in progress. Their files already describe them as interrupted, so the list leaves them out.
   */
  readonly #running = new Set<string>();
  #readAt: number | null = null;

  constructor(dir: string) {
    this.#dir = dir;
    this.list = new Cell(this.#all(), { onWatched: (isWatched) => isWatched && this.now() });
  }

  /**
   * Returns the list, and rereads it if the folder has changed. The folder can change because the command line writes
   * to it too when the target is not the lab.
   */
  now(): readonly Applied[] {
    if (this.#changedAt !== this.#readAt) {
      this.#readAt = this.#changedAt;
      this.list.set(this.#all());
    }
    return this.list.value;
  }

  /** @throws JetlabError `applied-unknown` */
  read(id: string): AppliedRecord {
    const read = AppliedRecord.safeParse(this.#parse(id));
    if (!read.success) throw designError('applied-unknown', { id });
    return read.data;
  }

  /**
   * Returns the apply that carried out a rename phase: `applied` itself, or the one that it undid or redid, following
   * the chain of undos. `null` if `applied` concerns no rename.
   */
  phaseOf(applied: Applied): Applied | null {
    if (applied.rename !== null) return applied;
    const before = this.now().find(({ id }) => id === applied.takesBack);
    return before === undefined ? null : this.phaseOf(before);
  }

  /**
   * Saves a provisional record, which remains if the process is killed before the apply's next `saveProgress` or `add`.
   */
  saveProgress(record: AppliedRecord): void {
    this.#running.add(record.id);
    this.#write(record);
  }

  add(record: AppliedRecord): void {
    const all = [summaryOf(record), ...this.now()];
    this.#running.delete(record.id);
    // Never prune the records of rename phases: they are the only evidence that the rename has begun.
    const old = new Set(all.filter(({ rename }) => rename === null).slice(KEPT));
    this.#write(record);
    for (const { id } of old) rmSync(join(this.#dir, `${id}.json`), { force: true });
    this.#has(all.filter((item) => !old.has(item)));
  }

  /**
   * Marks an apply as undone. If that apply was itself an undo, the apply that it undid is marked as in effect again.
   *
   * @param at the time of the undo; `null` marks the apply `id` as in effect again
   */
  takenBack(id: string, at: number | null): void {
    const all = this.now();
    const record = { ...this.read(id), takenBackAt: at };
    this.#write(record);
    this.#has(all.map((item) => (item.id === id ? summaryOf(record) : item)));
    const before = all.find((item) => item.id === record.takesBack);
    if (before !== undefined) this.takenBack(before.id, at === null ? Date.now() : null);
  }

  #has(all: Applied[]): void {
    this.#readAt = this.#changedAt;
    this.list.set(all);
  }

  get #changedAt(): number | null {
    return statSync(this.#dir, { throwIfNoEntry: false })?.mtimeMs ?? null;
  }

  #all(): Applied[] {
    return this.#ids().flatMap((id) => {
      const read = AppliedRecord.safeParse(this.#parse(id));
      return read.success && !this.#running.has(id) ? [summaryOf(read.data)] : [];
    });
  }

  #write(record: AppliedRecord): void {
    mkdirSync(this.#dir, { recursive: true, mode: 0o700 });
    replaceFile(join(this.#dir, `${record.id}.json`), JSON.stringify(record));
  }

  #parse(id: string): unknown {
    try {
      return FILE.test(`${id}.json`) ? JSON.parse(readFileSync(join(this.#dir, `${id}.json`), 'utf8')) : null;
    } catch {
      return null;
    }
  }

  #ids(): string[] {
    try {
      const names = readdirSync(this.#dir).flatMap((name) => FILE.exec(name)?.[1] ?? []);
      return names.toSorted().toReversed();
    } catch {
      return [];
    }
  }
}

function summaryOf(record: AppliedRecord): Applied {
  return Applied.parse(record);
}
