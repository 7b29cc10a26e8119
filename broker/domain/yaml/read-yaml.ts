import { visit, type Document, type Scalar } from 'yaml';
import { boundedDataOf, findAliasCycle, findDeepBracket, MAX_DEPTH } from './bounded-data.ts';
import { jsonPositions, yamlPositions } from './key-positions.ts';
import { parseYamlDocuments } from './parse-yaml.ts';
import { readPlainData, tryPlainData, type KeyPositions } from './plain-data.ts';
import { jsonAsWritten, keyAsWritten, losesSpelling, spellingsOf, textAsWritten, type Spellings } from './spelling.ts';
import { parseTypedYaml } from './typed-yaml.ts';

/** A syntax error in a YAML or JSON text. */
export interface TextProblem {
  offset: number;
  text: string;
}

/** The values of all documents in a text, with their places and spellings. A text with problems has no values. */
export interface TextDocuments {
  values: unknown[];
  problems: TextProblem[];
  /** Where a key of a map or an item of a list begins in the text; `null` if it is unknown. */
  offsetOf(holder: unknown, key: string | number): number | null;
  /** The source text of `holder[key]`, such as `007`, if it is a number or a boolean; otherwise `null`. */
  writtenOf(holder: unknown, key: string | number): string | null;
}

interface ReadOptions {
  /** Reads one document with `parseTypedYaml`, and never with a fast reader, so that it has a syntax tree. */
  isTyped?: boolean;
  /** Names the keys of a syntax tree. By default, `keyAsWritten`. */
  key?: (key: Scalar) => unknown;
  /** Changes the value of each YAML document. A text that `JSON.parse` has read is left as it is. */
  revive?: (value: unknown) => unknown;
}

/** What each parser supplies. Most callers need no places and spellings, so they are found on first use. */
interface Parsed {
  values: unknown[];
  problems?: TextProblem[];
  trees?: Document.Parsed[];
  positions(): KeyPositions;
  /** A copy of `values` in which each number and boolean is its source text. */
  asWritten(): unknown[];
}

/**
 * Reads a YAML or JSON text with the fastest parser that can, and returns problems instead of throwing. Keys stay as
 * they are written, and `<<` merges maps unless the text `isTyped`. `trees` is empty unless the full parser has run.
 */
export function readYaml(text: string, options: ReadOptions = {}): TextDocuments & { trees: Document.Parsed[] } {
  const parsed = parse(text, { isTyped: false, key: keyAsWritten, revive: (value) => value, ...options });
  const { values, problems = [], trees = [] } = parsed;
  let positions: KeyPositions | undefined;
  let spellings: Spellings | undefined;
  return {
    values,
    problems,
    trees,
    offsetOf(holder, key) {
      if (holder === null || typeof holder !== 'object') return null;
      return (positions ??= parsed.positions()).get(holder)?.get(key) ?? null;
    },
    writtenOf(holder, key) {
      if (holder === null || typeof holder !== 'object') return null;
      const value: unknown = Reflect.get(holder, key);
      if (!losesSpelling(value)) return null;
      return (spellings ??= spellingsOf(values, parsed.asWritten())).get(holder)?.get(String(key)) ?? String(value);
    },
  };
}

function parse(text: string, options: Required<ReadOptions>): Parsed {
  const offset = findDeepBracket(text);
  if (offset !== null) return failed([{ offset, text: `More than ${MAX_DEPTH} levels of lists and maps` }]);
  const fast = options.isTyped ? null : (parseJson(text) ?? parsePlain(text, options));
  try {
    return fast ?? parseFull(text, options);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return failed([{ offset: 0, text: `Jetlab cannot read the text: ${reason}` }]);
  }
}

/** The YAML parser reads JSON too, but needs a second per megabyte. */
function parseJson(text: string): Parsed | null {
  if (!/^\s*[{[]/.test(text)) return null;
  try {
    const value: unknown = JSON.parse(text);
    return { values: [value], positions: () => jsonPositions(text, value), asWritten: () => [jsonAsWritten(text)] };
  } catch {
    return null;
  }
}

function parsePlain(text: string, { revive }: Required<ReadOptions>): Parsed | null {
  const plain = tryPlainData(text);
  if (plain === null) return null;
  return {
    values: [revive(plain.value)],
    positions: () => plain.positions,
    asWritten: () => [revive(readPlainData(text, textAsWritten).value)],
  };
}

function parseFull(text: string, { isTyped, key, revive }: Required<ReadOptions>): Parsed {
  const trees = isTyped ? [parseTypedYaml(text)] : parseYamlDocuments(text, { merge: true, keyOf: key });
  // A path in the values must lead to the same place in the tree.
  for (const tree of trees)
    visit(tree, {
      Scalar(role, node) {
        if (role === 'key') node.value = key(node);
      },
    });
  const problems = trees.flatMap(({ errors }) => errors.map(({ pos, message }) => ({ offset: pos[0], text: message })));
  if (problems.length > 0) return { ...failed(problems), trees };
  const cycle = trees.map(findAliasCycle).find((offset) => offset !== null);
  if (cycle !== undefined) return failed([{ offset: cycle, text: 'An alias is inside its own anchor' }]);
  const values = trees.map((tree) => revive(boundedDataOf(tree, null)));
  return {
    values,
    trees,
    positions: () => yamlPositions(trees, values),
    asWritten: () => trees.map((tree) => revive(boundedDataOf(tree, textAsWritten))),
  };
}

function failed(problems: TextProblem[]): Parsed {
  return { values: [], problems, positions: () => new Map(), asWritten: () => [] };
}
