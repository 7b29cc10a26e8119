import { mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '#basics/node/files/index.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { Applied, AppliedRecord } from '../../model/applied.ts';
import { rolloutError } from '../../model/errors.ts';

const KEPT = 100;
const FILE = /^(\d{13}-\w+)\.json$/;

/**
 * Stores the history of applies. An apply is one application of a design to a cluster. Each apply has its own file,
 * with the data that Jetlab needs to undo it.
 */
export class AppliedLog {
  /** The recorded applies, newest first. */
  readonly list: Cell<Applied[]>;
  readonly #dir: string;
  /**
   * The ids of the applies in progress, which `list` leaves out. Until an apply ends, its file marks it as interrupted,
   * in case the process is killed.
   */
  readonly #running = new Set<string>();
  #readAt: number | null = null;

  constructor(dir: string) {
    this.#dir = dir;
    this.list = new Cell(this.#all(), { onWatched: (isWatched) => isWatched && this.now() });
  }

  /**
   * Returns the recorded applies, and rereads them if the folder has changed. Another process can change the folder:
   * the command line writes to it directly when the target is not the lab.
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
    if (!read.success) throw rolloutError('applied-unknown', { id });
    return read.data;
  }

  /**
   * Finds the apply that carried out a phase of a subject rename. Starts at `applied`, and goes from each undo to the
   * apply that it undid. Returns `null` if none of these applies is a rename phase.
   */
  phaseOf(applied: Applied): Applied | null {
    if (applied.rename !== null) return applied;
    const before = this.now().find(({ id }) => id === applied.takesBack);
    return before === undefined ? null : this.phaseOf(before);
  }

  /**
   * Saves a provisional record of a running apply. The next `saveProgress` or `add` overwrites it, so it remains only
   * if the process is killed first.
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
   * Marks the apply `id` as undone. If `id` was itself the undo of an earlier apply, marks the earlier apply as in
   * effect again.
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
