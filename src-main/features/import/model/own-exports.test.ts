import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { emptyDesign } from '#features/design/model/document.ts';
import { unsetFields } from '#features/design/model/export/assets.ts';
import { EXPORTS } from '#features/design/model/export/index.ts';
import { gapsOf, read } from './testing/read-import.ts';

const TEXTS = ['$USD', '${x}', '`x`', 'a %AB%', `it's "$a"`, '{a,b}', '~~a~~', '<!-- a', 'our nats stream', 'a\n$b'];
/** The `nats` command has no option for this, so its script gets a JSON file. */
const IN_FILE = { sources: [{ name: 'B', subject_transforms: [{ src: 'b.*', dest: 'c.{{wildcard(1)}}' }] }] };

test.each([
  ['nats-cli', {}],
  ['nats-cli', { ...IN_FILE, max_age: 90.5e9 }],
  ['nack', {}],
  ['terraform', {}],
] as const)('free text comes back from the export %s with %j', (format, more) => {
  for (const text of TEXTS) {
    const stream = { name: 'A', subjects: ['a'], description: text, metadata: { note: text }, ...more };
    const exported = EXPORTS[format].text({ ...emptyDesign('shop'), streams: [stream] });

    expect(read(exported).design.streams).toMatchObject([stream]);
  }
});

test('an export knows the fields that its tool cannot set', () => {
  const design = { ...emptyDesign('shop'), streams: [{ name: 'A', subjects: ['a'], max_age: 1.5e9 }] };

  expect([unsetFields(design, 'terraform'), unsetFields(design, 'nack')]).toEqual([
    ['max_age', 'duplicate_window'],
    [],
  ]);
});

const ORDERS = read(readFileSync(new URL('../../../../resources/designs/orders.yaml', import.meta.url), 'utf8'));
const ASYNCAPI = EXPORTS.asyncapi.text(ORDERS.design);

test(
  'an edit of each kind of field in an AsyncAPI export changes the design, or is named',
  { timeout: 120_000 },
  () => {
    const lines = ASYNCAPI.split('\n');
    // The indentation and the key tell the kind of a field.
    const kinds = lines.map((line) => /^ *(?:"[^"]*":|")?/.exec(line)?.[0] ?? '');
    const before = JSON.stringify(read(ASYNCAPI).design);

    const silent = lines.filter((line, at) => {
      if (kinds.indexOf(kinds[at] ?? '') < at) return false;
      const edited = lines.with(at, line.replace(/(?=",?$)|(?<=\d)(?=,?$)/, '1')).join('\n');
      return edited !== ASYNCAPI && gapsOf(edited) === '' && JSON.stringify(read(edited).design) === before;
    });

    expect(gapsOf(ASYNCAPI)).toBe('');
    // The versions of the format and of its bindings say nothing about the design.
    expect(silent.filter((line) => !/"(?:asyncapi|bindingVersion)"/.test(line))).toEqual([]);
  },
);

test.each([604_800_000, 604_800, 7])('a max_age of %i under x-jetlab is assumed', (age) => {
  expect(gapsOf(ASYNCAPI.replace(/(?<="max_age": )\d+/, String(age)))).toMatch(/^Assumed, line \d+: .*nanoseconds/);
});

test.each([
  ['another title', (page: string) => page.replaceAll('| Rate |', '| Peak rate |'), 'Peak rate'],
  ['a ditto', (page: string) => page.replace(/\| checkout \|/, '| ditto |'), 'ditto'],
  ['a list in the introduction', (page: string) => page.replace('\n\n## ', '\n- `a.b`\n\n## '), 'introduction'],
])('%s in a Markdown export is named', (_, edit, said) => {
  const page = EXPORTS.markdown.text(ORDERS.design);

  expect(gapsOf(page)).not.toContain(said);
  expect(gapsOf(edit(page))).toContain(said);
});
