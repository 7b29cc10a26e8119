import { visit } from 'yaml';
import { boundedDataOf, findAliasCycle, findDeepBracket, MAX_DEPTH } from './bounded-data.ts';
import { commentsOf, type Comment } from './comments.ts';
import { jsonPositions, yamlPositions, type KeyPositions } from './key-positions.ts';
import { parseYamlDocuments } from './parse-yaml.ts';
import { readQuickly } from './quick-data.ts';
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
  /** Reads one document as `parseTypedYaml` does. */
  isTyped?: boolean;
  /** Changes the value of each YAML document. A text that `JSON.parse` has read is left as it is. */
  revive?: (value: unknown) => unknown;
}

/** What each parser supplies. Most callers need no places and spellings, so they are found on first use. */
interface Parsed {
  values: unknown[];
  problems?: TextProblem[];
  comments?(): Comment[];
  positions(): KeyPositions;
  /** A copy of `values` in which each number and boolean is its source text. */
  asWritten(): unknown[];
}

/**
 * Reads a YAML or JSON text with the fastest parser that can, and returns problems instead of throwing. Keys stay as
 * they are written, and `<<` merges maps unless the text `isTyped`.
 */
export function readYaml(text: string, options: ReadOptions = {}): TextDocuments & { comments(): Comment[] } {
  const parsed = parse(text, { isTyped: false, revive: (value) => value, ...options });
  const { values, problems = [], comments = () => [] } = parsed;
  let positions: KeyPositions | undefined;
  let spellings: Spellings | undefined;
  return {
    values,
    problems,
    comments,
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
  try {
    return parseJson(text) ?? parseQuickly(text, options) ?? parseFull(text, options);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return failed([{ offset: 0, text: `Jetlab cannot read the text: ${reason}` }]);
  }
}

/** Unlike YAML, JSON allows a key twice. */
function parseJson(text: string): Parsed | null {
  if (!/^\s*[{[]/.test(text)) return null;
  try {
    const value: unknown = JSON.parse(text);
    return { values: [value], positions: () => jsonPositions(text, value), asWritten: () => [jsonAsWritten(text)] };
  } catch {
    return null;
  }
}

function parseQuickly(text: string, { revive }: Required<ReadOptions>): Parsed | null {
  const quick = readQuickly(text);
  if (quick === null) return null;
  return {
    values: [revive(quick.value)],
    comments: () => quick.comments,
    positions: () => quick.positions,
    asWritten: () => [revive(readQuickly(text, textAsWritten)?.value)],
  };
}

function parseFull(text: string, { isTyped, revive }: Required<ReadOptions>): Parsed {
  const trees = isTyped ? [parseTypedYaml(text)] : parseYamlDocuments(text, { merge: true, keyOf: keyAsWritten });
  // A path in the values must lead to the same place in the tree.
  for (const tree of trees)
    visit(tree, {
      Scalar(role, node) {
        if (role === 'key') node.value = keyAsWritten(node);
      },
    });
  const problems = trees.flatMap(({ errors }) => errors.map(({ pos, message }) => ({ offset: pos[0], text: message })));
  if (problems.length > 0) return failed(problems);
  const cycle = trees.map(findAliasCycle).find((offset) => offset !== null);
  if (cycle !== undefined) return failed([{ offset: cycle, text: 'An alias is inside its own anchor' }]);
  const values = trees.map((tree) => revive(boundedDataOf(tree, null)));
  return {
    values,
    comments: () => commentsOf(text, trees),
    positions: () => yamlPositions(trees, values),
    asWritten: () => trees.map((tree) => revive(boundedDataOf(tree, textAsWritten))),
  };
}

function failed(problems: TextProblem[]): Parsed {
  return { values: [], problems, positions: () => new Map(), asWritten: () => [] };
}
