import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectsOf, selectRuns } from './selection.ts';

const root = join(import.meta.dirname, '../..');

function projects(...args: string[]): string[] | string {
  const runs = selectRuns(root, args);
  return typeof runs === 'string' ? runs : runs.flatMap(projectsOf);
}

test('runs the everyday suites unless others are named', () => {
  expect(projects()).toEqual(['unit', 'window', 'server', 'sequences', 'everyday']);
  expect(projects('server', '-t', 'a name')).toEqual(['server']);
});

test('finds the tests of a feature in the extended suites too', () => {
  expect(projects('--feature', 'kv')).toEqual(expect.arrayContaining(['window', 'server-extended', 'cli']));
});

test('refuses a misspelt suite or feature, which would otherwise run nothing and pass', () => {
  expect(projects('units')).toMatch(/no test suite units/);
  expect(projects('--feature', 'key-value')).toMatch(/no feature key-value.* kv,/);
});
