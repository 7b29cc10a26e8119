import { expect, test } from 'vitest';
import { gapsOf, read } from './testing/read-import.ts';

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
