import { formatLines } from './format-lines.ts';
import type { Remark } from './remark.ts';

/** Adds remarks to a list. A remark with the text of an earlier one only adds its line to that. */
export class RepeatedRemarks {
  readonly #list: Remark[];
  readonly #byText = new Map<string, { first: Remark; later: Set<number> }>();

  constructor(list: Remark[]) {
    this.#list = list;
  }

  /** Adds a remark, or only notes its line. */
  readonly add = (remark: Remark): void => {
    const known = this.#byText.get(remark.text);
    if (known === undefined) {
      this.#byText.set(remark.text, { first: remark, later: new Set() });
      this.#list.push(remark);
    } else if (remark.line !== null && remark.line !== known.first.line) known.later.add(remark.line);
  };

  /** Writes the noted lines into the remarks. Call it once, after the last `add`. */
  finish(): void {
    for (const { first, later } of this.#byText.values())
      if (later.size > 0) first.text = first.text.replace(/\.$/, ` (also ${formatLines(later)}).`);
  }
}
