import {
  Composer,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Lexer,
  parseAllDocuments,
  parseDocument,
  Parser,
  visit,
  YAMLParseError,
  type CST,
  type Document,
  type DocumentOptions,
  type LineCounter,
  type ParseOptions,
  type Scalar,
  type SchemaOptions,
  type ToJSOptions,
} from 'yaml';
import { runSteps, type Steps } from '../steps.ts';

type YamlOptions = Omit<DocumentOptions & ParseOptions & SchemaOptions, 'uniqueKeys' | 'prettyErrors'> & {
  /** Returns the value by which a key is compared to find duplicates in a map. By default, the key's parsed value. */
  keyOf?: (key: Scalar) => unknown;
};

/**
 * The longest text that is parsed. The YAML library needs about 100 bytes of memory per character, so Node can run out
 * of memory on a longer one.
 */
const MAX_CHARACTERS = 16_000_000;

/*
 * Duplicate keys are found here with a set, in linear time. The YAML library's own check is turned off, because it
 * compares each key of a map with all keys before it: 20,000 keys take 10 s, and 60,000 take minutes.
 */

/** Parses a YAML or JSON text into a document, whose `errors` are sorted by their position in the text. */
export function parseYaml(text: string, options: YamlOptions = {}): Document.Parsed {
  return runSteps(parseYamlInSteps(text, options));
}

/** Like `parseYaml`, for a caller that pauses between the steps. */
export function* parseYamlInSteps(text: string, { keyOf, ...options }: YamlOptions): Steps<Document.Parsed> {
  if (text.length > MAX_CHARACTERS) return tooLong();
  const tokens = yield* tokensOf(text, options.lineCounter);
  const [document, second] = new Composer({ ...options, uniqueKeys: false }).compose(tokens, true, text.length);
  if (!document) throw new Error('The YAML composer made no document');
  if (second) {
    const reason = 'A second YAML document begins here, and only one is allowed';
    document.errors.push(new YAMLParseError([second.range[0], second.range[1]], 'MULTIPLE_DOCS', reason));
  }
  yield;
  return withRepeatedKeys(document, keyOf);
}

/**
 * Parses one document into the values that YAML gives it, for a caller that needs neither places nor spellings.
 *
 * @throws the first error of the text
 */
export function parseYamlValue(text: string, options: YamlOptions & ToJSOptions = {}): unknown {
  const document = parseYaml(text, options);
  const [error] = document.errors;
  if (error) throw error;
  return document.toJS(options);
}

/** Parses all YAML documents of a text. An empty text has none. */
export function parseYamlDocuments(text: string, { keyOf, ...options }: YamlOptions = {}): Document.Parsed[] {
  if (text.length > MAX_CHARACTERS) return [tooLong()];
  const documents = parseAllDocuments(text, { ...options, uniqueKeys: false, prettyErrors: false });
  return [...documents].map((document) => withRepeatedKeys(document, keyOf));
}

/**
 * Returns a function that finds a value's offset in the text by the value's path. For a missing value, that function
 * returns the offset of the deepest ancestor that exists.
 */
export function offsetsIn(document: Document): (path: readonly PropertyKey[]) => number {
  const entries = new Map<unknown, Map<string, unknown>>();
  const inner = (node: unknown, key: PropertyKey): unknown => {
    if (isSeq(node)) return typeof key === 'number' ? node.items[key] : undefined;
    if (!isMap(node)) return undefined;
    let known = entries.get(node);
    if (known === undefined) {
      known = new Map(node.items.map((pair) => [String(isScalar(pair.key) ? pair.key.value : pair.key), pair.value]));
      entries.set(node, known);
    }
    return known.get(String(key));
  };
  return (path) => {
    let offset = 0;
    let node: unknown = document.contents;
    for (let depth = 0; isNode(node); depth += 1) {
      offset = node.range?.[0] ?? offset;
      const key = path[depth];
      if (key === undefined) break;
      node = inner(node, key);
    }
    return offset;
  };
}

/** Does the work of the YAML library's `Parser.parse`, with one step for each lexeme. */
function* tokensOf(text: string, lines: LineCounter | undefined): Steps<CST.Token[]> {
  const parser = new Parser(lines?.addNewLine);
  const tokens: CST.Token[] = [];
  lines?.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    tokens.push(...parser.next(lexeme));
    yield;
  }
  return [...tokens, ...parser.end()];
}

function tooLong(): Document.Parsed {
  const document = parseDocument('');
  const reason = `A text of more than ${MAX_CHARACTERS / 1e6} million characters must be one valid YAML document without anchors and tags`;
  document.errors.push(new YAMLParseError([0, 0], 'RESOURCE_EXHAUSTION', reason));
  return document;
}

function withRepeatedKeys(document: Document.Parsed, keyOf = valueOf): Document.Parsed {
  const repeated: YAMLParseError[] = [];
  visit(document, {
    Map(_, { items }) {
      const seen = new Set<unknown>();
      for (const { key } of items) {
        if (!isScalar(key)) continue;
        const name = keyOf(key);
        const [from, to] = key.range ?? [0, 0];
        if (seen.has(name)) repeated.push(new YAMLParseError([from, to], 'DUPLICATE_KEY', 'Map keys must be unique'));
        else seen.add(name);
      }
    },
  });
  if (repeated.length > 0) document.errors = [...document.errors, ...repeated].toSorted((a, b) => a.pos[0] - b.pos[0]);
  return document;
}

const valueOf = ({ value }: Scalar): unknown => value;
