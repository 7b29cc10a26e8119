import type { AccountSession } from '#platform/nats/account-session.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import { removeOrphaned, type OrphanedChunks } from './remove-chunks.ts';
import { OBJECT_UPLOADS_KEY } from './store-keys.ts';
import type { ObjectUpload } from './upload.ts';

const AGAIN_MS = 15_000;

/**
 * Records the chunks that no object name refers to: chunks of running uploads, and chunks of failed uploads that could
 * not be deleted because there was no leader. An upload is recorded before its first chunk is sent, so that Jetlab can
 * delete its chunks after a crash of the host or a lost quorum. The record is removed when the object's meta message is
 * written, or when the chunks are deleted.
 */
export class UnnamedChunks {
  readonly #account: () => AccountSession;
  readonly #store: TargetStore;
  readonly #all = new Map<string, { chunks: OrphanedChunks; isLeft: boolean }>();
  #timer: NodeJS.Timeout | null = null;

  constructor(options: { account: () => AccountSession; store: TargetStore }) {
    this.#account = options.account;
    this.#store = options.store;
  }

  nuids(bucket: string): string[] {
    return [...this.#all].flatMap(([nuid, { chunks }]) => (chunks.bucket === bucket ? [nuid] : []));
  }

  /** Records an upload's chunks. Call it before the first chunk is sent. */
  begin(upload: ObjectUpload): void {
    this.#all.set(upload.nuid, { chunks: upload.storedChunks, isLeft: false });
    this.#remember();
  }

  /** Removes the record of an upload. Call it when the meta message is written, or the chunks are deleted. */
  end(nuid: string): void {
    this.#all.delete(nuid);
    this.#remember();
  }

  /**
   * Aborts an unfinished upload and deletes its chunks. Returns a notice for the user if some could not be deleted now.
   */
  async abort(upload: ObjectUpload): Promise<string | null> {
    const { left } = await upload.abort();
    const entry = this.#all.get(upload.nuid);
    if (left === 0 || entry === undefined) {
      this.end(upload.nuid);
      return null;
    }
    entry.isLeft = true;
    this.#again();
    return `Up to ${left} unused chunks are still in ${entry.chunks.bucket}, because its leader did not answer. Jetlab deletes them when it does.`;
  }

  /**
   * Deletes the chunks that failed uploads have left behind, including those of an earlier host.
   *
   * @throws the first error; the records of the chunks that are not yet deleted are kept
   */
  async sweep(): Promise<void> {
    for (const chunks of this.#store.read(OBJECT_UPLOADS_KEY) ?? [])
      if (!this.#all.has(chunks.nuid)) this.#all.set(chunks.nuid, { chunks, isLeft: true });
    for (const [nuid, { chunks, isLeft }] of this.#all) {
      if (!isLeft) continue;
      await removeOrphaned(this.#account(), chunks);
      this.end(nuid);
    }
  }

  #again(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = null;
      this.sweep().catch(() => this.#again());
    }, AGAIN_MS).unref();
  }

  #remember(): void {
    this.#store.write(
      OBJECT_UPLOADS_KEY,
      [...this.#all.values()].map(({ chunks }) => chunks),
    );
  }
}
