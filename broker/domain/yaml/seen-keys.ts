/** The most keys that are remembered for one nesting depth. Further keys are parsed character by character. */
const MAX_KEYS = 40;

/**
 * Remembers the unquoted keys of earlier maps, in their order, so that `PlainReader` can recognise them in later maps
 * without parsing them.
 */
export class SeenKeys {
  readonly keys: string[] = [];
  /** The keys with the colon and space that follow them. */
  readonly #heads: string[] = [];

  /**
   * Returns the index in `keys` of the key that begins at the offset `at` in the text, or -1. Only the keys from index
   * `from` on are tried.
   */
  find(text: string, at: number, from: number): number {
    const heads = this.#heads;
    for (let index = from; index < heads.length; index += 1) {
      if (text.startsWith(heads[index] as string, at)) return index;
    }
    return -1;
  }

  /**
   * Inserts the key at this index and returns `true`. Returns `false` if the list is full, or if the key is already
   * known or is `__proto__`.
   */
  add(key: string, index: number): boolean {
    if (this.keys.length === MAX_KEYS || key === '__proto__' || this.keys.includes(key)) return false;
    this.keys.splice(index, 0, key);
    this.#heads.splice(index, 0, `${key}: `);
    return true;
  }
}
