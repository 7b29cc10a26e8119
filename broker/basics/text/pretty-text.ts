/** Receives the brackets, keys and values of a nested document from a decoder, in order. */
export interface ValueSink {
  open(bracket: string): void;
  close(bracket: string): void;
  /** @param text the text for the output, including quotes */
  key(text: string): void;
  value(text: string): void;
}

/**
 * Writes nested values as indented text, one value per line, up to a maximum length. A decoder calls a method for each
 * bracket, key and value that it reads, and so never has to build objects. For `{"a": 1}` it calls `open('{')`,
 * `key('"a"')`, `value('1')` and `close('}')`.
 */
export class PrettyText implements ValueSink {
  readonly #indent: number;
  readonly #maxChars: number;
  readonly #pieces: string[] = [];
  #length = 0;
  #level = 0;
  #isFirst = true;
  #afterKey = false;
  #isCut = false;

  constructor(options: { indent: number; maxChars: number }) {
    this.#indent = options.indent;
    this.#maxChars = options.maxChars;
  }

  get text(): string {
    return this.#pieces.join('');
  }

  /** Whether the text was truncated at the limit. */
  get isCut(): boolean {
    return this.#isCut;
  }

  open(bracket: string): void {
    this.#begin();
    this.#add(bracket);
    this.#level += 1;
    this.#isFirst = true;
  }

  close(bracket: string): void {
    this.#level -= 1;
    if (!this.#isFirst) this.#newLine();
    this.#add(bracket);
    this.#isFirst = false;
  }

  key(text: string): void {
    this.#begin();
    this.#add(text);
    this.#add(this.#indent > 0 ? ': ' : ':');
    this.#afterKey = true;
  }

  value(text: string): void {
    this.#begin();
    this.#add(text);
    this.#isFirst = false;
  }

  #begin(): void {
    if (this.#afterKey) {
      this.#afterKey = false;
      return;
    }
    if (this.#level === 0) return;
    if (!this.#isFirst) this.#add(',');
    this.#isFirst = false;
    this.#newLine();
  }

  #newLine(): void {
    if (this.#indent > 0) this.#add(`\n${' '.repeat(Math.min(this.#level * this.#indent, MAX_INDENT))}`);
  }

  #add(text: string): void {
    if (this.#isCut) return;
    const remaining = this.#maxChars - this.#length;
    this.#isCut = text.length > remaining;
    const piece = this.#isCut ? text.slice(0, remaining) : text;
    this.#pieces.push(piece);
    this.#length += piece.length;
  }
}

/** The indentation stops growing at this limit, because many nested brackets would fill the text with spaces. */
const MAX_INDENT = 80;
