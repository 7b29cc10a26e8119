import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PIPES } from '#features/canvas/model/testing/gestures.ts';
import { markdown } from '#features/design/model/export/markdown.ts';
import { gapsOf, read } from '../testing/read-import.ts';

const ADD = 'nats stream add A --subjects a.x\n';
const example = (name: string) => read(readFileSync(`resources/designs/${name}.yaml`, 'utf8')).design;

test.each([
  `${ADD}nats consumer add A b --ephemeral --pull`,
  `${ADD}nats consumer add A --ephemeral --pull`,
  'streams:\n  - { name: A, subjects: [a.x], consumers: [{ name: b, ephemeral: true, ack_policy: none }] }',
  'streams:\n  - { name: A, subjects: [a.x], consumers: [{ name: b, durable: false, ack_policy: none }] }',
  '{ "name": "A", "subjects": ["a.x"], "retention": "limits", "consumers": [{ "durable_name": "b" }] }',
])('a consumer that is left out is not in the design: %s', (text) => {
  const { streams, consumers } = read(text).design;

  expect(gapsOf(text)).toMatch(/^Left out.*consumer/);
  expect([consumers, streams[0]?.['consumers']]).toEqual([[], undefined]);
});

test.each([
  '{ "name": "A", "subjects": ["a.x"], "retention": "limits", "colour": "red" }',
  'version: 1\nname: a\nstreams:\n  - { name: A, subjects: [a.x], colour: red }',
])('an unknown field that the design keeps is assumed: %s', (text) => {
  expect(read(text).design.streams).toMatchObject([{ colour: 'red' }]);
  expect(gapsOf(text)).toMatch(/^Assumed.*colour.*keeps it(?: as it is)?\.$/);
});

test.each(['Subjects:\n\n- `a.b`\n- `a.c`', 'Subjects:\n* a.b\n* a.c', 'Subjects:\n  a.b\n  a.c'])(
  'the title of a list is not left out: %j',
  (text) => {
    expect([read(text).design.subjects, gapsOf(text)]).toEqual([[{ subject: 'a.b' }, { subject: 'a.c' }], '']);
  },
);

test.each([
  ['String PREFIX =\n    "a.b";', 'Left out, line 3: a.b. It looks like the beginning'],
  ['String A = "a.b";\n  String B = A + ".c";', 'Assumed, line 2: The program adds to A'],
])('the beginning of a name in source code is marked: %j', (lines, said) => {
  expect(gapsOf(`interface Subjects {\n  ${lines}\n  String C = "c.d";\n}`)).toContain(said);
});

test('defaults are left out only if no stream has merged them', () => {
  const text = `defaults: &d
  replicas: 3
  placement: { cluster: east }
  max_age: 7d
streams:
  - { <<: *d, name: A, subjects: [a.x], max_age: 1d }`;

  expect(gapsOf(text)).toBe('Left out, line 4: Jetlab left out these fields: max_age.');
});

test('a trap that removes a temporary folder is not left out', () => {
  expect(gapsOf(`dir=$(mktemp -d)\ntrap 'rm -rf "$dir"' EXIT\n${ADD}`)).toBe('');
});

test.each(['shop', 'orders', 'fleet-telemetry'])('the Markdown export of %s lacks only the ack policies', (name) => {
  const design = example(name);
  const gaps = gapsOf(markdown(design)).split('\n').filter(Boolean);

  expect(gaps).toEqual(design.consumers.map(() => expect.stringContaining('sets no ack policy')));
});

test('what somebody has changed in a Markdown export is named', () => {
  const page = markdown(read(PIPES).design);

  expect(gapsOf(page.replace('| AUDIT | 1/s', '| OTHER | 1/s'))).toContain('Stored in');
  expect(gapsOf(page.replace('## stock', '## Retired'))).toContain('took nothing');
});
