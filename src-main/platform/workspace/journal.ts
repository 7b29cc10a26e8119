import { randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { parseJson } from './state-rows.ts';

/**
 * What the journal records about an operation, so that Jetlab can clean up and tell the user if the process dies
 * midway.
 */
const Operation = z.object({
  /** The notice for the user: what was interrupted, what may be left, and what to do. */
  notice: z.string(),
  /** A fixed id for the notice, so that running the operation again can dismiss the notice. */
  noticeId: z.string().optional(),
  /** Temporary files to delete. */
  partFiles: z.array(z.string().endsWith('.part')).optional(),
  /** Folders that the operation has created, the inner one first. They are deleted if they are empty. */
  folders: z.array(z.string()).optional(),
  /**
   * The operation's event on the timeline. `attempt` is the name of the operation. `started` is the event's text while
   * the operation runs, and `done` its title and text afterwards.
   */
  event: z
    .object({
      id: z.number(),
      kind: z.string(),
      attempt: z.string(),
      started: z.string(),
      done: z.object({ title: z.string(), text: z.string() }),
    })
    .optional(),
  /** Set if the operation restores a stream. Times are milliseconds since the epoch. */
  restore: z
    .object({
      stream: z.string(),
      folder: z.string(),
      persistence: z.string(),
      /** Instructions for the user on how to repeat the restore. */
      retry: z.string(),
      /**
       * When the restore request was sent, and when the server accepted it. `null` before it is accepted, and again
       * once the upload is complete.
       */
      upload: z.object({ askedAt: z.number(), acceptedAt: z.number() }).nullable(),
    })
    .optional(),
});
export type Operation = z.infer<typeof Operation>;

const Stored = Operation.extend({
  /**
   * The pid of the `jetlab` command that ran the operation without a host. `null` if the host ran it; no pid is needed
   * then, because a workspace has only one host at a time.
   */
  pid: z.number().nullable(),
  /** The name of the saved connection that the operation ran on; `null` for the lab. */
  connection: z.string().nullable(),
});
type Stored = z.infer<typeof Stored>;

/**
 * Records each multi-step operation in a file while it runs. A file that is left after its process has exited marks an
 * interrupted operation. The journal uses files and not database rows, because a command that works on a connection
 * opens no database. Writing never throws: on a full disk, the user must still be able to delete a stream.
 */
export class Journal {
  readonly #dir: string;
  readonly #pid: number | null;
  readonly #connection: string | null;
  /** The files of the operations that are running in this process. */
  readonly #running: Set<string>;

  constructor(dir: string, owner: 'host' | 'command', connection: string | null = null, running = new Set<string>()) {
    this.#dir = dir;
    this.#pid = owner === 'host' ? null : process.pid;
    this.#connection = connection;
    this.#running = running;
  }

  /** Returns a journal that writes to the same folder, and marks its operations as running on this saved connection. */
  on(connection: string): Journal {
    return new Journal(this.#dir, this.#pid === null ? 'host' : 'command', connection, this.#running);
  }

  /** Records an operation. Call it before the first step, and dispose of the entry after the last. */
  begin(operation: Operation): JournalEntry {
    const path = join(this.#dir, `${randomUUID()}.json`);
    this.#running.add(path);
    const entry = new JournalEntry(path, { ...operation, pid: this.#pid, connection: this.#connection }, this.#running);
    entry.update({});
    return entry;
  }

  /**
   * Returns the interrupted operations, after deleting their temporary files. In the host it returns all of them. In a
   * `jetlab` command it returns only those that earlier commands ran on the same connection. An entry stays in the
   * journal until the caller disposes of it.
   */
  recover(): JournalEntry[] {
    const names = attempt(() => readdirSync(this.#dir)) ?? [];
    return names.flatMap((name) => {
      const path = join(this.#dir, name);
      if (!name.endsWith('.json') || this.#running.has(path)) return [];
      const stored = parseJson(
        Stored,
        attempt(() => readFileSync(path, 'utf8')),
      );
      if (stored === null || !this.#isRecoverable(stored)) return [];
      for (const file of stored.partFiles ?? []) attempt(() => rmSync(file, { force: true }));
      for (const folder of stored.folders ?? []) attempt(() => rmdirSync(folder));
      return [new JournalEntry(path, stored, this.#running)];
    });
  }

  #isRecoverable({ pid, connection }: Stored): boolean {
    if (pid === null) return this.#pid === null;
    const isAlive = pid !== process.pid && attempt(() => process.kill(pid, 0)) !== null;
    return !isAlive && (this.#pid === null || connection === this.#connection);
  }
}

/** One operation in the journal. */
export class JournalEntry implements Disposable {
  readonly path: string;
  readonly #running: Set<string>;
  #stored: Stored;
  #isClosed = false;

  constructor(path: string, stored: Stored, running: Set<string>) {
    this.path = path;
    this.#stored = stored;
    this.#running = running;
  }

  get operation(): Operation & Pick<Stored, 'connection'> {
    return this.#stored;
  }

  /** The notice for the user. If the operation ran outside the lab, an added sentence names the connection. */
  get notice(): string {
    const { notice, connection } = this.#stored;
    return connection === null ? notice : `${notice} This concerns the connection “${connection}”, not the lab.`;
  }

  /** Changes the recorded operation, and writes the file before it returns. */
  update(change: Partial<Operation>): void {
    if (this.#isClosed) return;
    this.#stored = { ...this.#stored, ...change };
    attempt(() => {
      // Not recursive, so that a workspace that was deleted is not created again.
      attempt(() => mkdirSync(join(this.path, '..'), { mode: 0o700 }));
      writeFileSync(`${this.path}.new`, JSON.stringify(this.#stored), { mode: 0o600 });
      renameSync(`${this.path}.new`, this.path);
    });
  }

  /**
   * Closes the entry but keeps its file, so that the next start of the lab does the cleanup that the operation could
   * not.
   */
  abandon(): void {
    this.#isClosed = true;
    this.#running.delete(this.path);
  }

  [Symbol.dispose](): void {
    if (this.#isClosed) return;
    this.abandon();
    for (const path of [this.path, `${this.path}.new`]) attempt(() => rmSync(path, { force: true }));
  }
}

function attempt<T>(run: () => T): T | null {
  try {
    return run();
  } catch {
    return null;
  }
}
