import { expect, test } from 'vitest';
import { opensAsDesign } from '../../files/files.ts';
import { gapsOf } from '../../testing/read-import.ts';

const stream = (field: string): string => `streams:\n- name: A\n  subjects: [a]\n  ${field}\n`;
const opens = (text: string) => opensAsDesign([{ path: 'a.yaml', bytes: new TextEncoder().encode(text) }]);

test.each([
  ['max_msgs: 100.000', '100.000'],
  ['max_msgs: 0100', 'octal'],
  ['max_bytes: 1.500 MB', '1.500 MB'],
  ['max_bytes: 512 # MB', 'MB'],
  ['max_age: 6m # 6 months', 'months'],
  ['sources: [{ name: B, filterSubject: b }]', 'sources.filterSubject'],
  ['consumer_limits: { inactive_threshold: 3600 }', 'consumer_limits'],
])('%s is named, whether the file is read as a design or as that of a project', (field, words) => {
  expect(gapsOf(stream(field))).toContain(words);
  expect(gapsOf(`${stream(field)}  replicas: 3\n`)).toContain(words);
  expect(opens(stream(field))).toBe(false);
});

test.each([
  [stream('environments: { prod: { max_age: 604800000 } }'), 'max_age'],
  ['consumers: [{ stream: A, durable_name: w, backoff: [1000, 5000] }]', 'backoff'],
])('an inner duration without a unit is assumed: %j', (text, field) => {
  expect(gapsOf(`version: 1\nname: x\nenvironments: [{ name: prod }]\n${text}`)).toContain(field);
});

test('a design without a doubt opens at once', () => {
  expect(opens(stream('max_age: 7d'))).toBe(true);
});

test('a file with only a mirror is read', () => {
  expect(gapsOf('streams:\n- name: M\n  mirror: { name: B, domian: hub }\n')).toContain('mirror.domian');
});

test('a registry with a version and its own form of subjects does not open as a design', () => {
  const bytes = Buffer.from('version: 1\nsubjects:\n  - pattern: orders.*\n    owner: shop\n');

  expect(opensAsDesign([{ path: 'registry.yaml', bytes }])).toBe(false);
});

const gapsInEnvironment = (values: string): string =>
  gapsOf(
    `version: 1\nname: x\nenvironments: [{ name: prod }]\nstreams:\n  - name: S\n    environments:\n      prod: { ${values} }\n`,
  );

test.each(['num_replicas: three', 'max_agee: 1h'])('%s in an environment is named by its line', (values) => {
  expect(gapsInEnvironment(values)).toContain(`line 7: ${values.split(':')[0]} of S`);
});

test('the valid values of an environment need no remark', () => {
  expect(gapsInEnvironment('num_replicas: 1, max_age: 1h, max_bytes: 1GiB, placement: { tags: [ssd] }')).toBe('');
});
