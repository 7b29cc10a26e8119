import { RepeatedWords } from './repeated-words.ts';
import { SeenKeys } from './seen-keys.ts';

/** Thrown if the text is not valid, or needs the full YAML parser. */
export class NotPlain extends Error {
  readonly offset: number;
  constructor(offset: number) {
    super(`not plain at ${offset}`);
    this.offset = offset;
  }
}

const DEPTH = 60;

/**
 * A fast reader for the common subset of YAML: indented maps and lists, plain and quoted scalars of one line, `|` text,
 * and lists and maps in brackets on one line. A full YAML parser needs ten times as long. For any other YAML this
 * reader throws `NotPlain`, so that the caller can use the full parser. A subclass must call `next()` before it reads,
 * and can override the hooks for comments, keys and scalars.
 */
export abstract class PlainReader {
  protected readonly text: string;
  /**
   * The line that is being read: its indentation (-1 after the last line), and the offsets of its first character and
   * its end.
   */
  protected indent = 0;
  protected start = 0;
  protected end = -1;
  /** The offset at which the last parsed flow value (a list or map in brackets, or a scalar in one) ends. */
  #flowEnd = 0;
  /**
   * Caches the last search for a colon: where it began, and the colon that it found. Without the cache, each line that
   * has no colon would scan the text again, up to a colon that may be far below.
   */
  #searched = { from: 0, colon: -2 };
  /**
   * For each nesting depth, the keys that earlier maps had. Most items of a list have the same keys, so recognising
   * them is faster than parsing them.
   */
  readonly #seenKeys: SeenKeys[] = [];
  readonly #words = new RepeatedWords();

  constructor(text: string) {
    this.text = text;
  }

  /** Called for each comment that is on a line of its own. */
  protected comment(_text: string): void {}

  /** Called before each entry of a map or list. */
  protected beforeEntry(): void {}

  /** Called after each entry of a map or list. */
  protected afterEntry(_holder: object, _key: string | number, _offset: number): void {}

  /** Returns the name under which a key is stored in the result. Subclasses can rename keys here. */
  protected nameOf(key: string, _depth: number): string {
    return key;
  }

  /** The value of a scalar without quotes; `undefined` if only the full parser can decide. */
  protected plain(from: number, end: number): unknown {
    return this.#words.read(this.text, from, end);
  }

  /** Returns the value to store for a quoted scalar. `text` is its content without the quotes. */
  protected quoted(text: string, _from: number): unknown {
    return text;
  }

  /** Returns the value to store for a key or list item that is left empty. */
  protected nothing(_at: number): unknown {
    return null;
  }

  /** Whether the current line has no value at the offset `at`. */
  protected isNothing(at: number): boolean {
    return at >= this.end;
  }

  /** Whether nothing else follows on the current line after a value that ends at the offset `at`. */
  protected isLast(at: number): boolean {
    return at === this.end;
  }

  /** Reads the value after a key or a dash. `rest` is the offset at which it starts on the current line. */
  protected value(rest: number, parent: number, depth: number): unknown {
    if (this.isNothing(rest)) return this.#below(rest, parent, depth, true);
    const code = this.text.charCodeAt(rest);
    if (code === 124 || code === 62) return this.#blockText(rest, parent);
    const value = this.#inline(rest);
    this.next();
    return value;
  }

  protected block(indent: number, depth: number): unknown {
    return this.isDash() ? this.#list(indent, depth) : this.#map(indent, depth);
  }

  /** Reads one list item, whose dash is at the start of the current line. */
  protected dashed(indent: number, depth: number): unknown {
    const rest = this.#skipSpaces(this.start + 1);
    const column = indent + (rest - this.start);
    if (this.isNothing(rest)) return this.#below(rest, indent, depth, false);
    if (!this.#isKey(rest)) return this.value(rest, indent, depth);
    this.start = rest;
    this.indent = column;
    return this.#map(column, depth);
  }

  protected isDash(): boolean {
    if (this.text.charCodeAt(this.start) !== 45) return false;
    const next = this.text.charCodeAt(this.start + 1);
    return next === 32 || next === 10 || next === 13 || this.start + 1 === this.text.length;
  }

  /** Reads the key at the offset `from`. `rest` is the offset at which the key's value starts. */
  protected key(from: number): { key: string; rest: number } {
    let key: string;
    let colon: number;
    if (isQuote(this.text.charCodeAt(from))) {
      const close = this.#closing(from);
      key = this.#unquoted(from, close);
      colon = close + 1;
      if (!this.#isColon(colon)) this.giveUp();
    } else {
      colon = this.#colon(from);
      if (colon === -1) this.giveUp();
      key = this.plainKey(this.text.slice(from, colon));
    }
    return { key, rest: this.#skipSpaces(colon + 1) };
  }

  protected abstract plainKey(text: string): string;

  /** Moves to the next line with content. At the end of the text, sets `indent` to -1. */
  protected next(): void {
    const { text } = this;
    let at = this.end + 1;
    if (at === 0 && text.charCodeAt(0) === 0xfeff) at = 1;
    for (;;) {
      if (at >= text.length) {
        this.indent = -1;
        this.start = this.end = text.length;
        return;
      }
      const start = this.#skipSpaces(at);
      let end = text.indexOf('\n', start);
      if (end === -1) end = text.length;
      const code = text.charCodeAt(start);
      if (start >= end || code === 13) {
        at = end + 1;
        continue;
      }
      if (code === 35) {
        this.comment(text.slice(start + (text.charCodeAt(start + 1) === 32 ? 2 : 1), end).trimEnd());
        at = end + 1;
        continue;
      }
      // Leave these cases to the full YAML parser: a tab, a directive, a document marker, or a line that ends with CR.
      if (code === 9 || code === 37 || text.charCodeAt(end - 1) === 13 || (start === at && isMarker(text, at))) {
        this.start = start;
        this.giveUp();
      }
      this.indent = start - at;
      this.start = start;
      this.end = end;
      return;
    }
  }

  protected giveUp(): never {
    throw new NotPlain(this.start);
  }

  /** Reads a value that starts on the line below its key or dash. */
  #below(at: number, parent: number, depth: number, isOfKey: boolean): unknown {
    if (depth > DEPTH) this.giveUp();
    this.next();
    if (this.indent > parent) return this.block(this.indent, depth + 1);
    // A list can have the same indentation as its key.
    if (isOfKey && this.indent === parent && this.isDash()) return this.#list(parent, depth + 1);
    return this.nothing(at);
  }

  #list(indent: number, depth: number): unknown[] {
    const items: unknown[] = [];
    while (this.indent === indent && this.isDash()) {
      this.beforeEntry();
      const { start } = this;
      items.push(this.dashed(indent, depth));
      this.afterEntry(items, items.length - 1, start);
    }
    if (this.indent > indent) this.giveUp();
    return items;
  }

  #map(indent: number, depth: number): Record<string, unknown> {
    const into: Record<string, unknown> = {};
    const seen = (this.#seenKeys[depth] ??= new SeenKeys());
    let keyIndex = 0;
    /**
     * Whether this map has a key that was not added to `seen`, such as a quoted key. If so, a key that `seen.find`
     * matches later in this map could be a duplicate of that key.
     */
    let hasOddKey = false;
    while (this.indent === indent && !this.isDash()) {
      this.beforeEntry();
      const { start } = this;
      const known = seen.find(this.text, start, keyIndex);
      if (known !== -1) {
        // Check for a duplicate only if `hasOddKey` is set. No other key can repeat here: `seen.keys` has each key
        // once, and within one map it is only searched forwards.
        const key = seen.keys[known] ?? '';
        if (hasOddKey && Object.hasOwn(into, key)) this.giveUp();
        keyIndex = known + 1;
        into[key] = this.value(this.#skipSpaces(start + key.length + 2), indent, depth);
        this.afterEntry(into, key, start);
        continue;
      }
      const isPlain = !isQuote(this.text.charCodeAt(start));
      const { key, rest } = this.key(start);
      const name = this.nameOf(key, depth);
      if (Object.hasOwn(into, name)) this.giveUp();
      if (isPlain && seen.add(key, keyIndex)) keyIndex += 1;
      else hasOddKey = true;
      put(into, name, this.value(rest, indent, depth));
      this.afterEntry(into, name, start);
    }
    if (this.indent > indent) this.giveUp();
    return into;
  }

  #isKey(from: number): boolean {
    const code = this.text.charCodeAt(from);
    if (isQuote(code)) return this.#isColon(this.#closing(from) + 1);
    if (code === 91 || code === 123 || code === 124 || code === 62) return false;
    return this.#colon(from) !== -1;
  }

  /** Whether this position has the colon of a key: a colon before a space or the end of the line. */
  #isColon(at: number): boolean {
    return this.text.charCodeAt(at) === 58 && (at + 1 === this.end || this.text.charCodeAt(at + 1) === 32);
  }

  /** The position of the colon after a plain key. */
  #colon(from: number): number {
    let colon = this.#colonFrom(from);
    while (colon !== -1 && colon < this.end) {
      if (this.#isColon(colon)) return colon;
      colon = this.#colonFrom(colon + 1);
    }
    return -1;
  }

  #colonFrom(from: number): number {
    const { from: before, colon } = this.#searched;
    if (colon !== -2 && before <= from && (colon === -1 || from <= colon)) return colon;
    this.#searched = { from, colon: this.text.indexOf(':', from) };
    return this.#searched.colon;
  }

  /** Reads a scalar, or a list or map in brackets, up to the end of the line. */
  #inline(from: number): unknown {
    const code = this.text.charCodeAt(from);
    if (code === 91 || code === 123) {
      const value = this.#flow(from, 0);
      if (!this.isLast(this.#flowEnd)) this.giveUp();
      return value;
    }
    if (isQuote(code)) {
      const close = this.#closing(from);
      if (!this.isLast(close + 1)) this.giveUp();
      return this.quoted(this.#unquoted(from, close), from);
    }
    // Read the scalar only to the end of this line. If it continues on a more deeply indented line, the caller notices
    // that indentation and leaves the value to the full YAML parser.
    const value = this.plain(from, this.end);
    if (value === undefined) this.giveUp();
    return value;
  }

  /** Reads a list or map in brackets. Sets `#flowEnd` to its end, as `#flowScalar` does. */
  #flow(from: number, depth: number): unknown {
    if (depth > DEPTH) this.giveUp();
    const isList = this.text.charCodeAt(from) === 91;
    const close = isList ? 93 : 125;
    let list: unknown[] = [];
    const map: Record<string, unknown> = {};
    let at = this.#skipSpaces(from + 1);
    while (this.text.charCodeAt(at) !== close) {
      const start = at;
      let key = '';
      if (!isList) {
        key = this.#flowKey(at);
        if (Object.hasOwn(map, key) || this.text.charCodeAt(this.#flowEnd + 1) !== 32) this.giveUp();
        at = this.#skipSpaces(this.#flowEnd + 1);
      }
      const code = this.text.charCodeAt(at);
      const value = code === 91 || code === 123 ? this.#flow(at, depth + 1) : this.#flowScalar(at);
      // Create the list with its first item to save memory: a `push` on an empty array allocates 17 slots, and most
      // lists have one item.
      if (isList && list.length === 0) list = [value];
      else if (isList) list.push(value);
      else put(map, key, value);
      this.afterEntry(isList ? list : map, isList ? list.length - 1 : key, start);
      at = this.#skipSpaces(this.#flowEnd);
      if (this.text.charCodeAt(at) === 44) at = this.#skipSpaces(at + 1);
      else if (this.text.charCodeAt(at) !== close) this.giveUp();
      if (at >= this.end) this.giveUp();
    }
    this.#flowEnd = at + 1;
    return isList ? list : map;
  }

  #flowKey(from: number): string {
    let key: string;
    if (isQuote(this.text.charCodeAt(from))) {
      const close = this.#closing(from);
      this.#flowEnd = close + 1;
      key = this.#unquoted(from, close);
    } else key = this.plainKey(this.text.slice(from, this.#endOfFlowScalar(from)));
    if (this.text.charCodeAt(this.#flowEnd) !== 58) this.giveUp();
    return key;
  }

  #flowScalar(from: number): unknown {
    if (isQuote(this.text.charCodeAt(from))) {
      const close = this.#closing(from);
      this.#flowEnd = close + 1;
      return this.quoted(this.#unquoted(from, close), from);
    }
    const last = this.#endOfFlowScalar(from);
    const value = last === from ? undefined : this.plain(from, last);
    if (value === undefined) this.giveUp();
    return value;
  }

  /**
   * Returns the offset at which the text of a scalar inside brackets ends. Sets `#flowEnd` to the offset of the
   * delimiter after the scalar.
   */
  #endOfFlowScalar(from: number): number {
    let end = from;
    for (; end < this.end; end += 1) {
      const code = this.text.charCodeAt(end);
      if (code === 44 || code === 93 || code === 125 || code === 91 || code === 123) break;
      if (code === 58 && this.text.charCodeAt(end + 1) === 32) break;
    }
    this.#flowEnd = end;
    let last = end;
    while (last > from && this.text.charCodeAt(last - 1) === 32) last -= 1;
    return last;
  }

  #skipSpaces(at: number): number {
    while (this.text.charCodeAt(at) === 32) at += 1;
    return at;
  }

  #closing(from: number): number {
    const quote = this.text.charCodeAt(from);
    for (let at = from + 1; at < this.end; at += 1) {
      const code = this.text.charCodeAt(at);
      if (code === 92 && quote === 34) at += 1;
      else if (code !== quote) continue;
      else if (quote === 39 && this.text.charCodeAt(at + 1) === 39) at += 1;
      else return at;
    }
    return this.giveUp();
  }

  #unquoted(from: number, close: number): string {
    const inner = this.text.slice(from + 1, close);
    if (this.text.charCodeAt(from) === 39) return inner.replaceAll("''", "'");
    if (!inner.includes('\\')) return inner;
    try {
      return JSON.parse(`"${inner}"`) as string;
    } catch {
      // The text has an escape that JSON does not have, so the full YAML parser must read it.
      return this.giveUp();
    }
  }

  /** Reads a block scalar: the lines below `|` or `>` that are indented more than its key. */
  #blockText(rest: number, parent: number): unknown {
    const mark = this.text.slice(rest, this.end);
    if (!/^[|>]-?$/.test(mark)) this.giveUp();
    let indent = -1;
    const lines: string[] = [];
    let at = this.end + 1;
    while (at < this.text.length) {
      let end = this.text.indexOf('\n', at);
      if (end === -1) end = this.text.length;
      const line = this.text.slice(at, end);
      if (line.includes('\r')) this.giveUp();
      const depth = line.search(/[^ ]/);
      if (depth === -1) {
        if (line !== '') this.giveUp();
        lines.push('');
      } else {
        // The first line sets the indentation.
        if (indent === -1 && depth > parent) indent = depth;
        if (indent === -1 || depth < indent) break;
        lines.push(line.slice(indent));
      }
      at = end + 1;
    }
    while (lines.at(-1) === '') lines.pop();
    if (lines.length === 0 || lines[0] === '') this.giveUp();
    this.end = at - 1;
    this.next();
    const text = lines.join('\n');
    return this.quoted((mark.startsWith('>') ? this.#folded(text) : text) + (mark.length === 1 ? '\n' : ''), rest);
  }

  /**
   * Folds lines into one; an empty line between them becomes a line break. Gives up (throws `NotPlain`) if a line is
   * indented more deeply: YAML does not fold such lines, and only the full parser handles them.
   */
  #folded(text: string): string {
    if (/^[ \t]/m.test(text)) this.giveUp();
    return text.replaceAll(/\n+/g, (breaks) => (breaks.length === 1 ? ' ' : breaks.slice(1)));
  }
}

/** Whether a line begins with `---` or `...`, which separate documents. */
function isMarker(text: string, at: number): boolean {
  const code = text.charCodeAt(at);
  if (code !== 45 && code !== 46) return false;
  const after = text.charCodeAt(at + 3);
  return text.charCodeAt(at + 1) === code && text.charCodeAt(at + 2) === code && (after <= 32 || at + 3 >= text.length);
}

function isQuote(code: number): boolean {
  return code === 34 || code === 39;
}

/** Sets a property, also if its name is `__proto__`. */
export function put(into: Record<string, unknown>, key: string, value: unknown): void {
  if (key === '__proto__') {
    Object.defineProperty(into, key, { value, enumerable: true, configurable: true, writable: true });
  } else into[key] = value;
}
