import { expect, test } from 'vitest';
import { parseRequests } from './parse-request.ts';
import { withHiddenKept } from './request-variables.ts';

const { valid: requests } = parseRequests(
  [
    { path: '1.yaml', text: 'jetlab: request\nsubject: a\nkeep: { id: ack.seq }\n' },
    { path: '2.yaml', text: 'jetlab: request\nsubject: a.{{id}}\n' },
  ],
  'all',
);

test.each([
  [{ id: 1 }, [0, 1]],
  [{ other: 1 }, [0, 0]],
])('with the variables %j, the files have %j remarks on kept values', (given, counts) => {
  expect(withHiddenKept(requests, given).map(({ remarks }) => remarks.length)).toEqual(counts);
});
