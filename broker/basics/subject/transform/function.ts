/**
 * A token in the destination of a subject mapping, a subject transform or a republish: a literal, or one of the
 * functions of nats-server (server/subject_transform.go). A function is a whole token. In its name, the first letter of
 * each word can be upper or lower case, and the other letters must be lower case. `$1` is the older form of
 * `{{wildcard(1)}}`.
 */
export type TransformFunction =
  | { fn: 'literal'; text: string }
  | { fn: 'wildcard'; wildcard: number }
  | { fn: 'partition'; buckets: number; wildcards: number[] }
  | { fn: 'random'; buckets: number }
  | { fn: 'split'; wildcard: number; separator: string }
  | {
      fn: 'splitFromLeft' | 'splitFromRight' | 'sliceFromLeft' | 'sliceFromRight' | 'left' | 'right';
      wildcard: number;
      size: number;
    };

export type TransformFunctionName = TransformFunction['fn'];

/** Why the server refuses a destination token. */
export type FunctionProblem = 'unknown-function' | 'too-few-arguments' | 'too-many-arguments' | 'invalid-argument';

/**
 * The function names with their patterns, in the order in which the server tries them. The first one that matches the
 * token is used.
 */
const NAMES: readonly [TransformFunctionName, RegExp][] = [
  ['wildcard', /\{\{\s*[wW]ildcard\s*\((.*)\)\s*\}\}/],
  ['partition', /\{\{\s*[pP]artition\s*\((.*)\)\s*\}\}/],
  ['splitFromLeft', /\{\{\s*[sS]plit[fF]rom[lL]eft\s*\((.*)\)\s*\}\}/],
  ['splitFromRight', /\{\{\s*[sS]plit[fF]rom[rR]ight\s*\((.*)\)\s*\}\}/],
  ['sliceFromLeft', /\{\{\s*[sS]lice[fF]rom[lL]eft\s*\((.*)\)\s*\}\}/],
  ['sliceFromRight', /\{\{\s*[sS]lice[fF]rom[rR]ight\s*\((.*)\)\s*\}\}/],
  ['right', /\{\{\s*[rR]ight\s*\((.*)\)\s*\}\}/],
  ['left', /\{\{\s*[lL]eft\s*\((.*)\)\s*\}\}/],
  ['split', /\{\{\s*[sS]plit\s*\((.*)\)\s*\}\}/],
  ['random', /\{\{\s*[rR]andom\s*\((.*)\)\s*\}\}/],
];
const MAX_INT32 = 2 ** 31 - 1;

/** Parses one token of a destination into a function or a literal, or returns why the server would refuse it. */
export function readFunction(token: string): TransformFunction | FunctionProblem {
  if (token.length > 1 && token.startsWith('$')) {
    const wildcard = integer(token.slice(1));
    return wildcard === null ? { fn: 'literal', text: token } : { fn: 'wildcard', wildcard };
  }
  if (token.length <= 4 || !token.startsWith('{{') || !token.endsWith('}}')) return { fn: 'literal', text: token };
  for (const [name, form] of NAMES) {
    const inner = form.exec(token)?.[1];
    if (inner !== undefined) return withArguments(name, inner.split(/,\s*/));
  }
  return 'unknown-function';
}

function withArguments(fn: TransformFunctionName, args: readonly string[]): TransformFunction | FunctionProblem {
  const [first = '', second] = args;
  switch (fn) {
    case 'wildcard': {
      if (args.length === 1 && first === '') return 'too-few-arguments';
      if (args.length > 1) return 'too-many-arguments';
      const wildcard = integer(trimmed(first));
      return wildcard === null ? 'invalid-argument' : { fn, wildcard };
    }
    case 'partition': {
      const [buckets, ...wildcards] = args.map((arg) => integer(trimmed(arg)));
      if (buckets === null || buckets === undefined || buckets > MAX_INT32) return 'invalid-argument';
      if (wildcards.includes(null)) return 'invalid-argument';
      return { fn, buckets, wildcards: wildcards as number[] };
    }
    case 'random': {
      if (args.length !== 1) return 'too-few-arguments';
      const buckets = integer(trimmed(first));
      return buckets === null || buckets > MAX_INT32 ? 'invalid-argument' : { fn, buckets };
    }
    case 'split': {
      if (second === undefined) return 'too-few-arguments';
      if (args.length > 2) return 'too-many-arguments';
      const wildcard = integer(trimmed(first));
      if (wildcard === null || second.includes(' ') || second.includes('.')) return 'invalid-argument';
      return { fn, wildcard, separator: second };
    }
    case 'literal':
      return 'unknown-function';
    default: {
      if (second === undefined) return 'too-few-arguments';
      if (args.length > 2) return 'too-many-arguments';
      const wildcard = integer(trimmed(first));
      const size = integer(trimmed(second));
      if (wildcard === null || size === null || Math.abs(size) > MAX_INT32) return 'invalid-argument';
      return { fn, wildcard, size };
    }
  }
}

/** Trims spaces but no other whitespace, like the server. */
function trimmed(text: string): string {
  return text.replace(/^ +| +$/g, '');
}

/** Parses a number like Go's Atoi: an optional sign and digits. */
function integer(text: string): number | null {
  if (!/^[+-]?\d+$/.test(text)) return null;
  const value = Number(text);
  return Number.isSafeInteger(value) ? value : null;
}
