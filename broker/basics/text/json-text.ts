import { PrettyText } from './pretty-text.ts';

/**
 * The result of `formatJson`: the formatted text, or the syntax error. The JSON is never turned into objects, so
 * numbers keep every digit, repeated keys stay repeated, and no key can change a prototype.
 */
export type JsonReading =
  | { isJson: true; text: string; depth: number; isCut: boolean }
  | { isJson: false; problem: JsonProblem };

export interface JsonProblem {
  /** Index in the text, in UTF-16 units. */
  offset: number;
  /** The line number, from 1. */
  line: number;
  column: number;
  text: string;
}

export interface JsonLayout {
  /** Spaces per level; 0 writes one line. */
  indent: number;
  /** JSON that is nested deeper than this is an error, even if it is valid. */
  maxDepth: number;
  /**
   * The output is truncated after this many characters and marked as cut, but the rest of the input is still checked.
   */
  maxChars: number;
  /** Whether an object with the same key twice counts as an error, although JSON allows it. */
  hasUniqueKeys: boolean;
}

const LAYOUT: JsonLayout = { indent: 2, maxDepth: 512, maxChars: Infinity, hasUniqueKeys: false };

/**
 * Checks the text against RFC 8259 and formats it. Works in one pass, without recursion and without building the parsed
 * value, so it is safe for any input.
 *
 * The package jsonc-parser is not used: its parser recurses, and it reports an error inside a string at the string's
 * first character.
 */
export function formatJson(text: string, layout: Partial<JsonLayout> = {}): JsonReading {
  const { indent, maxDepth, maxChars, hasUniqueKeys } = { ...LAYOUT, ...layout };
  const out = new PrettyText({ indent, maxChars });
  const open: ('{' | '[')[] = [];
  /** The keys of each open object, if they must be unique. */
  const keys: Set<string>[] = [];
  let deepest = 0;
  let expects: Expects = 'value';
  let at = 0;

  for (;;) {
    at = afterSpace(text, at);
    const char = text[at];
    if (char === undefined) return expects === 'end' ? done() : problem(at, `${WANTED[expects]} is missing`);
    switch (expects) {
      case 'end':
        return problem(at, `there is extra text after the value: ${shown(text, at)}`);
      case 'colon':
        if (char !== ':') return problem(at, `a colon is missing before ${shown(text, at)}`);
        at += 1;
        expects = 'value';
        continue;
      case 'comma':
        if (char === ',') {
          at += 1;
          expects = open.at(-1) === '{' ? 'key' : 'value';
          continue;
        }
        if (!closes(char)) return problem(at, `a comma is missing before ${shown(text, at)}`);
        at += 1;
        continue;
      case 'first key':
      case 'first value':
        if (closes(char)) {
          at += 1;
          continue;
        }
        expects = expects === 'first key' ? 'key' : 'value';
        continue;
      case 'key': {
        if (char !== '"') return problem(at, `a key in double quotes is missing before ${shown(text, at)}`);
        const end = stringEnd(text, at);
        if (typeof end !== 'number') return problem(end.at, end.text);
        const key = text.slice(at, end);
        if (keys.at(-1)?.has(key)) return problem(at, `the key ${key} occurs twice in one object`);
        keys.at(-1)?.add(key);
        out.key(key);
        at = end;
        expects = 'colon';
        continue;
      }
      case 'value': {
        if (char === '{' || char === '[') {
          open.push(char);
          deepest = Math.max(deepest, open.length);
          if (open.length > maxDepth) return problem(at, `it has more than ${maxDepth} levels`);
          if (hasUniqueKeys) keys.push(new Set());
          out.open(char);
          at += 1;
          expects = char === '{' ? 'first key' : 'first value';
          continue;
        }
        const end = char === '"' ? stringEnd(text, at) : wordEnd(text, at);
        if (typeof end !== 'number') return problem(end.at, end.text);
        out.value(text.slice(at, end));
        at = end;
        expects = open.length === 0 ? 'end' : 'comma';
      }
    }
  }

  function closes(char: string): boolean {
    if (char !== (open.at(-1) === '{' ? '}' : ']')) return false;
    open.pop();
    keys.pop();
    out.close(char);
    expects = open.length === 0 ? 'end' : 'comma';
    return true;
  }

  function done(): JsonReading {
    return { isJson: true, text: out.text, depth: deepest, isCut: out.isCut };
  }

  function problem(offset: number, words: string): JsonReading {
    const before = text.slice(0, offset).split('\n');
    return {
      isJson: false,
      problem: { offset, line: before.length, column: (before.at(-1) ?? '').length + 1, text: words },
    };
  }
}

type Expects = 'value' | 'first value' | 'key' | 'first key' | 'colon' | 'comma' | 'end';

const WANTED: Record<Expects, string> = {
  value: 'a value',
  'first value': 'a value or ]',
  key: 'a key in double quotes',
  'first key': 'a key or }',
  colon: 'a colon',
  comma: 'a comma or a closing bracket',
  end: '',
};

function afterSpace(text: string, at: number): number {
  let i = at;
  for (;;) {
    const code = text.charCodeAt(i);
    if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) return i;
    i += 1;
  }
}

type Wrong = { at: number; text: string };

/**
 * Returns the index after the closing quote of the string that begins at `from`, or the syntax error in that string.
 */
function stringEnd(text: string, from: number): number | Wrong {
  let i = from + 1;
  for (;;) {
    const code = text.charCodeAt(i);
    if (code === 0x22) return i + 1;
    if (Number.isNaN(code)) return { at: from, text: 'a string has no closing quote' };
    if (code < 0x20) return { at: i, text: 'a string contains a control character; write it as an escape' };
    if (code === 0x5c) {
      const length = ESCAPE_LENGTH[text[i + 1] ?? ''];
      if (length === undefined) return { at: i, text: `\\${text[i + 1] ?? ''} is not an escape of JSON` };
      if (length === 6 && !/^[\da-fA-F]{4}$/.test(text.slice(i + 2, i + 6))) {
        return { at: i, text: '\\u needs four hexadecimal digits' };
      }
      i += length;
    } else i += 1;
  }
}

const ESCAPE_LENGTH: Record<string, number> = Object.assign(Object.create(null) as object, {
  '"': 2,
  '\\': 2,
  '/': 2,
  b: 2,
  f: 2,
  n: 2,
  r: 2,
  t: 2,
  u: 6,
});

const WORD = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;

function wordEnd(text: string, from: number): number | Wrong {
  WORD.lastIndex = from;
  if (!WORD.test(text)) return { at: from, text: `${shown(text, from)} is not a valid JSON value` };
  return WORD.lastIndex;
}

function shown(text: string, at: number): string {
  const word = /^[\w.+-]{1,20}/.exec(text.slice(at, at + 20))?.[0];
  return word ?? text.slice(at, at + 1);
}
