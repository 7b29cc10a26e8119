import { randomUUID } from 'node:crypto';
import { mkdir, readdir, readFile, rm, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { move } from '#basics/node/files/index.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { RESERVED_BYTES } from '#platform/workspace/disk-space.ts';
import { streamError } from '../../model/errors.ts';
import { Snapshot } from '../../model/snapshot.ts';
import type { StreamDetail, Undo } from '../../model/stream.ts';
import { newBackupFolder } from './new-backup-folder.ts';
import { takeSnapshot } from './take-snapshot.ts';

const DAY_MS = 86_400_000;
/** How long to keep a snapshot. If space is short, Jetlab deletes it earlier. */
const KEPT_DAYS = 7;
/** Size limit for all snapshots of a workspace. */
const BUDGET_BYTES = 2 * 1024 ** 3;
/**
 * The size limit for one snapshot. A larger one would make the user wait too long, and would use more than half of the
 * space for all snapshots.
 */
const LARGEST_BYTES = BUDGET_BYTES / 2;
const ENTRY_FILE = 'jetlab.json';

/**
 * Stores the snapshots that are taken before a deletion or a purge. Each has a folder with the files of a backup, and
 * an entry file with its metadata, which is written last.
 */
export class UndoStore {
  readonly #dir: string;
  readonly #limits: { budget: number; largest: number };
  #list: Snapshot[] = [];
  #reported: (() => void) | null = null;

  constructor(
    dir: string,
    limits: { budget: number; largest: number } = { budget: BUDGET_BYTES, largest: LARGEST_BYTES },
  ) {
    this.#dir = dir;
    this.#limits = limits;
  }

  get list(): readonly Snapshot[] {
    return this.#list;
  }

  get budget(): number {
    return this.#limits.budget;
  }

  onChanged(notify: () => void): void {
    this.#reported = notify;
  }

  /**
   * Reads the snapshots that earlier host processes left, and deletes incomplete ones, which have no entry file. A
   * snapshot whose entry cannot be read is left alone: another version of Jetlab may have written it, and its folder is
   * still a usable backup.
   */
  async open(now = Date.now()): Promise<void> {
    const names = await readdir(this.#dir).catch(() => []);
    const read = await Promise.all(
      names.map(async (name) => {
        try {
          const entry = Snapshot.parse(JSON.parse(await readFile(join(this.#dir, name, ENTRY_FILE), 'utf8')));
          return entry.id === name ? [entry] : [];
        } catch (error) {
          const isIncomplete = (error as NodeJS.ErrnoException).code === 'ENOENT';
          if (isIncomplete) await rm(join(this.#dir, name), { recursive: true, force: true });
          return [];
        }
      }),
    );
    this.#list = read.flat().toSorted((a, b) => b.takenAt - a.takenAt);
    await this.prune(now);
  }

  folder(id: string): string {
    if (!this.#list.some((item) => item.id === id)) throw streamError('snapshot-gone', { id });
    return join(this.#dir, id);
  }

  /**
   * Whether a deletion or purge of the stream could be undone, so that the user can be told beforehand.
   *
   * @param isTaken whether the stream's server can take a snapshot of it
   */
  async undoOf(stream: StreamDetail | null, isTaken: boolean): Promise<Undo> {
    const no = (reason: string): Undo => ({ can: 'no-undo', reason });
    if (stream === null) return no('No server answers for the stream, so Jetlab cannot keep a snapshot.');
    if (!isTaken) return no('The stream is in memory. Only nats-server 2.15 or later takes a snapshot of it.');
    const { bytes } = stream.state;
    if (bytes > this.#limits.largest) {
      return no(
        `The stream has ${formatBytes(bytes)}. Jetlab keeps snapshots of at most ${formatBytes(this.#limits.largest)}.`,
      );
    }
    const disk = await statfs(join(this.#dir, '..')).catch(() => null);
    if (disk !== null && disk.bavail * disk.bsize < bytes + RESERVED_BYTES) {
      return no(
        `The disk of the workspace has only ${formatBytes(disk.bavail * disk.bsize)} free, too little for a snapshot.`,
      );
    }
    return { can: 'undo', days: KEPT_DAYS, bytes };
  }

  /**
   * Takes a snapshot of a stream as it is now.
   *
   * @param before what is about to happen to the stream, such as "deleted" or "purged"
   * @param subjects the subjects that the stream gets after an undo. Defaults to its current subjects
   * @throws JetlabError like `takeSnapshot`; then the caller should not delete anything
   */
  async take(
    account: AccountSession,
    stream: string,
    before: string,
    now = Date.now(),
    subjects?: string[],
  ): Promise<Snapshot> {
    const id = randomUUID();
    const folder = join(this.#dir, id);
    await mkdir(this.#dir, { recursive: true, mode: 0o700 });
    const into = await newBackupFolder(folder);
    const { file, bytes } = await takeSnapshot(account, stream, { into, consumers: true, subjects });
    const entry: Snapshot = {
      id,
      stream,
      before,
      messages: file.state.messages,
      bytes,
      consumers: file.state.consumer_count,
      takenAt: now,
      expiresAt: now + KEPT_DAYS * DAY_MS,
    };
    const unfinished = join(folder, `${ENTRY_FILE}.new`);
    await writeFile(unfinished, JSON.stringify(entry));
    await move(unfinished, join(folder, ENTRY_FILE));
    this.#list = [entry, ...this.#list];
    await this.prune(now);
    this.#reported?.();
    return entry;
  }

  async forget(id: string): Promise<void> {
    await removeSnapshot(this.folder(id));
    this.#list = this.#list.filter((item) => item.id !== id);
    this.#reported?.();
  }

  /**
   * Deletes expired snapshots. Of the others, keeps as many as fit into the size budget, newest first. The newest
   * unexpired snapshot is kept whatever its size.
   */
  async prune(now = Date.now()): Promise<void> {
    const kept: Snapshot[] = [];
    let bytes = 0;
    for (const item of this.#list) {
      const fits = kept.length === 0 || bytes + item.bytes <= this.#limits.budget;
      if (item.expiresAt > now && fits) {
        kept.push(item);
        bytes += item.bytes;
      } else {
        await removeSnapshot(join(this.#dir, item.id));
      }
    }
    if (kept.length === this.#list.length) return;
    this.#list = kept;
    this.#reported?.();
  }
}

/** Deletes the entry file first, so that a snapshot is never listed without its data. */
async function removeSnapshot(folder: string): Promise<void> {
  await rm(join(folder, ENTRY_FILE), { force: true });
  await rm(folder, { recursive: true, force: true });
}
