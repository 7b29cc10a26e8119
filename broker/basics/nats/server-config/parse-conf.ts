/** The position of a value in the text. */
interface Span {
  start: number;
  end: number;
}

/** A parsed value of nats-server.conf. Numbers, sizes and durations have the kind `text`. */
export type ConfNode =
  | (Span & { kind: 'text'; value: string })
  | (Span & { kind: 'flag'; value: boolean })
  | (Span & { kind: 'list'; items: ConfNode[] })
  | ConfBlock
  /** `target` is `null` if the text does not define the variable. The server then reads it from its environment. */
  | (Span & { kind: 'variable'; name: string; target: ConfNode | null });

/** A map, or the whole file. A key can occur twice. */
export interface ConfBlock extends Span {
  kind: 'map';
  entries: { key: string; start: number; value: ConfNode }[];
}

export interface ConfProblem {
  offset: number;
  text: string;
}

const MAX_DEPTH = 100;
const ESCAPES: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', '"': '"', '\\': '\\' };

/**
 * Parses the text of a nats-server.conf (conf/lex.go in nats-server). An `include` is returned as an ordinary entry,
 * and the included file is not read.
 */
export function parseConf(text: string): ConfBlock | ConfProblem {
  try {
    return new ConfParser(text).map(0, '');
  } catch (error) {
    if (error instanceof ConfSyntaxError) return { offset: error.offset, text: error.message };
    throw error;
  }
}

/**
 * Follows a variable to its value. Any other node, and a variable that the text does not define, is returned unchanged.
 */
export function resolved(node: ConfNode): ConfNode {
  return node.kind === 'variable' && node.target !== null ? resolved(node.target) : node;
}

class ConfSyntaxError extends Error {
  readonly offset: number;
  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

class ConfParser {
  readonly #text: string;
  #at = 0;
  /** The maps that enclose the current position, outermost first. A variable refers to a key of one of these maps. */
  readonly #scopes: Map<string, ConfNode>[] = [];

  constructor(text: string) {
    this.#text = text;
  }

  /** @param close the closing brace; empty for the whole file */
  map(start: number, close: '}' | ''): ConfBlock {
    const entries: ConfBlock['entries'] = [];
    const scope = new Map<string, ConfNode>();
    this.#scopes.push(scope);
    if (this.#scopes.length > MAX_DEPTH) throw new ConfSyntaxError(this.#at, `More than ${MAX_DEPTH} levels`);
    for (;;) {
      this.#match(/(?:[\s,;]|#.*|\/\/.*)*/y);
      if (this.#at >= this.#text.length) {
        if (close === '') break;
        throw new ConfSyntaxError(start + 1, 'This map has no closing brace');
      }
      if (close !== '' && this.#take(close)) break;
      const entry = this.#at;
      // As in JSON, the options of the file can be enclosed in braces.
      if (close === '' && this.#take('{')) {
        const inner = this.map(entry, '}').entries;
        for (const { key, value } of inner) scope.set(key, value);
        entries.push(...inner);
        continue;
      }
      const key = this.#key();
      const value = this.#value();
      scope.set(key, value);
      entries.push({ key, start: entry, value });
    }
    this.#scopes.pop();
    return { kind: 'map', entries, start, end: this.#at };
  }

  #list(start: number): ConfNode {
    const items: ConfNode[] = [];
    for (;;) {
      this.#match(/(?:[\s,]|#.*|\/\/.*)*/y);
      if (this.#take(']')) return { kind: 'list', items, start, end: this.#at };
      if (this.#at >= this.#text.length) throw new ConfSyntaxError(start + 1, 'This list has no closing bracket');
      items.push(this.#value());
    }
  }

  #key(): string {
    const start = this.#at;
    const [, double, single, bare] = this.#match(/"([^"]*)"|'([^']*)'|([^\s=:{}[\]"',]+)/y) ?? [];
    const key = double ?? single ?? bare;
    if (key === undefined) throw new ConfSyntaxError(start, 'The name of an option was expected here');
    this.#match(/\s*[=:]?\s*/y);
    return key;
  }

  #value(): ConfNode {
    const start = this.#at;
    if (this.#take('{')) return this.map(start, '}');
    if (this.#take('[')) return this.#list(start);
    const quoted = this.#quoted();
    if (quoted !== null) return { kind: 'text', value: quoted, start, end: this.#at };
    const bare = this.#match(/[^\s,;\]}]+/y)?.[0];
    if (bare === undefined) throw new ConfSyntaxError(start, 'A value was expected here');
    const end = this.#at;
    if (/^(?:true|yes|on)$/i.test(bare)) return { kind: 'flag', value: true, start, end };
    if (/^(?:false|no|off)$/i.test(bare)) return { kind: 'flag', value: false, start, end };
    const name = bare.slice(1);
    const target = bare.startsWith('$') ? this.#scopes.findLast((scope) => scope.has(name))?.get(name) : undefined;
    const isVariable = target !== undefined || /^\$[A-Za-z_]\w*$/.test(bare);
    return isVariable
      ? { kind: 'variable', name, target: target ?? null, start, end }
      : { kind: 'text', value: bare, start, end };
  }

  /** Reads a text in quotes, or a block of lines in parentheses; `null` if neither begins here. */
  #quoted(): string | null {
    const block = this.#match(/\(([^]*?)\n\)/y);
    if (block !== null) return block[1] ?? '';
    const quoted = this.#match(/"((?:[^"\\]|\\[^])*)"|'([^']*)'/y);
    return quoted === null ? null : (quoted[2] ?? unescape(quoted[1] ?? ''));
  }

  #match(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text);
    if (found !== null) this.#at = pattern.lastIndex;
    return found;
  }

  #take(character: string): boolean {
    if (this.#text[this.#at] !== character) return false;
    this.#at += 1;
    return true;
  }
}

function unescape(text: string): string {
  return text.replace(/\\(?:x([0-9a-f]{2})|([^]))/gi, (whole, hex?: string, letter = '') =>
    hex === undefined ? (ESCAPES[letter] ?? whole) : String.fromCharCode(Number.parseInt(hex, 16)),
  );
}
