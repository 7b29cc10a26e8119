/**
 * A table of texts that occur many times (reasons, stream names). Each text is stored once, and the history's numeric
 * columns refer to it by its index.
 */
export class Words {
  readonly #texts: string[];
  readonly #numbers: Map<string, number>;

  constructor(texts: readonly string[] = []) {
    this.#texts = [...texts];
    this.#numbers = new Map(texts.map((text, number) => [text, number]));
  }

  get texts(): readonly string[] {
    return this.#texts;
  }

  /**
   * Returns the index of a text, and adds the text if it is new. The columns have 16 bits, so once the table has 65,535
   * texts, all new ones become "other".
   */
  numberOf(text: string): number {
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    if (this.#texts.length >= 65_535 && text !== OTHER) return this.numberOf(OTHER);
    this.#numbers.set(text, this.#texts.length);
    this.#texts.push(text);
    return this.#texts.length - 1;
  }

  textOf(number: number): string {
    return this.#texts[number] ?? OTHER;
  }
}

const OTHER = 'other';
