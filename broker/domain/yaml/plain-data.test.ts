import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { parseYaml } from './parse-yaml.ts';
import { readPlainData } from './plain-data.ts';
import { NotPlain } from './plain-reader.ts';

const signs = [...'0123456789abcdefxoeE+-.:_#?!&*\'"%@`|>{}[],~ntTrRuUlLsSNfF \t=<;\\/^\n', '\u00a0', 'ü', '\u2028'];
const word = fc.string({ unit: fc.constantFrom(...signs), maxLength: 9 });
const name = fc.stringMatching(/^[a-z.]{1,9}$/);
const data = fc.letrec((tie) => ({
  value: fc.oneof(
    { depthSize: 'small' },
    word,
    fc.lorem({ maxCount: 20 }),
    fc.double({ noNaN: true }),
    fc.boolean(),
    fc.constant(null),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.dictionary(fc.oneof(name, word), tie('value'), { maxKeys: 4, noNullPrototype: true }),
  ),
})).value;
const root = fc.dictionary(name, data, { minKeys: 1, maxKeys: 5, noNullPrototype: true });

/**
 * Parses the text with the YAML library, as the reference for the fast reader. Returns `null` if the text has errors.
 */
function whole(text: string): unknown {
  const document = parseYaml(text);
  return document.errors.length > 0 ? null : { value: document.toJS() as unknown };
}

function plain(text: string): unknown {
  try {
    return { value: readPlainData(text).value };
  } catch (error) {
    if (error instanceof NotPlain) return null;
    throw error;
  }
}

test('reads what people and programs write as the full parser does', () => {
  const styles = fc.record({
    indent: fc.constantFrom(2, 4),
    indentSeq: fc.boolean(),
    lineWidth: fc.constantFrom(0, 30, 80),
    singleQuote: fc.constantFrom(null, true),
    directives: fc.boolean(),
  });
  fc.assert(
    fc.property(root, styles, (value, { directives, ...style }) => {
      const text =
        (directives ? '# Made by hand\n---\n' : '') + stringify(value, { ...style, aliasDuplicateObjects: false });

      const read = plain(text);

      if (read !== null) expect(read).toEqual(whole(text));
    }),
    { numRuns: 300 },
  );
});

test('reads no text that the full parser refuses or reads in another way', () => {
  fc.assert(
    fc.property(root, fc.nat(), fc.nat(3), word, (value, at, removed, added) => {
      const before = stringify(value);
      const from = at % before.length;
      const text = before.slice(0, from) + added + before.slice(from + removed);

      const read = plain(text);

      if (read !== null) expect(read).toEqual(whole(text));
    }),
    { numRuns: 1_000 },
  );
});

test('reads comments, quotes and texts of several lines without the full parser for the rest', () => {
  const text = `# A file
---
a: 1 # one
b:   # a map
  'c d': 'it''s' # quoted
  e: >-
    two
    lines

  f: "first
    second"
g:
- 0x1F
- [1, "x"] # a list
- !!str 5
h: http://x/#y
`;

  expect(readPlainData(text).value).toEqual({
    a: 1,
    b: { 'c d': "it's", e: 'two lines', f: 'first second' },
    g: [31, [1, 'x'], '5'],
    h: 'http://x/#y',
  });
});

test.each(['"name": a', 'name:'])('a key of an earlier map is not taken again after %s', (first) => {
  expect(() => readPlainData(`- name: x\n- ${first}\n  name: b\n`)).toThrow(NotPlain);
});
