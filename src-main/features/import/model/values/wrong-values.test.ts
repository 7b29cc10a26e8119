import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

test.each([
  ['sources', '[{ name: B, optStartSeq: ten }]'],
  ['sources', '[{ name: [B] }]'],
  ['sources', '[{ name: B, subjectTransforms: [{ source: 1, dest: b }] }]'],
  ['sources', 'B'],
  ['placement', '{ tags: ssd }'],
  ['placement', '{ cluster: 7 }'],
  ['placement', '3'],
])('%s: %s of a NACK stream is left out', (field, value) => {
  const text = `apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nspec:\n  name: A\n  subjects: [a]\n  ${field}: ${value}\n`;

  expect(read(text).design.streams.filter((stream) => field in stream)).toEqual([]);
  expect(gapsOf(text)).toMatch(new RegExp(`Left out.*${field}`));
});

test('a wrong value has the line of its own resource, if two have one name', () => {
  const resource = (more: string) =>
    `apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nmetadata: { name: a }\nspec: { name: A, subjects: [a], storage: file${more} }\n`;

  expect(gapsOf(`${resource(', retention: WorkQueue')}---\n${resource('')}`)).toContain('line 2: retention of A');
});
