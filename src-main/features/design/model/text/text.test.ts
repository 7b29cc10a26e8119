import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { emptyDesign, type Design } from '../document.ts';
import { parseDesign } from './parse.ts';
import { printDesign, printDesignJson } from './print.ts';

const hostile = fc.constantFrom(
  '__proto__',
  'constructor',
  'toString',
  'null',
  'yes',
  '1e3',
  '0x10',
  '- a',
  'a: b',
  'a #b',
  '#x',
  '',
  ' ',
  '{region}',
  '*',
  '&a',
  '!t',
  '| x',
  '\u2028',
  '\ud800',
  '\u0000',
  'a\nb',
  'a\n\n  b\n',
  'a\n\u3000\nb',
  'a\nb\n\nc',
  '…',
  '"',
  "'",
  '[',
);
const word = fc.oneof(fc.string({ unit: 'grapheme', maxLength: 12 }), hostile, fc.stringMatching(/^[a-z.{}]{1,12}$/));
const anything = fc.letrec((tie) => ({
  value: fc.oneof(
    { depthSize: 'small' },
    word,
    fc.double({ noNaN: true, noDefaultInfinity: true }).map((n) => (Object.is(n, -0) ? 0 : n)),
    fc.integer(),
    fc.boolean(),
    fc.constant(null),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(word, tie('value'), { maxKeys: 3, noNullPrototype: true }),
  ),
})).value;
const optional = { requiredKeys: ['subject'] as 'subject'[] };
const design: fc.Arbitrary<Design> = fc
  .record({
    name: word,
    subjects: fc.array(
      fc.record(
        {
          subject: word.filter((text) => text !== ''),
          purpose: word,
          kind: fc.constantFrom('event' as const, 'state' as const),
          rate: fc.integer({ min: 0, max: 1e9 }),
          publishers: fc.array(word, { maxLength: 3 }),
          example: anything,
          extra: anything,
        },
        optional,
      ),
      { maxLength: 4 },
    ),
    streams: fc.array(
      fc.record({
        name: word.filter((text) => text !== ''),
        max_age: fc.integer({ min: 0, max: 1e15 }),
        later: anything,
      }),
      { maxLength: 3 },
    ),
    future: fc.oneof(
      anything,
      fc.array(fc.dictionary(word, anything, { maxKeys: 3, noNullPrototype: true }), { maxLength: 3 }),
    ),
  })
  .map((given) => ({ ...emptyDesign(given.name), ...given }) as Design);

describe('text of a design', () => {
  test('reads back exactly what it writes, with any names and values', async () => {
    await fc.assert(
      fc.property(design, (before) => {
        const text = printDesign(before);

        const { design: after } = parseDesign(text);

        expect(after).toEqual(before);
        expect(printDesign(after ?? before)).toBe(text);
      }),
      { numRuns: caseCount(300) },
    );
  });

  test('both YAML libraries read a written design in the same way', async () => {
    await fc.assert(
      fc.property(design, (before) => {
        const text = printDesign(before);

        // A directive leaves the text to `yaml`.
        expect(parseDesign(`%YAML 1.2\n---\n${text}`).design).toEqual(parseDesign(text).design);
      }),
      { numRuns: caseCount(300) },
    );
  });

  test('reads back the JSON that it writes', async () => {
    await fc.assert(
      fc.property(design, (before) => {
        expect(parseDesign(printDesignJson(before)).design).toEqual(before);
      }),
      { numRuns: caseCount(100) },
    );
  });

  test('writes fields in a fixed order, readable durations and short lists on one line', () => {
    const text = printDesign({
      ...emptyDesign('orders'),
      subjects: [{ publishers: ['shop', 'web'], rate: 5, subject: 'orders.{id}.made', purpose: 'Made' }],
      streams: [{ max_age: 604_800_000_000_000, subjects: ['orders.>'], name: 'ORDERS' }],
    });

    expect(text).toBe(`version: 1
name: orders

subjects:
  - subject: orders.{id}.made
    purpose: Made
    rate: 5
    publishers: [shop, web]

streams:
  - name: ORDERS
    subjects: [orders.>]
    max_age: 7d
`);
  });
});

describe('files written by hand', () => {
  test('reads a size with a unit', () => {
    const text = 'version: 1\nname: shop\nstreams: [{ name: A, max_bytes: 60MB, max_msg_size: 1 KiB }]\n';

    expect(parseDesign(text).design?.streams).toMatchObject([{ max_bytes: 60_000_000, max_msg_size: 1_024 }]);
  });

  test('keeps the comments of a file', () => {
    const text = `# The shop
version: 1
name: shop

subjects:
  # the first
  - subject: a.b # and this
    # inside
    rate: 1
`;

    const printed = printDesign(parseDesign(text).design ?? emptyDesign(''));

    for (const comment of ['# The shop', '# the first', '# and this', '# inside']) expect(printed).toContain(comment);
    expect(printDesign(parseDesign(printed).design ?? emptyDesign(''))).toBe(printed);
  });

  test('reads Windows line endings, tabs after colons and block text', () => {
    const { design: read, problems } = parseDesign(
      'version: 1\r\nname:\tx\r\nsubjects:\r\n- subject: "a.b"\r\n  purpose: >\r\n    two\r\n    lines\r\n',
    );

    expect(problems).toEqual([]);
    expect(read?.subjects).toEqual([{ subject: 'a.b', purpose: 'two lines\n' }]);
  });

  test('reports the position of an invalid value, keeps the value and reads the rest', () => {
    const text = `version: 1
name: x

subjects:
  - subject: a.b
    kind: rumour
    rate: 5
  - just a word
  - subject: a.c
`;

    const { design: read, problems } = parseDesign(text);

    expect(read?.subjects.map((subject) => subject.subject)).toEqual(['a.b', 'a.c']);
    expect(problems).toMatchObject([
      { line: 6, column: 5, path: 'subjects.0.kind', kind: 'value' },
      { line: 8, path: 'subjects.1', kind: 'value' },
    ]);
    expect(printDesign(read ?? emptyDesign(''))).toBe(text);
  });

  test('opens a file of a newer version and keeps unknown fields', () => {
    const text = 'version: 9\nname: x\nholograms:\n  - a\n\nsubjects:\n  - subject: a.b\n    aura: blue\n';

    const { design: read, problems } = parseDesign(text);

    expect(problems.map((problem) => [problem.kind, problem.path])).toEqual([
      ['newer', 'version'],
      ['newer', 'holograms'],
      ['newer', 'subjects.0.aura'],
    ]);
    expect(printDesign(read ?? emptyDesign(''))).toContain('aura: blue');
    expect(printDesign(read ?? emptyDesign(''))).toContain('holograms: [a]');
  });

  test('reports the line of a duplicate name', () => {
    const { problems } = parseDesign('name: x\nsubjects:\n  - subject: a.b\n  - subject: a.b\n');

    expect(problems).toMatchObject([{ kind: 'twice', line: 4 }]);
  });

  test.each([
    ['cycle', 'name: x\nfuture: &a\n  - *a\n'],
    ['cycle by merging', 'a: &a { b: *a }\n'],
    [
      'exponential aliases',
      `a: &a [x,x,x,x,x,x,x,x,x]\n${'bcdefghij'.replaceAll(
        /./g,
        (c) =>
          `${c}: &${c} [${Array(9)
            .fill(`*${String.fromCharCode(c.charCodeAt(0) - 1)}`)
            .join(',')}]\n`,
      )}`,
    ],
    ['deep brackets', `a: ${'['.repeat(100_000)}`],
    ['deep blocks', Array.from({ length: 3_000 }, (_, i) => `${' '.repeat(i)}a:`).join('\n')],
    ['broken', 'name: "x\nsubjects: [}'],
    ['a list instead of a map', '- a\n- b\n'],
    ['empty', ''],
    ['binary', '\u0000\u0001\ufffd'],
  ])('reports an error and reads no design from a hostile or broken file: %s', (_name, text) => {
    const { design: read, problems } = parseDesign(text);

    expect(read).toBeNull();
    expect(problems[0]).toMatchObject({ kind: 'text', severity: 'error' });
  });

  test('gives a design or a problem for any text', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(fc.string({ unit: 'binary' }), fc.stringMatching(/^[\s\-:[\]{}#&*!|>'"%@,a1\n]{0,40}$/)),
        (text) => {
          const { design: read, problems } = parseDesign(text);

          expect(read !== null || problems.length > 0).toBe(true);
        },
      ),
      { numRuns: caseCount(500) },
    );
  });
});

test.each([
  [
    'version: 1\nname:\u00a0shop\nsubjects: []\n',
    { line: 2, column: 6, text: expect.stringContaining('no-break space') },
  ],
  ['```yaml\nversion: 1\nname: shop\n```\n', { line: 1, column: 1, text: expect.stringContaining('code fence') }],
])('names the cause in a text that was copied from a page: %j', (text, problem) => {
  expect(parseDesign(text).problems).toMatchObject([problem]);
});
