import { PlainReader, put } from '#domain/yaml/plain-reader.ts';
import { readPlainScalar } from '#domain/yaml/plain-scalar.ts';
import { DESIGN_LISTS } from '../document.ts';

export interface PlainYaml {
  value: Record<string, unknown>;
  /** Offsets of the items of each top-level list. */
  offsets: Map<string, number[]>;
}

/** The key under which an item of a top-level list stores the comments before or inside it. */
export const COMMENT_KEY = '#';

/**
 * Escapes a key from the file that begins with `#` by adding another `#`, so that it cannot collide with the keys that
 * Jetlab adds in memory, such as `COMMENT_KEY`.
 */
export function keyInMemory(key: string): string {
  return key.startsWith('#') ? `#${key}` : key;
}

const LISTS: ReadonlySet<string> = new Set(DESIGN_LISTS);

/** Whether a top-level key is one of a design's lists. Jetlab adds comments and its own keys only to those lists. */
export function isDesignList(key: string): boolean {
  return LISTS.has(key);
}

/**
 * Applies `keyInMemory` to parsed data, at the top level and in the items of lists, which is where Jetlab adds keys of
 * its own.
 */
export function keysInMemory(value: unknown): unknown {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return value;
  const renamed = (map: object): object =>
    Object.keys(map).some((key) => key.startsWith('#'))
      ? Object.fromEntries(Object.entries(map).map(([key, inner]) => [keyInMemory(key), inner as unknown]))
      : map;
  for (const [key, list] of Object.entries(value)) {
    if (!Array.isArray(list) || !isDesignList(key)) continue;
    for (const [at, item] of list.entries()) {
      if (item !== null && typeof item === 'object' && !Array.isArray(item)) list[at] = renamed(item as object);
    }
  }
  return renamed(value);
}

/**
 * A fast reader for the subset of YAML that Jetlab writes. Speed matters, because 100,000 subjects are half a million
 * lines.
 *
 * @throws NotPlain
 */
export function readPlainYaml(text: string): PlainYaml {
  return new DesignReader(text).read();
}

/** A `PlainReader` for designs. It also collects the comments that stand on lines of their own, under `COMMENT_KEY`. */
class DesignReader extends PlainReader {
  #comments: string[] = [];
  /** The comments of the current item of a top-level list; `null` outside of an item. */
  #itemComments: string[] | null = null;
  #isKnownList = false;
  readonly #offsets = new Map<string, number[]>();

  read(): PlainYaml {
    const value: Record<string, unknown> = {};
    const comments: Record<string, string> = {};
    this.next();
    while (this.indent === 0) {
      const { key, rest } = this.key(this.start);
      if (this.#comments.length > 0) comments[key] = this.#takeComments();
      if (Object.hasOwn(value, keyInMemory(key))) this.giveUp();
      put(value, keyInMemory(key), this.#isListAtTop(rest) ? this.#topList(key) : this.value(rest, 0, 1));
    }
    if (this.indent !== -1) this.giveUp();
    if (this.#comments.length > 0) comments[''] = this.#takeComments();
    if (Object.keys(comments).length > 0) value[COMMENT_KEY] = comments;
    return { value, offsets: this.#offsets };
  }

  protected override comment(text: string): void {
    this.#comments.push(text);
  }

  protected override beforeEntry(): void {
    if (this.#comments.length === 0) return;
    if (this.#itemComments === null) this.giveUp();
    this.#itemComments?.push(this.#takeComments());
  }

  protected override nameOf(key: string, depth: number): string {
    return depth === 1 && this.#isKnownList ? keyInMemory(key) : key;
  }

  protected override plainKey(text: string): string {
    const key = readPlainScalar(text);
    return typeof key === 'string' ? key : this.giveUp();
  }

  #isListAtTop(rest: number): boolean {
    return rest === this.end && this.#peekList();
  }

  /** Whether the next line with content is an item of a list. Does not move the position. */
  #peekList(): boolean {
    let at = this.end + 1;
    for (;;) {
      if (at >= this.text.length) return false;
      let first = at;
      while (this.text.charCodeAt(first) === 32) first += 1;
      const code = this.text.charCodeAt(first);
      if (code === 10 || code === 13 || code === 35) {
        at = this.text.indexOf('\n', first) + 1;
        if (at === 0) return false;
        continue;
      }
      return code === 45 && this.text.charCodeAt(first + 1) === 32;
    }
  }

  #topList(key: string): unknown[] {
    const items: unknown[] = [];
    const offsets: number[] = [];
    this.#offsets.set(key, offsets);
    this.#isKnownList = isDesignList(key);
    this.next();
    const indent = this.indent;
    while (this.indent === indent && this.isDash()) {
      offsets.push(this.start);
      const itemComments = this.#comments.length > 0 ? [this.#takeComments()] : [];
      this.#itemComments = itemComments;
      const item = this.dashed(indent, 1);
      const comments = itemComments.filter((line) => line !== '');
      if (comments.length > 0) {
        if (!this.#isKnownList || item === null || typeof item !== 'object' || Array.isArray(item)) this.giveUp();
        (item as Record<string, unknown>)[COMMENT_KEY] = comments.join('\n');
      }
      items.push(item);
      this.#itemComments = null;
    }
    if (this.indent > 0) this.giveUp();
    return items;
  }

  #takeComments(): string {
    const text = this.#comments.join('\n');
    this.#comments = [];
    return text;
  }
}
