import { formsOf, withFields } from './secret-forms.ts';
import { CUT, readingsOf } from './unescaped.ts';

/** Values shorter than this are not masked: they are not real secrets, and masking them would hide common words. */
const SHORTEST_SECRET = 4;
/** A substring of a secret is masked on its own if it has at least this many characters. */
const SHORTEST_PART = 12;
const MASK = '•••';
/**
 * The fields that hold Jetlab's own keywords, such as `sent`. They are never masked, even if a secret has the same
 * value.
 */
const OWN_WORDS = new Set(['at', 'result', 'code']);

type Range = [from: number, to: number];

/** Hides secrets in texts: whole, in parts, escaped or encoded. */
export class SecretMask {
  readonly #forms = new Set<string>();
  /** Every substring of length `SHORTEST_PART` of the texts in `#forms`. */
  readonly #parts = new Set<string>();

  constructor(secrets: Iterable<string> = []) {
    this.add(secrets);
  }

  add(secrets: Iterable<string>): void {
    const values = [...secrets].flatMap(withFields).filter((value) => value.trim().length >= SHORTEST_SECRET);
    for (const form of values.flatMap(formsOf).map(withPlainBlanks)) {
      if (this.#forms.has(form)) continue;
      this.#forms.add(form);
      for (let at = 0; at + SHORTEST_PART <= form.length; at += 1) this.#parts.add(form.slice(at, at + SHORTEST_PART));
    }
  }

  get isEmpty(): boolean {
    return this.#forms.size === 0;
  }

  /** Returns a copy of a JSON value with the secrets masked in its strings, except in the `OWN_WORDS` fields. */
  inside<Value>(value: Value): Value {
    if (this.isEmpty) return value;
    return JSON.parse(JSON.stringify(value), (name, one: unknown) =>
      typeof one === 'string' && !OWN_WORDS.has(name) ? this.text(one) : one,
    ) as Value;
  }

  text(text: string): string {
    if (this.isEmpty) return text;
    const ranges = readingsOf(text).flatMap(({ text: read, originOf }) =>
      this.#rangesIn(withPlainBlanks(read)).map(([from, to]): Range => [originOf(from), originOf(to)]),
    );
    let [shown, done] = ['', 0];
    for (const [from, to] of joined(ranges)) [shown, done] = [shown + text.slice(done, from) + MASK, to];
    return shown + text.slice(done);
  }

  /** Returns the masked beginning of a text, which ends with `…` if the text is longer. */
  beginning(text: string, length: number): string {
    return this.text(text.length > length ? text.slice(0, length) + CUT : text);
  }

  #rangesIn(text: string): Range[] {
    const ranges: Range[] = [];
    for (let at = 0; at + SHORTEST_PART <= text.length; at += 1)
      if (this.#parts.has(text.slice(at, at + SHORTEST_PART))) ranges.push([at, at + SHORTEST_PART]);
    const cuts = positionsOf(CUT, text);
    for (const form of this.#forms) {
      if (form.length < SHORTEST_PART) for (const at of positionsOf(form, text)) ranges.push([at, at + form.length]);
      for (const cut of cuts) {
        for (let length = SHORTEST_SECRET; length < SHORTEST_PART && length <= form.length; length += 1)
          if (text.endsWith(form.slice(0, length), cut)) ranges.push([cut - length, cut]);
      }
    }
    return joined(ranges);
  }
}

/**
 * Normalizes `+` and whitespace to spaces, because a URL turns a space into `+`, and a header turns a line break into a
 * space.
 */
function withPlainBlanks(text: string): string {
  return text.replaceAll(/[+\s]/g, ' ');
}

function positionsOf(part: string, text: string): number[] {
  const all: number[] = [];
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) all.push(at);
  return all;
}

/** Sorts ranges, and joins those that touch. */
function joined(ranges: readonly Range[]): Range[] {
  const all: Range[] = [];
  for (const [from, to] of ranges.toSorted(([a], [b]) => a - b)) {
    const last = all.at(-1);
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], to);
    else all.push([from, to]);
  }
  return all;
}
