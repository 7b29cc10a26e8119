import { expect, test } from 'vitest';
import { parseMock } from './mock/parse-mock.ts';
import { parseRequest } from './request/parse-request.ts';

const request = (field: string) => parseRequest(`jetlab: request\nsubject: a\nhow: request\n${field}: b\n`);

test.each(['expected_answer', 'expect_error', 'expectedResponse', 'expect.answer', 'assert-body'])(
  'a request with %s in place of expect is refused',
  (field) => {
    expect(request(field).problems).toMatchObject([{ line: 4, text: expect.stringContaining('name is expect') }]);
  },
);

test.each(['when_subject', 'whenBody', 'onlyIf'])('a mock with %s in place of when is refused', (field) => {
  expect(parseMock(`jetlab: mock\nsubject: a\nanswers:\n  - { ${field}: b, body: c }\n`).problems).toMatchObject([
    { line: 4, text: expect.stringContaining('name is when') },
  ]);
});

test.each(['owner', 'reviewed_by', 'test_id', 'x-test-case'])('the note %s does not stop a request', (field) => {
  expect(request(field).problems).toEqual([]);
});

test('fields that << would merge are not passed over', () => {
  const steps = 'steps:\n  - &first { subject: a, expect: { stream: A } }\n  - { <<: *first, subject: b }\n';
  const answers = 'answers:\n  - &first { when: { body: a }, body: b }\n  - { <<: *first, body: c }\n';
  const text = expect.stringContaining('does not merge');

  expect(parseRequest(`jetlab: request\n${steps}`).problems).toMatchObject([{ line: 4, text }]);
  expect(parseMock(`jetlab: mock\nsubject: a\n${answers}`).problems).toMatchObject([{ line: 5, text }]);
});
