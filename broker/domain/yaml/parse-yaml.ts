import {
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseAllDocuments,
  parseDocument,
  visit,
  YAMLParseError,
  type Document,
  type ParseOptions,
  type Scalar,
  type SchemaOptions,
} from 'yaml';

type YamlOptions = Omit<ParseOptions & SchemaOptions, 'uniqueKeys' | 'prettyErrors'> & {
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
export function parseYaml(text: string, { keyOf, ...options }: YamlOptions = {}): Document.Parsed {
  if (text.length > MAX_CHARACTERS) return tooLong();
  const document = parseDocument(text, { ...options, uniqueKeys: false, prettyErrors: false });
  // Replace the YAML library's message for this error, because it tells the user to call a library function.
  for (const error of document.errors)
    if (error.code === 'MULTIPLE_DOCS') error.message = 'A second YAML document begins here, and only one is allowed';
  return withRepeatedKeys(document, keyOf);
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

function tooLong(): Document.Parsed {
  const document = parseDocument('');
  const reason = `A text of more than ${MAX_CHARACTERS / 1e6} million characters must be plain YAML, as Jetlab writes it`;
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
