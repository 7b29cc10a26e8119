import { expect, test } from 'vitest';
import { z } from 'zod';
import { StreamConfig, streamFields } from '#features/config/model/stream/index.ts';
import { completeConfig } from './json-complete.ts';
import { locateProblems, readConfig } from './json-problems.ts';

const complete = (text: string) => {
  const cursor = text.indexOf('|');
  return completeConfig(streamFields, text.replace('|', ''), cursor);
};

test('names that are there already are not offered again', () => {
  const labels = complete('{ "name": "A", "|" }')?.options.map((option) => option.label);

  expect(labels).toContain('"max_age"');
  expect(labels).not.toContain('"name"');
});

test('values of a choice and of a switch are offered', () => {
  expect(complete('{ "retention": |')?.options.map((option) => option.label)).toEqual([
    '"limits"',
    '"interest"',
    '"workqueue"',
  ]);
  expect(complete('{ "deny_purge": |')?.options.map((option) => option.label)).toEqual(['true', 'false']);
});

test('names inside a source are offered too', () => {
  expect(complete('{ "sources": [{ "|" }] }')?.options.map((option) => option.label)).toContain('"filter_subject"');
  expect(complete('{ "mirror": { "external": { "|" } } }')?.options.map((option) => option.label)).toEqual([
    '"api"',
    '"deliver"',
  ]);
});

test('reports the place where the JSON is invalid', () => {
  const read = readConfig('{ "name": }', StreamConfig);

  expect(read).toMatchObject({ at: 'unreadable', problems: [{ from: 10, severity: 'error' }] });
});

test('reports the place of a value with the wrong type', () => {
  const text = '{ "name": "A", "max_age": "7d" }';

  const read = readConfig(text, StreamConfig);

  expect(read).toMatchObject({ at: 'unreadable', problems: [{ from: text.indexOf('"7d"') }] });
});

test('fields of a newer server are read and kept', () => {
  expect(readConfig('{ "name": "A", "allow_teleport": { "x": 1 } }', StreamConfig)).toEqual({
    at: 'read',
    config: { name: 'A', allow_teleport: { x: 1 } },
  });
});

test('refuses JSON that is not an object', () => {
  for (const text of ['[]', '"x"', 'null', '', '{'.repeat(2_000)])
    expect(readConfig(text, z.looseObject({})).at).toBe('unreadable');
});

test('places a problem at the name of its field', () => {
  const text = '{ "name": "A", "num_replicas": 7 }';

  const [placed] = locateProblems(text, [
    { field: 'num_replicas', severity: 'error', code: 10052, text: 'At most 5.' },
  ]);

  expect(text.slice(placed?.from, placed?.to)).toBe('"num_replicas"');
  expect(placed?.text).toBe('At most 5. (10052)');
});
