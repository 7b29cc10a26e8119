import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { commentsOf } from './comments.ts';
import { dataOf } from './document-data.ts';
import { parseYaml } from './parse-yaml.ts';
import { readQuickly } from './quick-data.ts';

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

/** What `yaml` reads, as the reference; `null` if the text has errors. */
function whole(text: string): unknown {
  const document = parseYaml(text);
  if (document.errors.length > 0) return null;
  return { value: dataOf(document, {}), comments: commentsOf(text, [document]).map((comment) => comment.text) };
}

function plain(text: string): unknown {
  const quick = readQuickly(text);
  return quick && { value: quick.value, comments: quick.comments.map((comment) => comment.text) };
}

test('reads what people and programs write as `yaml` does', async () => {
  const styles = fc.record({
    indent: fc.constantFrom(2, 4),
    indentSeq: fc.boolean(),
    lineWidth: fc.constantFrom(0, 30, 80),
    singleQuote: fc.constantFrom(null, true),
    directives: fc.boolean(),
  });
  await fc.assert(
    fc.property(root, styles, (value, { directives, ...style }) => {
      const text =
        (directives ? '# Made by hand\n---\n' : '') + stringify(value, { ...style, aliasDuplicateObjects: false });

      const read = plain(text);

      if (read !== null) expect(read).toEqual(whole(text));
    }),
    { numRuns: 300 },
  );
});

test('reads no text that `yaml` refuses or reads in another way', async () => {
  await fc.assert(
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

test('reads comments, quotes and texts of several lines', () => {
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
- '5'
h: http://x/#y
`;

  expect(readQuickly(text)?.comments.map((comment) => comment.text)).toEqual([
    'A file',
    'one',
    'a map',
    'quoted',
    'a list',
  ]);
  expect(readQuickly(text)?.value).toEqual({
    a: 1,
    b: { 'c d': "it's", e: 'two lines', f: 'first second' },
    g: [31, [1, 'x'], '5'],
    h: 'http://x/#y',
  });
});

test.each(['a: 1\n"a": 2', 'a: [\n  1,\n]', 'a: {{id}}', 'a: 1\n---\nb: 2', 'a: &x 1'])(
  'leaves %j to `yaml`',
  (text) => {
    expect(readQuickly(text)).toBeNull();
  },
);
