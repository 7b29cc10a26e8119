const IDS_PER_BLOCK = 1_024;

/** A set of message ids, stored as a bitmap. That is compact because the ids of one publication are consecutive. */
export class IdSet {
  readonly #blocks = new Map<number, Uint8Array>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  has(id: number): boolean {
    const at = id % IDS_PER_BLOCK;
    return ((this.#blocks.get(Math.floor(id / IDS_PER_BLOCK))?.[at >> 3] ?? 0) & (1 << (at & 7))) !== 0;
  }

  add(id: number): void {
    if (this.has(id)) return;
    this.#flip(id);
    this.#size += 1;
  }

  /** Returns whether the set had the id. */
  delete(id: number): boolean {
    if (!this.has(id)) return false;
    this.#flip(id);
    this.#size -= 1;
    return true;
  }

  #flip(id: number): void {
    const key = Math.floor(id / IDS_PER_BLOCK);
    const at = id % IDS_PER_BLOCK;
    let block = this.#blocks.get(key);
    if (block === undefined) this.#blocks.set(key, (block = new Uint8Array(IDS_PER_BLOCK / 8)));
    block[at >> 3] = (block[at >> 3] ?? 0) ^ (1 << (at & 7));
  }
}
