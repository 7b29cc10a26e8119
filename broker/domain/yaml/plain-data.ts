import { isScalar } from 'yaml';
import { parseYaml } from './parse-yaml.ts';
import { NotPlain, PlainReader } from './plain-reader.ts';
import { readPlainScalar } from './plain-scalar.ts';
import type { MakeScalar } from './spelling.ts';

/** For each parsed map or list, the offset in the source text at which each of its keys or items begins. */
export type KeyPositions = Map<object, Map<string | number, number>>;

/** YAML's merge key, which copies the entries of another map into this one. */
const MERGE = '<<';

/**
 * Parses a YAML text into the same map or list as the `yaml` package would, but faster. Only unusual scalars are passed
 * to that full parser, one at a time.
 *
 * @param make creates each scalar, and can keep the source text of values and keys, such as `01` and `1.0`. The
 *   returned `positions` are recorded only if `make` is left out
 * @throws NotPlain
 */
export function readPlainData(
  text: string,
  make: MakeScalar | null = null,
): { value: unknown; positions: KeyPositions } {
  const reader = new DataReader(text, make);
  return { value: reader.read(), positions: reader.positions };
}

/** Like `readPlainData`, but returns `null` if only the full parser can read the text, or locate its error. */
export function tryPlainData(text: string, make: MakeScalar | null = null): ReturnType<typeof readPlainData> | null {
  try {
    return readPlainData(text, make);
  } catch (error) {
    if (error instanceof NotPlain) return null;
    throw error;
  }
}

/**
 * How many unusual scalars may be passed to the full YAML parser one by one: `MAX_ODD`, plus one per `LETTERS_PER_ODD`
 * characters of the text. Each such call is slow, so with more of them it is faster to let the full parser read the
 * whole text.
 */
const LETTERS_PER_ODD = 100;
const MAX_ODD = 1_000;
/** Matches the `---` that starts the first document, with any comments before it. */
const FIRST_MARKER = /^\ufeff?(?:[ \t]*(?:#[^\n]*)?\n)*---[ \t]*\n/;

class DataReader extends PlainReader {
  readonly positions: KeyPositions = new Map();
  readonly #make: MakeScalar | null;
  #oddLeft: number;

  constructor(text: string, make: MakeScalar | null) {
    super(text);
    this.#make = make;
    this.#oddLeft = MAX_ODD + text.length / LETTERS_PER_ODD;
    this.end = (FIRST_MARKER.exec(text)?.[0].length ?? 0) - 1;
  }

  read(): unknown {
    this.next();
    if (this.indent === -1) this.giveUp();
    const value = this.block(this.indent, 0);
    if (this.indent !== -1) this.giveUp();
    return value;
  }

  protected override afterEntry(holder: object, key: string | number, offset: number): void {
    if (this.#make !== null) return;
    const own = this.positions.get(holder);
    if (own === undefined) this.positions.set(holder, new Map([[key, offset]]));
    else own.set(key, offset);
  }

  protected override value(rest: number, parent: number, depth: number): unknown {
    const { start, end } = this;
    if (this.isNothing(rest)) return super.value(rest, parent, depth);
    try {
      const value = super.value(rest, parent, depth);
      if (this.indent <= parent) return value;
    } catch (error) {
      if (!(error instanceof NotPlain)) throw error;
    }
    this.start = start;
    this.end = end;
    return this.#odd(rest, parent);
  }

  protected override plain(from: number, end: number): unknown {
    const to = end === this.end ? this.#withoutComment(from, end) : end;
    if (this.#make === null) return super.plain(from, to);
    const written = this.text.slice(from, to);
    const value = readPlainScalar(written);
    return value === undefined ? undefined : this.#make(value, written, from);
  }

  protected override quoted(text: string, from: number): unknown {
    return this.#make === null ? text : this.#make(text, text, from);
  }

  protected override nothing(at: number): unknown {
    return this.#make === null ? null : this.#make(null, '', at);
  }

  protected override plainKey(text: string): string {
    const key = readPlainScalar(text);
    const isKept = this.#make === null ? String(key) === text : text !== MERGE;
    return key !== undefined && isKept ? text : this.giveUp();
  }

  protected override isNothing(at: number): boolean {
    return at >= this.end || this.text.charCodeAt(at) === 35;
  }

  protected override isLast(at: number): boolean {
    return at === this.end || (this.text.charCodeAt(at) === 32 && this.#withoutComment(at, this.end) <= at);
  }

  #withoutComment(from: number, end: number): number {
    const { text } = this;
    let to = end;
    for (let at = from; at < end; at += 1) {
      if (text.charCodeAt(at) === 35 && text.charCodeAt(at - 1) === 32) {
        to = at;
        break;
      }
    }
    while (to > from && text.charCodeAt(to - 1) === 32) to -= 1;
    return to;
  }

  /** Reads a scalar of several lines, or with syntax that only the full parser supports. */
  #odd(rest: number, parent: number): unknown {
    this.#oddLeft -= 1;
    if (this.#oddLeft < 0) this.giveUp();
    const end = this.#endOfValue(parent);
    const head = `${' '.repeat(parent)}x: `;
    const { contents, errors } = parseYaml(head + this.text.slice(rest, end + 1));
    const node: unknown = errors.length > 0 ? null : (contents as { items?: { value: unknown }[] }).items?.[0]?.value;
    if (!isScalar(node) || node.anchor !== undefined) this.giveUp();
    const { value, source, range } = node;
    this.end = end;
    this.next();
    if (this.#make === null) return value;
    return this.#make(value, source ?? '', rest + (range?.[0] ?? head.length) - head.length);
  }

  /** Returns where a multi-line value ends: at the last line that is indented more than the value's key. */
  #endOfValue(parent: number): number {
    const { text } = this;
    let { end } = this;
    while (end < text.length) {
      let start = end + 1;
      while (text.charCodeAt(start) === 32) start += 1;
      const isEmpty = start >= text.length || text.charCodeAt(start) === 10;
      if (!isEmpty && start - end - 1 <= parent) break;
      const next = text.indexOf('\n', start);
      end = next === -1 ? text.length : next;
    }
    return end;
  }
}
