import type { ParsedKey } from './parsed-key.ts';

/** The columns of a `KeyTable`, which can be transferred to another thread without copying. */
export interface KeyColumns {
  /** Three parts for each key: its name, its value, and its other fields as JSON. */
  bytes: Uint8Array<ArrayBuffer>;
  /** Where the parts in `bytes` end: three for each key. */
  ends: Uint32Array<ArrayBuffer>;
  /** The line number of each key; 0 if the format has no lines. */
  lines: Uint32Array<ArrayBuffer>;
}

/**
 * Stores the parsed keys of an import file in three typed arrays. As separate objects, a million keys would need ten
 * times as much memory.
 */
export class KeyTable implements Iterable<ParsedKey> {
  readonly columns: KeyColumns;
  readonly #bytes: Buffer;

  constructor(columns: KeyColumns) {
    this.columns = columns;
    this.#bytes = Buffer.from(columns.bytes.buffer);
  }

  static of(keys: readonly ParsedKey[]): KeyTable {
    const rests = keys.map(restOf);
    const size = keys.reduce((sum, { key, value }, i) => {
      return sum + Buffer.byteLength(key) + value.length + Buffer.byteLength(rests[i] ?? '');
    }, 0);
    const bytes = Buffer.from(new ArrayBuffer(size));
    const ends = new Uint32Array(keys.length * 3);
    const lines = new Uint32Array(keys.length);
    let at = 0;
    for (const [i, { key, value, line }] of keys.entries()) {
      at += bytes.write(key, at);
      ends[i * 3] = at;
      bytes.set(value, at);
      at += value.length;
      ends[i * 3 + 1] = at;
      at += bytes.write(rests[i] ?? '', at);
      ends[i * 3 + 2] = at;
      lines[i] = line ?? 0;
    }
    return new KeyTable({ bytes: new Uint8Array(bytes.buffer), ends, lines });
  }

  get length(): number {
    return this.columns.lines.length;
  }

  nameAt(i: number): string {
    return this.#bytes.toString('utf8', this.#end(i * 3 - 1), this.#end(i * 3));
  }

  /** Returns the key at index `i`. Throws a RangeError if there is none. */
  at(i: number): ParsedKey {
    const line = this.columns.lines[i];
    if (line === undefined) throw new RangeError(`there is no key ${i}`);
    const [from, to, end] = [this.#end(i * 3), this.#end(i * 3 + 1), this.#end(i * 3 + 2)];
    const rest = end === to ? {} : (JSON.parse(this.#bytes.toString('utf8', to, end)) as Partial<ParsedKey>);
    // Copy the value, because a view into the buffer would keep the whole table in memory.
    const value = new Uint8Array(this.#bytes.subarray(from, to));
    return { key: this.nameAt(i), does: 'put', value, line: line === 0 ? null : line, ...rest };
  }

  *[Symbol.iterator](): Generator<ParsedKey> {
    for (let i = 0; i < this.length; i += 1) yield this.at(i);
  }

  #end(part: number): number {
    return this.columns.ends[part] ?? 0;
  }
}

/** The rarely used fields of a key as JSON; empty for most keys. */
function restOf({ key: _key, value: _value, line: _line, does, ...rest }: ParsedKey): string {
  const others = does === 'put' ? rest : { ...rest, does };
  return Object.values(others).every((value) => value === undefined) ? '' : JSON.stringify(others);
}
