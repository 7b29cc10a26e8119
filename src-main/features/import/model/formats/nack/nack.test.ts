import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const resource = (kind: string, ...fields: string[]): string =>
  `apiVersion: jetstream.nats.io/v1beta2\nkind: ${kind}\nmetadata: { name: a }\nspec:\n  ${fields.join('\n  ')}\n`;

test.each([
  ['Stream', 'name: A', 'placement: { cluster: east }', 'placement: { cluster: east, zone: b }', 'placement.zone'],
  ['Stream', 'name: A', 'sources: [{ name: B }]', 'sources: [{ name: B, zone: b }]', 'sources.zone'],
  ['KeyValue', 'bucket: a', 'mirror: { name: b }', 'mirror: { name: b, zone: b }', 'mirror.zone'],
])('a %s with %s and %s is taken without an unknown nested field', (kind, name, known, withUnknown, path) => {
  const text = resource(kind, name, withUnknown);

  expect(read(text).design.streams).toHaveLength(1);
  expect(read(text).design).toEqual(read(resource(kind, name, known)).design);
  expect(gapsOf(text)).toContain(`Left out, line 6: Jetlab does not know the field ${path}`);
});

test('a stream with a misspelt discard is left out, because the default would delete messages', () => {
  const text = resource('Stream', 'name: A', 'maxMsgs: 10', 'discrad: new');

  expect(read(text).design.streams).toEqual([]);
  expect(gapsOf(text)).toContain('discrad');
});

test('the history of a bucket is that which a client would set', () => {
  const streams = (history: number) => read(resource('KeyValue', 'bucket: a', `history: ${history}`)).design.streams;

  expect(streams(0)).toMatchObject([{ max_msgs_per_subject: 1 }]);
  expect(streams(65)).toEqual([]);
});
