const SLAB = 1024 * 1024;

/** The position of a message's bytes in the slabs. */
export interface SlabPosition {
  slab: number;
  offset: number;
}

/**
 * First in, first out storage for the bytes of many small messages. It appends them to a few large numbered arrays
 * (slabs), because many small arrays would slow down the garbage collector. `release` drops the oldest slabs, and a
 * later slab reuses their memory.
 */
export class ByteSlabs {
  readonly #slabs = new Map<number, Uint8Array>();
  #spare: Uint8Array | undefined;
  #current = 0;
  #used = SLAB;
  #oldest = 1;

  add(bytes: Uint8Array): SlabPosition {
    if (this.#used + bytes.length > SLAB) {
      this.#current++;
      const isLarge = bytes.length > SLAB;
      this.#slabs.set(this.#current, isLarge ? new Uint8Array(bytes.length) : (this.#spare ?? new Uint8Array(SLAB)));
      if (!isLarge) this.#spare = undefined;
      this.#used = 0;
    }
    const offset = this.#used;
    this.#slabs.get(this.#current)?.set(bytes, offset);
    this.#used += bytes.length;
    return { slab: this.#current, offset };
  }

  /** Returns a view of the bytes, not a copy. It is valid until the slab is released. */
  read({ slab, offset }: SlabPosition, length: number): Uint8Array {
    return this.#slabs.get(slab)?.subarray(offset, offset + length) ?? new Uint8Array();
  }

  /** Frees all slabs with a number below `slab`. */
  release(slab: number): void {
    for (; this.#oldest < slab; this.#oldest++) {
      const freed = this.#slabs.get(this.#oldest);
      if (freed?.length === SLAB) this.#spare = freed;
      this.#slabs.delete(this.#oldest);
    }
  }

  clear(): void {
    this.#slabs.clear();
    this.#oldest = this.#current + 1;
    this.#used = SLAB;
  }
}
