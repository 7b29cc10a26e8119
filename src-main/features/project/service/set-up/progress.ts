import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';

const Pending = z.object({
  /** The buckets whose initial keys are not imported yet. */
  keys: z.array(z.string()),
  /**
   * The files of initial messages that have been sent; `null` once all have been sent. It lists the sent files rather
   * than the pending ones, because the user may still correct the path of a pending file.
   */
  messages: z.object({ sent: z.array(z.string()) }).nullable(),
});
type Pending = z.infer<typeof Pending>;

/**
 * Records the unfinished steps of a set-up. A step is stored before it begins and removed when it has succeeded.
 * Otherwise, after an error or a kill, the next set-up would assume that an existing bucket or stream is complete.
 */
export class SetUpProgress {
  readonly #file: string;
  readonly #isReadOnly: boolean;
  #pending: Pending;

  /** @param isReadOnly keeps changes in memory, for a preview */
  constructor(workspace: string, { isReadOnly }: { isReadOnly: boolean }) {
    this.#isReadOnly = isReadOnly;
    this.#file = join(workspace, 'pending-set-up.json');
    this.#pending = readPending(this.#file);
  }

  get hasPendingMessages(): boolean {
    return this.#pending.messages !== null;
  }

  /** Marks all of the project's initial messages as not sent. */
  beginMessages(): void {
    this.#update({ messages: { sent: [] } });
  }

  /**
   * Whether a file of initial messages has been sent.
   *
   * @param name the path of the request file, relative to the project's folder
   */
  isSent(name: string): boolean {
    return this.#pending.messages?.sent.includes(name) ?? true;
  }

  markSent(name: string): void {
    this.#update({ messages: { sent: [...(this.#pending.messages?.sent ?? []), name] } });
  }

  finishMessages(): void {
    this.#update({ messages: null });
  }

  hasPendingKeys(bucket: string): boolean {
    return this.#pending.keys.includes(bucket);
  }

  /** Replaces the list of buckets whose initial keys are not imported yet. */
  beginKeys(buckets: readonly string[]): void {
    this.#update({ keys: [...buckets] });
  }

  finishKeys(bucket: string): void {
    this.#update({ keys: this.#pending.keys.filter((key) => key !== bucket) });
  }

  #update(change: Partial<Pending>): void {
    this.#pending = { ...this.#pending, ...change };
    if (this.#isReadOnly) return;
    if (this.#pending.keys.length === 0 && this.#pending.messages === null) rmSync(this.#file, { force: true });
    else replaceFile(this.#file, JSON.stringify(this.#pending));
  }
}

function readPending(file: string): Pending {
  try {
    return Pending.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return { keys: [], messages: null };
  }
}
