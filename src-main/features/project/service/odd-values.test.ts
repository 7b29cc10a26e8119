import { expect, test } from 'vitest';
import { parseMock } from './mock/parse-mock.ts';
import { parseRequest } from './request/parse-request.ts';

const REQUEST = `jetlab: request
version: 1
variables: { id: 7 }
subject: a.b
how: request
headers: { Trace: t1 }
options: { messageId: m1 }
body: { total: 2 }
keep: { got: answer.id }
expect: { answer: { ok: true }, within: 1s, stored: [{ stream: A, subject: s }], keys: [{ bucket: b, key: k, value: v }] }
`;
const MOCK = `jetlab: mock
version: 1
subject: a.b
service: { name: s, version: 1.0.0 }
answers: [{ times: 1, note: n, when: { body: b, headers: { H: h } }, error: { code: 503, description: d } }, { body: b }]
`;
const VALUES = ['1.0', '[1.0]', '{ a: 1.0 }', '{[1, 2]}', '[null]', 'null', '{ toString: 1 }'];

test.each([
  ['request', REQUEST, parseRequest],
  ['mock', MOCK, parseMock],
] as const)('an odd value in any field of a %s meets no bug of the reader', (_, text, parse) => {
  const places = [/(?<=: )[\w.]+/g, /\{[^{}]*\}/g].flatMap((value) => [...text.matchAll(value)]);
  const changed = places.flatMap(({ 0: old, index }) =>
    VALUES.map((value) => text.slice(0, index) + value + text.slice(index + old.length)),
  );

  expect(parse(text).problems).toEqual([]);
  expect(changed.filter((one) => parse(one).problems.some((problem) => problem.text.includes('a bug')))).toEqual([]);
});
