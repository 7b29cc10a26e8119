import { expect, test } from 'vitest';
import { emptyDesign } from '../document.ts';
import { unsetFields } from '../export/assets.ts';
import { EXPORTS } from '../export/index.ts';
import { read } from './testing/read-import.ts';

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
