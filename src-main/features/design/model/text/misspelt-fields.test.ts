import { expect, test } from 'vitest';
import { parseDesign } from './parse.ts';

test.each([
  ['max_agee: 1d', ['max_age']],
  ['maxAge: 1d', ['max_age']],
  ['environments: { prod: { replicas: 3 } }', ['num_replicas']],
  ['max_age: 1d, tiered_to: s3', []],
])('a stream with %s gets warnings that name %j', (fields, names) => {
  const { problems } = parseDesign(`version: 1\nname: a\nstreams: [{ name: A, ${fields} }]`);

  expect(problems.map(({ severity, text }) => [severity, text.split(' ').at(-1)])).toEqual(
    names.map((name) => ['warning', name]),
  );
});
