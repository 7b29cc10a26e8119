import { KEY_LETTERS, keyStateOf, type KeyState } from '#features/kv/model/key-state.ts';

/**
 * Stores the metadata of a bucket's keys in parallel typed arrays. For a million keys, this takes about 100 MB less
 * than one object per key.
 */
export class KeyTable {
  readonly keys: string[] = [];
  readonly #ids = new Map<string, number>();
  #revisions = new Float64Array(1_024);
  #times = new Float64Array(1_024);
  #sizes = new Uint32Array(1_024);
  #operations = new Uint8Array(1_024);
  #changedAt = new Float64Array(1_024);

  get count(): number {
    return this.keys.length;
  }

  /** Returns a key's id, which is its index in the arrays; -1 for an unknown key. */
  idOf(key: string): number {
    return this.#ids.get(key) ?? -1;
  }

  keyOf(id: number): string {
    return this.keys[id] ?? '';
  }

  revisionOf(id: number): number {
    return this.#revisions[id] ?? 0;
  }

  timeOf(id: number): number {
    return this.#times[id] ?? 0;
  }

  sizeOf(id: number): number {
    return this.#sizes[id] ?? 0;
  }

  stateOf(id: number): KeyState {
    return keyStateOf(String.fromCharCode(this.#operations[id] ?? PUT));
  }

  isLive(id: number): boolean {
    return this.#operations[id] === PUT;
  }

  /** When this window last received a change of the key, in milliseconds since the epoch; 0 for never. */
  changedAtOf(id: number): number {
    return this.#changedAt[id] ?? 0;
  }

  /** @returns the id of a new key, or `-1 - id` for an existing one */
  add(key: string): number {
    const known = this.#ids.get(key);
    if (known !== undefined) return -1 - known;
    const id = this.keys.length;
    this.keys.push(key);
    this.#ids.set(key, id);
    if (id >= this.#revisions.length) this.#grow();
    return id;
  }

  set(id: number, row: { revision: number; time: number; size: number; operation: number }, changedAt: number): void {
    this.#revisions[id] = row.revision;
    this.#times[id] = row.time;
    this.#sizes[id] = row.size;
    this.#operations[id] = row.operation;
    if (changedAt > 0) this.#changedAt[id] = changedAt;
  }

  markGone(id: number): void {
    this.#operations[id] = GONE;
  }

  #grow(): void {
    const length = this.#revisions.length * 2;
    this.#revisions = grown(this.#revisions, new Float64Array(length));
    this.#times = grown(this.#times, new Float64Array(length));
    this.#sizes = grown(this.#sizes, new Uint32Array(length));
    this.#operations = grown(this.#operations, new Uint8Array(length));
    this.#changedAt = grown(this.#changedAt, new Float64Array(length));
  }
}

const PUT = KEY_LETTERS.put.charCodeAt(0);
const GONE = KEY_LETTERS.gone.charCodeAt(0);

function grown<T extends Float64Array | Uint32Array | Uint8Array>(old: T, next: T): T {
  next.set(old);
  return next;
}
