/** A syntax error. It is caught for each block, so that the blocks after it are still read. */
export class HclError extends Error {}

const IN_LINE = /(?:[ \t]+|(?:#|\/\/).*)*/y;
const IN_LINES = /(?:\s+|(?:#|\/\/).*)*/y;
/**
 * The maximum nesting depth of blocks and expressions. Parsing and evaluation are recursive, so deeper nesting could
 * overflow the stack.
 */
const MAX_DEPTH = 200;

export const NAME = /[\p{L}_][\p{L}\p{N}_-]*/uy;

/** A position in a text of HCL, which moves over blanks and comments by itself. */
export class HclScanner {
  readonly text: string;
  at = 0;
  /** Whether a line break is a blank here, as it is between parentheses and brackets. */
  #joinsLines = false;
  #depth = 0;

  constructor(text: string) {
    this.text = text;
  }

  /** Moves over what a sticky pattern matches exactly here, and returns it. */
  match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  /** Moves over blanks and comments, and returns the new position. */
  skip(joinsLines = this.#joinsLines): number {
    for (;;) {
      this.match(joinsLines ? IN_LINES : IN_LINE);
      if (!this.text.startsWith('/*', this.at)) return this.at;
      const end = this.text.indexOf('*/', this.at + 2);
      this.at = end < 0 ? this.text.length : end + 2;
    }
  }

  /** Like `match`, after blanks and comments. Stays where it is if the pattern does not match. */
  take(pattern: RegExp): string | undefined {
    const from = this.at;
    this.skip();
    const found = this.match(pattern);
    if (found === undefined) this.at = from;
    return found;
  }

  /** @throws HclError if the pattern does not come next */
  need(pattern: RegExp): string {
    this.skip();
    return this.match(pattern) ?? this.fail();
  }

  fail(): never {
    throw new HclError();
  }

  /**
   * Calls `read` with the nesting depth raised by one, and fails beyond `MAX_DEPTH`. `joinsLines` says whether line
   * breaks count as blanks during the call.
   */
  nested<T>(read: () => T, joinsLines = this.#joinsLines): T {
    const outer = this.#joinsLines;
    if (this.#depth >= MAX_DEPTH) this.fail();
    [this.#joinsLines, this.#depth] = [joinsLines, this.#depth + 1];
    try {
      return read();
    } finally {
      [this.#joinsLines, this.#depth] = [outer, this.#depth - 1];
    }
  }
}
