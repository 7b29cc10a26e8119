/** Maximum number of known keys per depth. Other keys are read character by character. */
const MAX_KEYS = 40;

/** The plain keys that earlier maps had, in order. The reader recognises them again without parsing. */
export class SeenKeys {
  readonly keys: string[] = [];
  /** The keys with the colon and space that follow them. */
  readonly #heads: string[] = [];

  /**
   * Returns the index of the known key that begins at `at` in the text, searching from index `from`; -1 if there is
   * none.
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
