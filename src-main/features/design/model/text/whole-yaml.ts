import { isMap, isNode, isPair, isScalar, isSeq, visit, type Document, type Node, type Scalar } from 'yaml';
import { offsetsIn, parseYamlDocuments } from '#domain/yaml/parse-yaml.ts';
import { readPlainData, type KeyPositions } from '#domain/yaml/plain-data.ts';
import { NotPlain } from '#domain/yaml/plain-reader.ts';
import { parseTypedYaml } from '#domain/yaml/typed-yaml.ts';
import { jsonPositions, yamlPositions } from './key-positions.ts';
import { COMMENT_KEY, isDesignList, keyInMemory, keysInMemory } from './plain-yaml.ts';
import { jsonAsWritten, spellingsOf, type Spellings } from './spellings.ts';
import { keepWrittenKeys, writtenOf } from './written-texts.ts';

/** A syntax error in a YAML or JSON text. */
export interface TextProblem {
  offset: number;
  text: string;
}

export interface WholeYaml {
  /** `undefined` if the text has errors. */
  value: unknown;
  problems: TextProblem[];
  /** The position of a value. For a missing value, the position where it should be. */
  offsetOf(path: readonly PropertyKey[]): number;
  /** Returns a number or a boolean as it is spelled in the text, such as `007`; `null` for any other value. */
  writtenAt(path: readonly PropertyKey[]): string | null;
}

/** The maximum nesting depth. A deeper file is either not a design or an attack. */
const DEPTH = 100;

/**
 * Reads any YAML or JSON text with the full parser. Stores each comment with its list item or top-level key, and
 * replaces aliases with their values.
 */
export function readWholeYaml(text: string): WholeYaml {
  const tooDeep = deepFlow(text);
  if (tooDeep !== null) return failed(tooDeep, TOO_DEEP);
  let document: Document.Parsed;
  try {
    document = parseTypedYaml(text);
  } catch (error) {
    return failed(0, unreadable(error));
  }
  keepWrittenKeys(document);
  const offsetOf = offsetsIn(document);
  const writtenAt = (path: readonly PropertyKey[]): string | null => writtenOf(document.getIn(path, true));
  if (document.errors.length > 0) {
    return { value: undefined, problems: problemsOf(document), offsetOf, writtenAt };
  }
  try {
    const cycle = ownAlias(document);
    if (cycle !== null) return failed(cycle, OWN_ALIAS);
    const value = valueOf(document);
    addComments(document, value);
    return { value, problems: [], offsetOf, writtenAt };
  } catch (error) {
    return failed(0, unreadable(error));
  }
}

/** The values of all documents in a text. */
export interface TextDocuments {
  values: unknown[];
  problems: TextProblem[];
  /** Where a key of a map or an item of a list begins in the text; `null` if it is unknown. */
  offsetOf(holder: unknown, key: string | number): number | null;
  /** The source text of `holder[key]`, such as `007`, if it is a number or a boolean; otherwise `null`. */
  writtenOf(holder: unknown, key: string | number): string | null;
}

/**
 * Reads all documents in a YAML text, without comments. JSON is one document. Keys stay as they are written, and `<<`
 * merges maps.
 */
export function readYamlDocuments(text: string): TextDocuments {
  const problem = (offset: number, reported: string): TextDocuments =>
    documentsOf([], [{ offset, text: reported }], () => new Map());
  const tooDeep = deepFlow(text);
  if (tooDeep !== null) return problem(tooDeep, TOO_DEEP);
  const json = jsonIn(text);
  if (json !== undefined)
    return documentsOf(
      [json],
      [],
      () => jsonPositions(text, json),
      () => [jsonAsWritten(text)],
    );
  const plain = plainIn(text);
  if (plain !== null) {
    const asWritten = () => [
      readPlainData(text, (value, written) => (typeof value === 'string' ? value : written)).value,
    ];
    return documentsOf([keysInMemory(plain.value)], [], () => plain.positions, asWritten);
  }
  try {
    const documents = parseYamlDocuments(text, { merge: true, keyOf: writtenKey });
    const problems = documents.flatMap(problemsOf);
    if (problems.length > 0) return documentsOf([], problems, () => new Map());
    const cycle = documents.map(ownAlias).find((offset) => offset !== null);
    if (cycle !== undefined) return problem(cycle, OWN_ALIAS);
    for (const document of documents)
      visit(document, { Scalar: (role, node) => void (role === 'key' && (node.value = writtenKey(node))) });
    const values = documents.map(valueOf);
    return documentsOf(
      values,
      [],
      () => yamlPositions(documents, values),
      () => documents.map(writtenValueOf),
    );
  } catch (error) {
    return problem(0, unreadable(error));
  }
}

function writtenKey(key: Scalar): unknown {
  return writtenOf(key) ?? (key.value === null ? (key.source ?? '') : key.value);
}

/** Like `valueOf`, with each number and boolean as its source text. It changes the document. */
function writtenValueOf(document: Document): unknown {
  visit(document, { Scalar: (_, node) => void (node.value = writtenOf(node) ?? node.value) });
  return valueOf(document);
}

function documentsOf(
  values: unknown[],
  problems: TextProblem[],
  find: () => KeyPositions,
  asWritten = (): unknown[] => values,
): TextDocuments {
  let positions: KeyPositions | null = null;
  const offsetOf = (holder: unknown, key: string | number): number | null =>
    holder !== null && typeof holder === 'object' ? ((positions ??= find()).get(holder)?.get(key) ?? null) : null;
  let spellings: Spellings | null = null;
  const spelled = (holder: unknown, key: string | number): string | null => {
    if (holder === null || typeof holder !== 'object') return null;
    const value: unknown = Reflect.get(holder, key);
    if (typeof value !== 'number' && typeof value !== 'boolean') return null;
    return (spellings ??= spellingsOf(values, asWritten())).get(holder)?.get(String(key)) ?? String(value);
  };
  return { values, problems, offsetOf, writtenOf: spelled };
}

/**
 * Parses JSON, or returns `undefined` if the text is not JSON. This avoids the YAML parser, which needs a second per
 * megabyte of JSON.
 */
function jsonIn(text: string): unknown {
  if (!/^\s*[{[]/.test(text)) return undefined;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

/** Tries the fast YAML reader. Returns `null` if only the full parser can read the text, or locate its error. */
function plainIn(text: string): ReturnType<typeof readPlainData> | null {
  try {
    return readPlainData(text);
  } catch (error) {
    if (error instanceof NotPlain) return null;
    throw error;
  }
}

const TOO_DEEP = `More than ${DEPTH} levels of lists and maps`;
const OWN_ALIAS = 'An alias is inside its own anchor';

function unreadable(error: unknown): string {
  return `Jetlab cannot read the text: ${error instanceof Error ? error.message : String(error)}`;
}

function problemsOf({ errors }: Document): TextProblem[] {
  return errors.map(({ pos, message }) => ({ offset: pos[0], text: message }));
}

/**
 * Converts a YAML document to plain values. A map can have any key, even `__proto__`, and number keys become strings.
 * The number of aliases is limited, because they can multiply the size.
 */
function valueOf(document: Document): unknown {
  return fromMaps(document.toJS({ mapAsMap: true, maxAliasCount: 1_000 }), 0);
}

function failed(offset: number, text: string): WholeYaml {
  return { value: undefined, problems: [{ offset, text }], offsetOf: () => 0, writtenAt: () => null };
}

/**
 * Returns the offset of the first bracket that is nested deeper than `DEPTH`; `null` if there is none. Very deep
 * nesting would exhaust the parser's stack.
 */
function deepFlow(text: string): number | null {
  let depth = 0;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === 91 || code === 123) depth += 1;
    else if ((code === 93 || code === 125) && depth > 0) depth -= 1;
    if (depth > DEPTH) return at;
  }
  return null;
}

function ownAlias(document: Document): number | null {
  let found: number | null = null;
  visit(document, {
    Alias(_key, alias, path) {
      const inside = path.some((node) => isNode(node) && 'anchor' in node && node.anchor === alias.source);
      if (!inside) return undefined;
      found = alias.range?.[0] ?? 0;
      return visit.BREAK;
    },
  });
  return found;
}

function fromMaps(value: unknown, depth: number, section = ''): unknown {
  if (depth > DEPTH) throw new Error(`more than ${DEPTH} levels`);
  if (Array.isArray(value)) return value.map((item) => fromMaps(item, depth + 1, section));
  if (value instanceof Set) return [...value].map((item) => fromMaps(item, depth + 1));
  if (!(value instanceof Map)) return value instanceof Date ? value.toISOString() : value;
  const into: Record<string, unknown> = {};
  for (const [key, inner] of value) {
    const named = typeof key === 'object' && key !== null ? JSON.stringify(key) : String(key);
    const isOwn = depth === 0 || (depth === 2 && isDesignList(section));
    const name = isOwn ? keyInMemory(named) : named;
    const field = {
      value: fromMaps(inner, depth + 1, depth === 0 ? named : section),
      enumerable: true,
      configurable: true,
      writable: true,
    };
    Object.defineProperty(into, name, field);
  }
  return into;
}

/** Copies the document's comments into `value`, each to its item in a top-level list or to its top-level key. */
function addComments(document: Document, value: unknown): void {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return;
  const root = document.contents;
  if (!isMap(root)) return;
  const top: Record<string, string[]> = {};
  const note = (section: string, text: string | null | undefined): void => {
    if (text != null && text !== '') (top[section] ??= []).push(clean(text));
  };
  note(String(firstKey(root) ?? ''), document.commentBefore);
  note(String(firstKey(root) ?? ''), root.commentBefore);
  for (const pair of root.items) {
    const section = isScalar(pair.key) ? String(pair.key.value) : '';
    if (isScalar(pair.key)) note(section, pair.key.commentBefore);
    const held = (value as Record<string, unknown>)[keyInMemory(section)];
    if (isSeq(pair.value) && Array.isArray(held) && isDesignList(section)) {
      if (pair.value.items.length === 0) for (const text of commentsOf(pair.value)) note(section, text);
      else {
        // The YAML parser attaches a comment before the first item to the list, so move it to that item.
        const before = pair.value.commentBefore;
        for (const [index, node] of pair.value.items.entries()) {
          const texts = isNode(node) ? commentsOf(node) : [];
          if (index === 0 && before) texts.unshift(clean(before));
          if (index === pair.value.items.length - 1 && pair.value.comment) texts.push(clean(pair.value.comment));
          const item: unknown = held[index];
          if (texts.length === 0) continue;
          if (item !== null && typeof item === 'object' && !Array.isArray(item)) {
            (item as Record<string, unknown>)[COMMENT_KEY] = texts.join('\n');
          } else for (const text of texts) note(section, text);
        }
      }
    } else if (isNode(pair.value)) for (const text of commentsOf(pair.value)) note(section, text);
  }
  note('', root.comment);
  note('', document.comment);
  const entries = Object.entries(top).map(([section, texts]) => [section, texts.join('\n')]);
  if (entries.length > 0) (value as Record<string, unknown>)[COMMENT_KEY] = Object.fromEntries(entries);
}

function firstKey(root: { items: readonly { key: unknown }[] }): unknown {
  const key = root.items[0]?.key;
  return isScalar(key) ? key.value : undefined;
}

function commentsOf(node: Node): string[] {
  const texts: string[] = [];
  visit(node, (_key, inner) => {
    if (isPair(inner) || !isNode(inner)) return;
    if (inner.commentBefore) texts.push(clean(inner.commentBefore));
    if (inner.comment) texts.push(clean(inner.comment));
  });
  return texts;
}

function clean(comment: string): string {
  return comment
    .split('\n')
    .map((line) => line.replace(/^ /, '').trimEnd())
    .join('\n');
}
