import {
  isAlias,
  isMap,
  isNode,
  isPair,
  isScalar,
  visit,
  type Document,
  type Scalar,
} from '#basics/yaml/syntax-tree.ts';

/**
 * Finds unquoted text that YAML reads as syntax, so that part of the value is lost. A leading word with `!` becomes a
 * tag, one with `&` an anchor, one with `#` a comment, and a comma inside `{ }` starts the next field. It also finds
 * `<<` and `!!binary`, which have a special meaning in other YAML parsers.
 *
 * @param written the text of the document
 */
export function misreadText(document: Document.Parsed, written: string): { offset: number; text: string }[] {
  const found = document.warnings
    .filter(({ code }) => code === 'TAG_RESOLVE_FAILED')
    .map(({ pos }) => ({ offset: pos[0], text: DROPPED_TAG }));
  const used = new Set<string>();
  visit(document, { Alias: (_, { source }) => void used.add(source) });
  visit(document, {
    Scalar(role, scalar) {
      const { anchor, tag, source, type, range } = scalar;
      const add = (text: string): void => void found.push({ offset: range?.[0] ?? 0, text });
      if (tag === '!') add(DROPPED_TAG);
      if (anchor !== undefined && !used.has(anchor)) add(`YAML drops a first word that begins with “&”. ${QUOTE}`);
      const cut = role === 'key' ? null : cutWord(scalar, written);
      if (cut !== null)
        add(`YAML drops “${cut}” and the rest of the line as a comment. ${QUOTE}, or a space after the #`);
      if (type === 'PLAIN' && C_COMMENT.test(source ?? ''))
        add('YAML reads // and /* as text. Begin a comment with #, or put the whole value in quotes');
      if (tag === 'tag:yaml.org,2002:binary') add('Jetlab does not read !!binary as bytes');
      if (role === 'key' && source === '<<' && type === 'PLAIN')
        add('Jetlab does not merge fields with <<, and reads it as the name of a field');
    },
    Map(_, { flow, items }) {
      // A field without a colon has no value node. One with a colon and no value has an empty scalar.
      for (const [at, { key, value }] of flow ? items.entries() : []) {
        if (value !== null || !isScalar(key)) continue;
        const add = (text: string): void => void found.push({ offset: key.range?.[0] ?? 0, text });
        if (/^[A-Za-z_][\w-]*:[^/]/.test(key.source ?? ''))
          add(`YAML reads ${key.source} as the name of a field. Put a space after the colon`);
        else if (at > 0) add(`The comma ends the value, so ${key.source} is read as a field of its own. ${QUOTE}`);
        else add(`YAML reads the braces as a map, in which ${key.source} is null. ${QUOTE}, or add a colon`);
      }
    },
  });
  return found;
}

/** Finds each `!` before a compared value, as in `!= failed`. Without it, the comparison means the opposite. */
export function negations(document: Document.Parsed): { offset: number; text: string }[] {
  const found: { offset: number; text: string }[] = [];
  visit(document, {
    Value(_, { tag, range }, path) {
      if (tag?.startsWith('!') && path.some((above) => isPair(above) && /^(?:expect|when)$/.test(String(above.key))))
        found.push({ offset: range?.[0] ?? 0, text: `Jetlab has no negation, and ${DROPPED_TAG}` });
    },
  });
  return found;
}

/**
 * Finds what YAML takes as the name of a field, although it is none: a list, an alias of anything but a text, the
 * inside of `{{{id}}}`, and that of `{ { id } }`, which formatters such as Prettier make of an unquoted `{{id}}`.
 */
export function invalidKeys(document: Document.Parsed): { offset: number; text: string }[] {
  const found: { offset: number; text: string }[] = [];
  visit(document, {
    Pair(_, { key, value }) {
      if (!isNode(key)) return;
      const add = (text: string): void => void found.push({ offset: key.range?.[0] ?? 0, text });
      const target = isAlias(key) ? key.resolve(document) : key;
      if (isMap(key)) add(`YAML reads these braces as a map in a map. ${QUOTE_FIELD}`);
      else if (
        !isScalar(target) ||
        target.value instanceof Uint8Array ||
        (isAlias(key) && typeof target.value !== 'string')
      )
        add('YAML reads this as the name of a field, which must be a text');
      else if (value === null && String(target.value).startsWith('{{'))
        add(`YAML reads the outer braces as a map, and this as a name without a value. ${QUOTE_FIELD}`);
    },
  });
  return found;
}

/**
 * The word with `#` that follows an unquoted text, as in `Order #1`, or stands in place of a value, as in
 * `colour: #fff`. `null` if there is none. People write a space after the `#` of a comment, and a number or a boolean
 * is no start of a text.
 */
function cutWord({ type, value, range }: Scalar, written: string): string | null {
  if (type !== 'PLAIN' || !range || (typeof value !== 'string' && range[1] > range[0])) return null;
  const word = /[ \t]*(#[^\s#]\S*)/y;
  word.lastIndex = range[1];
  return word.exec(written)?.[1] ?? null;
}

const C_COMMENT = /(?:^|\s)\/[/*]\s/;
const QUOTE = 'Put the whole value in quotes';
const QUOTE_FIELD = `Write a field in quotes, as in '{{id}}'`;
const DROPPED_TAG = `YAML drops a first word that begins with “!”. ${QUOTE}`;
