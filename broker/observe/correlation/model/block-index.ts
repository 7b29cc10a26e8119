const BLOCK = 128;

/**
 * Finds the items of a long list that have a key. Reading keys is the costly part, so only the blocks that a question
 * reaches are read.
 */
export class BlockIndex<T> {
  readonly #items: readonly T[];
  readonly #keysOf: (item: T) => readonly number[];
  /** For each block, the places of the items by key. */
  readonly #blocks: Map<number, number[]>[] = [];

  constructor(items: readonly T[], keysOf: (item: T) => readonly number[]) {
    this.#items = items;
    this.#keysOf = keysOf;
  }

  /** The items with this key from the place `from` up to the place `to`, which is left out. In the order of the list. */
  find(key: number, from: number, to: number): T[] {
    const found: T[] = [];
    const end = Math.min(to, this.#items.length);
    for (let block = Math.floor(Math.max(0, from) / BLOCK); block * BLOCK < end; block++) {
      const places = (this.#blocks[block] ??= this.#read(block)).get(key);
      if (places !== undefined) for (const at of places) if (at >= from && at < end) found.push(this.#items[at] as T);
    }
    return found;
  }

  /** Like `find`, but it reads no further than the caller goes, nor further than `near` places after the last found. */
  *after(key: number, from: number, to: number, near: number): Generator<T> {
    for (let at = Math.max(0, from), end = Math.min(to, this.#items.length); at < end; at += BLOCK - (at % BLOCK)) {
      const found = this.find(key, at, Math.min(end, at + BLOCK - (at % BLOCK)));
      if (found.length > 0) end = Math.min(to, this.#items.length, at + near);
      yield* found;
    }
  }

  /** Like `after`, from the end. */
  *before(key: number, from: number, to: number, near: number): Generator<T> {
    for (
      let end = Math.min(to, this.#items.length), start = Math.max(0, from);
      end > start;
      end -= ((end - 1) % BLOCK) + 1
    ) {
      const found = this.find(key, Math.max(start, end - 1 - ((end - 1) % BLOCK)), end);
      if (found.length > 0) start = Math.max(0, from, end - near);
      yield* found.reverse();
    }
  }

  #read(block: number): Map<number, number[]> {
    const byKey = new Map<number, number[]>();
    for (let at = block * BLOCK; at < Math.min((block + 1) * BLOCK, this.#items.length); at++) {
      for (const key of this.#keysOf(this.#items[at] as T)) {
        const places = byKey.get(key);
        if (places === undefined) byKey.set(key, [at]);
        else if (places.at(-1) !== at) places.push(at);
      }
    }
    return byKey;
  }
}

/** How many items of a list in the order of time are before this time. */
export function countBefore(items: readonly { at: number }[], at: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((items[middle]?.at ?? 0) < at) low = middle + 1;
    else high = middle;
  }
  return low;
}
