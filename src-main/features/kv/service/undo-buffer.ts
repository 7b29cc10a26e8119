import { randomUUID } from 'node:crypto';
import { type StoredMessage } from '#features/bucket/service/read-message.ts';
import { kvError } from '../model/errors.ts';
import { valueOf, type StoredValue } from './kv-message.ts';

/** A deleted value. */
export interface DeletedKey extends StoredValue {
  key: string;
  /** The revision of the delete marker. An undo is possible only while that is still the key's newest revision. */
  marker: number;
}

export interface DeletedKeys {
  bucket: string;
  keys: DeletedKey[];
  /** The number of deleted keys whose values were too large to keep. */
  notKept: number;
}

const MAX_BYTES = 64_000_000;

/**
 * Keeps deleted values so that a deletion can be undone. If a bucket has a history of 1, the delete marker replaces the
 * value in the stream, so this buffer has the only copy. When the buffer is full, it drops the oldest values.
 */
export class UndoBuffer {
  readonly #deleted = new Map<string, DeletedKeys & { bytes: number }>();
  #bytes = 0;

  /**
   * Keeps deleted values for an undo.
   *
   * @returns the id for the undo; `null` if there are no values, or if they are too large
   */
  keep(deletedKeys: DeletedKeys, id: string = randomUUID()): string | null {
    const bytes = deletedKeys.keys.reduce((sum, { value, key }) => sum + value.length + key.length, 0);
    if (deletedKeys.keys.length === 0 || bytes > MAX_BYTES) return null;
    this.#deleted.set(id, { ...deletedKeys, bytes });
    this.#bytes += bytes;
    for (const [oldest, { bytes: freed }] of this.#deleted) {
      if (this.#bytes <= MAX_BYTES) break;
      this.#deleted.delete(oldest);
      this.#bytes -= freed;
    }
    return id;
  }

  /**
   * Returns the values and removes them from the buffer.
   *
   * @throws JetlabError `undo-gone`
   */
  take(id: string): DeletedKeys {
    const deletedKeys = this.#deleted.get(id);
    if (deletedKeys === undefined) throw kvError('undo-gone', {});
    this.#deleted.delete(id);
    this.#bytes -= deletedKeys.bytes;
    return deletedKeys;
  }
}

export function toDeletedKey(key: string, hidden: StoredMessage, marker: number): DeletedKey {
  return { key, marker, ...valueOf(hidden) };
}
