import {
  isMap,
  isScalar,
  isSeq,
  type Pair,
  type Scalar,
  type YAMLMap,
  type YAMLSeq,
} from '#basics/yaml/syntax-tree.ts';
import { parseTypedYaml } from '#basics/yaml/typed-yaml.ts';
import { mapLines } from './print.ts';
import { writeScalar } from './write-scalar.ts';

/** A replacement of the text between two offsets. Edits do not overlap. */
interface Edit {
  from: number;
  to: number;
  text: string;
}

type Named = { name: string };

/** Thrown when a change cannot be made by editing only the affected lines. */
class TooMuch extends Error {}

/**
 * Edits the YAML lines of one value so that they have the value `after`. Comments, quotes, empty lines and all other
 * formatting stay. Returns `null` if editing only the affected lines cannot make the change.
 *
 * @param lines the lines of a field with its value, or of one item of a list
 * @param before the value that these lines have now, in its file form
 */
export function patchYaml(lines: readonly string[], before: unknown, after: unknown): string[] | null {
  const text = lines.join('\n');
  const { contents, errors } = parseTypedYaml(text);
  if (errors.length > 0) return null;
  const node = isSeq(contents) ? contents.items[0] : isMap(contents) ? contents.items[0]?.value : null;
  const edits: Edit[] = [];
  try {
    new Patch(text, edits).value(node, before, after, false);
  } catch (error) {
    if (error instanceof TooMuch) return null;
    throw error;
  }
  let patched = text;
  // If two insertions have the same offset, apply the later one first, so that its text ends up after that of the
  // earlier one.
  for (const { from, to, text: next } of edits.toReversed().toSorted((a, b) => b.from - a.from || b.to - a.to))
    patched = patched.slice(0, from) + next + patched.slice(to);
  return patched.split('\n');
}

class Patch {
  readonly #text: string;
  readonly #edits: Edit[];

  constructor(text: string, edits: Edit[]) {
    this.#text = text;
    this.#edits = edits;
  }

  value(node: unknown, before: unknown, after: unknown, isFlow: boolean): void {
    if (isSame(before, after)) return;
    if (isMap(node) && isRecord(before) && isRecord(after))
      this.#map(node, before, after, isFlow || node.flow === true);
    else if (isSeq(node) && Array.isArray(before) && Array.isArray(after))
      this.#list(node, before, after, isFlow || node.flow === true);
    else if (isScalar(node) && !isContainer(after)) this.#scalar(node, after, isFlow);
    else throw new TooMuch();
  }

  /** Replaces a scalar value, and keeps its style of quotes. */
  #scalar(node: Scalar, after: unknown, isFlow: boolean): void {
    const from = startOfNode(node);
    const put = (text: string): void => this.#edit(from, this.#endOf(node), text);
    if (typeof after === 'string' && after.includes('\n')) {
      if (isFlow) throw new TooMuch();
      const [head = '', ...lines] = mapLines('x', after);
      const before = this.#text.slice(this.#lineStart(from), from);
      const indent = ' '.repeat(/^ *(?:- +)*/.exec(before)?.[0].length ?? 0);
      return put(head.slice('x: '.length) + lines.map((line) => (line === '' ? '\n' : `\n${indent}${line}`)).join(''));
    }
    const written = isFlow ? flowText(after) : writeScalar(after as string);
    if (typeof after !== 'string') return put(written);
    if (node.type === 'QUOTE_SINGLE' && !after.includes("'")) return put(`'${after}'`);
    put(node.type === 'QUOTE_DOUBLE' && !written.startsWith('"') ? JSON.stringify(after) : written);
  }

  #map(node: YAMLMap, before: Record<string, unknown>, after: Record<string, unknown>, isFlow: boolean): void {
    const pairs = new Map(node.items.map((pair) => [isScalar(pair.key) ? String(pair.key.value) : '', pair]));
    const keys = Object.keys(after).filter((key) => after[key] !== undefined);
    if (keys.length === 0 || pairs.size !== node.items.length) throw new TooMuch();
    for (const [key, pair] of pairs) if (after[key] === undefined) this.#remove(node, pair, isFlow, keys);
    let last: Pair | undefined;
    const added = new Map<Pair, string[]>();
    for (const key of keys) {
      const pair = pairs.get(key);
      if (pair !== undefined) this.value(pair.value, before[key], after[key], isFlow);
      else {
        // Insert a new field after the field that precedes it in the usual order.
        const anchor = last ?? node.items[0];
        if (anchor === undefined) throw new TooMuch();
        added.set(anchor, [...(added.get(anchor) ?? []), key]);
      }
      last = pair ?? last;
    }
    for (const [pair, names] of added) {
      if (after[keyOf(pair)] === undefined) throw new TooMuch();
      if (isFlow) {
        const written = names.map((key) => `, ${flowText(key)}: ${flowText(after[key])}`);
        this.#edit(this.#end(pair), this.#end(pair), written.join(''));
      } else
        this.#addLines(
          this.#end(pair),
          startOf(pair),
          names.flatMap((key) => mapLines(key, after[key])),
        );
    }
  }

  #remove(node: YAMLMap, pair: Pair, isFlow: boolean, kept: readonly string[]): void {
    const at = node.items.indexOf(pair);
    const next = node.items[at + 1];
    const [from, to] = [startOf(pair), this.#end(pair)];
    if (isFlow) {
      const previous = node.items[at - 1];
      const isInside = node.items.slice(at + 1).some((later) => kept.includes(keyOf(later)));
      if (next !== undefined && isInside) this.#edit(from, startOf(next), '');
      else if (previous !== undefined) this.#edit(this.#end(previous), to, '');
      else throw new TooMuch();
    } else if (at > 0) this.#removeLines(from, to);
    else if (next !== undefined && /^[^\n]*\n *$/.test(this.#text.slice(to, startOf(next))))
      this.#edit(from, startOf(next), '');
    else throw new TooMuch();
  }

  /**
   * Patches a list. Pairs old and new items by their `name` field if all have one and the list is in block style.
   * Otherwise compares the items by value.
   */
  #list(node: YAMLSeq, before: readonly unknown[], after: readonly unknown[], isFlow: boolean): void {
    if (isFlow && (before.length === 0 || after.length === 0))
      return this.#edit(startOfNode(node), this.#endOf(node), flowText(after));
    if (node.items.length !== before.length || after.length === 0) throw new TooMuch();
    if (!isFlow && [...before, ...after].every(isNamed))
      return this.#namedList(node, before as Named[], after as Named[]);
    if (before.length === after.length) {
      for (const [at, item] of node.items.entries()) this.value(item, before[at], after[at], isFlow);
      return;
    }
    let from = 0;
    while (from < before.length && from < after.length && isSame(before[from], after[from])) from += 1;
    let end = 0;
    const max = Math.min(before.length, after.length) - from;
    while (end < max && isSame(before.at(-1 - end), after.at(-1 - end))) end += 1;
    const gone = node.items.slice(from, node.items.length - end);
    const added = after.slice(from, after.length - end);
    const [first] = node.items;
    if (first === undefined) throw new TooMuch();
    if (isFlow) {
      const items = added.map(flowText);
      const previous = node.items[from - 1];
      const next = node.items[node.items.length - end];
      if (gone.length > 0) {
        const text = items.join(', ');
        const isLast = text === '' && next === undefined;
        const start = isLast && previous !== undefined ? this.#endOf(previous) : startOfNode(gone[0]);
        const stop = text === '' && next !== undefined ? startOfNode(next) : this.#endOf(gone.at(-1));
        this.#edit(start, stop, text);
      } else if (previous !== undefined) {
        const anchor = this.#endOf(previous);
        this.#edit(anchor, anchor, items.map((item) => `, ${item}`).join(''));
      } else this.#edit(startOfNode(first), startOfNode(first), items.map((item) => `${item}, `).join(''));
      return;
    }
    for (const item of gone) this.#removeLines(startOfNode(item), this.#endOf(item));
    if (added.length === 0) return;
    const anchor = node.items[from - 1] ?? node.items[0];
    if (from === 0 || added.some(isContainer)) throw new TooMuch();
    const dash = this.#text.lastIndexOf('-', startOfNode(anchor));
    this.#addLines(
      this.#endOf(anchor),
      dash,
      added.map((item) => `- ${writeScalar(item as string)}`),
    );
  }

  /** Patches a block-style list whose items all have a `name` field, such as a design's `services`. */
  #namedList(node: YAMLSeq, before: readonly Named[], after: readonly Named[]): void {
    const has = (items: readonly Named[], item: Named | undefined): boolean =>
      items.some(({ name }) => name === item?.name);
    let next = 0;
    let last: unknown;
    for (const [at, item] of node.items.entries()) {
      // Treat an item as renamed if its name is missing from the new list, and the item in its place has a name that
      // the old list lacks.
      const isRenamed = !has(after, before[at]) && next < after.length && !has(before, after[next]);
      if (isRenamed || before[at]?.name === after[next]?.name) {
        this.value(item, before[at], after[next], false);
        next += 1;
      } else this.#removeLines(startOfNode(item), this.#endOf(item));
      last = item;
    }
    const isFlow = isMap(last) && last.flow === true;
    const lines = after.slice(next).flatMap((item) => {
      const own = isFlow ? [flowText(item)] : Object.entries(item).flatMap(([key, value]) => mapLines(key, value));
      return own.map((line, at) => (line === '' ? '' : `${at === 0 ? '-' : ' '} ${line}`));
    });
    this.#addLines(this.#endOf(last), this.#text.lastIndexOf('-', startOfNode(last)), lines);
  }

  /** Inserts lines after the line that contains the offset `after`, and after that line's comment. */
  #addLines(after: number, column: number, lines: readonly string[]): void {
    const end = this.#text.indexOf('\n', after);
    const indent = ' '.repeat(column - this.#lineStart(column));
    const anchor = end < 0 ? this.#text.length : end;
    this.#edit(anchor, anchor, lines.map((line) => (line === '' ? '\n' : `\n${indent}${line}`)).join(''));
  }

  #removeLines(from: number, to: number): void {
    const end = this.#text.indexOf('\n', to);
    const start = this.#lineStart(from);
    if (start === 0) throw new TooMuch();
    this.#edit(start - 1, end < 0 ? this.#text.length : end, '');
  }

  #lineStart(at: number): number {
    return this.#text.lastIndexOf('\n', at - 1) + 1;
  }

  #end(pair: Pair): number {
    return pair.value === null ? startOf(pair) : this.#endOf(pair.value);
  }

  /** The end offset of a value, without the comment and the empty lines after it. */
  #endOf(node: unknown): number {
    const end = (node as { range?: readonly number[] }).range?.[1] ?? 0;
    return this.#text.slice(0, end).trimEnd().length;
  }

  #edit(from: number, to: number, text: string): void {
    this.#edits.push({ from, to, text });
  }
}

/** Formats a value in YAML's flow style: in brackets, on one line. */
function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(', ')}]`;
  if (!isRecord(value)) return writeScalar(value as string, true);
  const parts = Object.entries(value).filter(([, one]) => one !== undefined);
  return parts.length === 0
    ? '{}'
    : `{ ${parts.map(([key, one]) => `${flowText(key)}: ${flowText(one)}`).join(', ')} }`;
}

function keyOf(pair: Pair): string {
  return isScalar(pair.key) ? String(pair.key.value) : '';
}

function startOf(pair: Pair): number {
  return startOfNode(pair.key);
}

function startOfNode(node: unknown): number {
  return (node as { range?: readonly number[] } | undefined)?.range?.[0] ?? 0;
}

function isNamed(value: unknown): value is Named {
  return isRecord(value) && typeof value['name'] === 'string';
}

function isContainer(value: unknown): boolean {
  return value !== null && typeof value === 'object';
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return isContainer(value) && !Array.isArray(value);
}

function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!isContainer(a) || !isContainer(b) || Array.isArray(a) !== Array.isArray(b)) return false;
  const [one, other] = [a as Record<string, unknown>, b as Record<string, unknown>];
  const keys = new Set([...Object.keys(one), ...Object.keys(other)]);
  return [...keys].every((key) => isSame(one[key], other[key]));
}
