import { expect, test } from 'vitest';
import { parseMock } from '../mock/parse-mock.ts';
import { parseRequest } from './parse-request.ts';

test.each([
  ['timeout: 2s', 1],
  ['options: { messageId: a }', 1],
  ['timeout: 30', 0],
  ['options: { colour: red }', 0],
])('%j in the body of a request has %i remarks', (field, count) => {
  const read = parseRequest(`jetlab: request\nsubject: a\nbody:\n  id: 1\n  ${field}\n`);

  expect(read.file && (read.remarks ?? [])).toHaveLength(count);
});

test.each([
  ['error: { code: 404, description: gone }', 1],
  ['error: gone', 0],
])('%j in the body of a mock has %i remarks', (field, count) => {
  const read = parseMock(`jetlab: mock\nsubject: a\nanswers:\n  - body:\n      ${field}\n`);

  expect(read.file && (read.remarks ?? [])).toHaveLength(count);
});
