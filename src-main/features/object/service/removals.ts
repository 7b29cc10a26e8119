import { randomUUID } from 'node:crypto';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import { objectError } from '../model/errors.ts';
import type { ObjectEntry, RemovedObject } from '../model/object.ts';
import { countChunks } from './read-chunks.ts';
import { removeOrphaned } from './remove-chunks.ts';
import { OBJECT_REMOVALS_KEY } from './store-keys.ts';
import { writeDeleted, writeEntry } from './write-name.ts';

/** How long the deletion of an object can be undone. After that, Jetlab deletes the object's chunks. */
const UNDO_MS = 10 * 60_000;
const POLL_MS = 15_000;

/**
 * Makes the deletion of an object undoable, by keeping its chunks for a while. Clients see the object as deleted at
 * once. Jetlab deletes the chunks once the undo period is over and the bucket has a leader. It deletes them earlier if
 * the user asks, or when the host starts again.
 */
export class Removals {
  readonly list = new Cell<RemovedObject[]>([]);
  readonly #account: () => AccountSession;
  readonly #store: TargetStore;
  readonly #entries = new Map<string, { bucket: string; entry: ObjectEntry }>();
  /**
   * The removals that are being undone or purged at the moment. This prevents an undo and a purge of the same removal
   * from running at once.
   */
  readonly #busy = new Set<string>();

  constructor(options: { account: () => AccountSession; store: TargetStore }) {
    this.#account = options.account;
    this.#store = options.store;
    setInterval(() => void this.#freeOld(), POLL_MS).unref();
  }

  /** Returns the nuids (chunk ids) of the bucket's deleted objects whose chunks are kept for an undo. */
  nuids(bucket: string): string[] {
    return [...this.#entries.values()].filter((entry) => entry.bucket === bucket).map((entry) => entry.entry.nuid);
  }

  /**
   * Marks an object as deleted, and keeps its chunks for an undo.
   *
   * @throws JetlabError `object-changed`, `object-not-found`, `bucket-sealed` …
   */
  async remove(bucket: string, entry: ObjectEntry): Promise<RemovedObject> {
    await writeDeleted(this.#account(), bucket, entry);
    const id = randomUUID();
    const removed = { id, bucket, name: entry.name, size: entry.size, until: Date.now() + UNDO_MS };
    this.#entries.set(id, { bucket, entry });
    this.list.set([removed, ...this.list.value]);
    this.#remember();
    return removed;
  }

  /**
   * Undoes a removal by writing the object's meta message again. Fails if another object has taken the name,
   * or if its chunks are gone.
   */
  undo(id: string): Promise<ObjectEntry> {
    return this.#settle(id, async ({ bucket, entry }) => {
      const { name, nuid, chunks, subject } = entry;
      if (chunks > 0 && (await countChunks(this.#account(), bucket, nuid)) < chunks)
        throw objectError('object-purged', { bucket, name });
      return writeEntry(this.#account(), bucket, entry, 0, null, subject);
    });
  }

  /** Deletes the chunks of a removed object now, so that the removal can no longer be undone. */
  purge(id: string): Promise<void> {
    return this.#settle(id, async ({ bucket, entry: { nuid, chunks, subject } }) => {
      if (chunks > 0) await removeOrphaned(this.#account(), { bucket, nuid, subject });
    });
  }

  /** Deletes the chunks that an earlier host process kept for an undo. Those removals can no longer be undone. */
  async sweep(): Promise<void> {
    const kept = new Set([...this.#entries.values()].map((entry) => entry.entry.nuid));
    for (const chunks of this.#store.read(OBJECT_REMOVALS_KEY) ?? [])
      if (!kept.has(chunks.nuid)) await removeOrphaned(this.#account(), chunks);
    this.#remember();
  }

  async #freeOld(): Promise<void> {
    for (const { id, until } of this.list.value) {
      if (until > Date.now()) continue;
      // Ignore a failure, such as a stopped lab or a missing leader. The next poll tries again.
      await this.purge(id).catch(() => undefined);
    }
  }

  /**
   * Runs `how` to undo or purge a removal, then forgets the removal.
   *
   * @throws JetlabError `transfer-unknown`
   */
  async #settle<T>(id: string, how: (removal: { bucket: string; entry: ObjectEntry }) => Promise<T>): Promise<T> {
    const found = this.#entries.get(id);
    if (!found || this.#busy.has(id)) throw objectError('transfer-unknown', { id });
    this.#busy.add(id);
    try {
      const result = await how(found);
      this.#entries.delete(id);
      this.list.set(this.list.value.filter((item) => item.id !== id));
      this.#remember();
      return result;
    } finally {
      this.#busy.delete(id);
    }
  }

  #remember(): void {
    this.#store.write(
      OBJECT_REMOVALS_KEY,
      [...this.#entries.values()].map(({ bucket, entry: { nuid, subject } }) => ({ bucket, nuid, subject })),
    );
  }
}
