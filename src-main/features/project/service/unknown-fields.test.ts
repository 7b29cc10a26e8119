import { describe, expect, test } from 'vitest';
import { parseMock } from './mock/parse-mock.ts';
import { parseRequest } from './request/parse-request.ts';

const request = (field: string) => parseRequest(`jetlab: request\nsubject: a\nhow: request\n${field}: b\n`);

test.each(['expected_answer', 'expect_error', 'expect.answer'])(
  'a request with %s in place of expect is refused',
  (field) => {
    expect(request(field).problems).toMatchObject([{ line: 4, text: expect.stringContaining('name is expect') }]);
  },
);

test.each(['when_subject', 'whenBody'])('a mock with %s in place of when is refused', (field) => {
  expect(parseMock(`jetlab: mock\nsubject: a\nanswers:\n  - { ${field}: b, body: c }\n`).problems).toMatchObject([
    { line: 4, text: expect.stringContaining('name is when') },
  ]);
});

test('a list of expectations under any name is refused, and a list of notes is not', () => {
  const problems = (line: string) => parseRequest(`jetlab: request\nsubject: a\n${line}\n`).problems;

  expect(problems('afterwards: [{ stream: A }]')).toMatchObject([{ line: 3 }]);
  expect(problems('tags: [stream, { team: a }]')).toEqual([]);
});

test('a status code in place of expect is refused', () => {
  expect(parseRequest('jetlab: request\nsubject: a\nstatus: 500\n').problems).toMatchObject([{ line: 3 }]);
});

test.each(['owner', 'reviewed_by', 'test_id', 'x-test-case'])('the note %s does not stop a request', (field) => {
  expect(request(field).problems).toEqual([]);
});

describe.each([
  {
    section: 'expect',
    names: ['tests', 'result', 'expected', 'expects', 'postconditions', 'assert', 'expectedResponse'],
    read: (fields: string) => parseRequest(`{ jetlab: request, subject: a, body: b, ${fields} }`),
  },
  {
    section: 'when',
    names: ['if', 'given', 'case', 'input', 'onlyIf'],
    read: (fields: string) => parseMock(`{ jetlab: mock, subject: a, answers: [{ body: b, ${fields} }] }`),
  },
])('a field beside or in place of $section', ({ section, names, read }) => {
  const [plain, nested] = [
    ['SHOP-12', '12', '1.10', 'true', '[SHOP-1, 2]'],
    ['{ id: 1 }', '[id is 1]'],
  ];
  const warning = (name: string) => ({
    remarks: expect.arrayContaining([expect.objectContaining({ text: expect.stringContaining(`field ${name}`) })]),
  });

  test.each(names)('the synonym %s is refused only as a map or list in its place', (name) => {
    for (const value of nested)
      expect(read(`${name}: ${value}`).problems).toMatchObject([
        { text: expect.stringContaining(`name is ${section}`) },
      ]);
    for (const value of plain) expect(read(`${name}: ${value}`)).toMatchObject(warning(name));
    for (const value of [...plain, ...nested])
      expect(read(`${name}: ${value}, ${section}: {}`)).toMatchObject(warning(name));
  });

  test.each(['sprint', 'reviewers', 'status', 'schema', 'result_id', 'test_cases', 'body2'])(
    '%s is a note with any value',
    (name) => {
      for (const value of [...plain, ...nested]) expect(read(`${name}: ${value}`)).toMatchObject(warning(name));
    },
  );
});

test('fields that << would merge are not passed over', () => {
  const steps = 'steps:\n  - &first { subject: a, expect: { stream: A } }\n  - { <<: *first, subject: b }\n';
  const answers = 'answers:\n  - &first { when: { body: a }, body: b }\n  - { <<: *first, body: c }\n';
  const text = expect.stringContaining('does not merge');

  expect(parseRequest(`jetlab: request\n${steps}`).problems).toMatchObject([{ line: 4, text }]);
  expect(parseMock(`jetlab: mock\nsubject: a\n${answers}`).problems).toMatchObject([{ line: 5, text }]);
});

test.each([
  ['a body', 'subject: a\nbody:\n  id: 1\n  expect:\n    stream: A', 6],
  ['a part of a body', 'subject: a\nbody:\n  items:\n    - id: 1\n      expect: { stream: A }', 6],
  ['a text', 'subject: a\nbody: |\n  {"id": 1}\n  expect:\n    stream: A', 3],
  ['a body, misspelt', 'subject: a\nbody:\n  id: 1\n  expcet: { stream: A }', 5],
  ['variables', 'subject: a\nvariables:\n  id: 1\n  expect: { stream: A }', 5],
  ['the body of a step', 'steps:\n  - subject: a\n    body:\n      id: 1\n      expect: { stream: A }', 6],
])('an expect that is indented into %s is refused', (_, text, line) => {
  expect(parseRequest(`jetlab: request\n${text}\n`).problems).toMatchObject([
    { line, text: expect.stringContaining('The field expect is inside') },
  ]);
});

test('a when that is indented into the body of an answer is refused', () => {
  const text = 'jetlab: mock\nsubject: a\nanswers:\n  - body:\n      id: 1\n      when: { subject: a }\n';

  expect(parseMock(text).problems).toMatchObject([{ line: 6, text: expect.stringContaining('when is inside body') }]);
});

test.each([
  'body: { expect: rain }',
  'body: { expect: { weather: rain } }',
  'body: { expect: { answer: 1 } }\nexpect: {}',
  'body: b\ndata: a note\nexpect: {}',
])('a request can have %j', (text) => {
  expect(parseRequest(`jetlab: request\nsubject: a\n${text}\n`).problems).toEqual([]);
});

test('a body under another name is refused, because the message would be empty', () => {
  const text = expect.stringContaining('name is body');
  const steps = 'steps:\n  - { subject: a }\n  - { subject: a, data: b }\n';

  expect(request('payload').problems).toMatchObject([{ line: 4, text }]);
  expect(parseRequest(`jetlab: request\n${steps}`).problems).toMatchObject([{ line: 4, text }]);
  expect(parseMock('jetlab: mock\nsubject: a\nanswers:\n  - reply: b\n').problems).toMatchObject([{ line: 4, text }]);
});

test('a condition of a mock with an unknown variable is refused', () => {
  const mock = (name: string) =>
    parseMock(`jetlab: mock\nsubject: a\nvariables: { id: 1 }\nanswers:\n  - when: { body: '{{${name}}}' }\n`).problems;

  expect(mock('nope')).toMatchObject([{ line: 5, text: expect.stringContaining('nope') }]);
  expect([...mock('id'), ...mock('any')]).toEqual([]);
});

test.each([
  'expect: { refused: no }',
  'expect: { error: none }',
  String.raw`expect: { answer: { t: '\{{any}}' } }`,
  'encoding: base64\nbodyFile: a.txt',
])('a request with %j is refused, because it would not do what it says', (lines) => {
  expect(parseRequest(`jetlab: request\nsubject: a\nhow: request\n${lines}\n`).problems).toMatchObject([{ line: 4 }]);
});

const mockWith = (...answers: string[]) =>
  parseMock(`jetlab: mock\nsubject: a.*\nanswers:\n${answers.map((answer) => `  - ${answer}\n`).join('')}`);

test.each([
  ['status: 500', 'name is error'],
  ['once: true', 'name is times'],
  ['max_calls: 2', 'name is times'],
  ['enabled: false', 'name is when'],
  ["when: { headers: { Auth: 'Bearer {{any}}' } }", 'only for a whole value'],
  ["when: { subject: 'a.{{any}}' }", 'In a subject, write *'],
])('a mock with %s is refused', (answer, said) => {
  expect(mockWith(answer).problems).toMatchObject([{ line: 4, text: expect.stringContaining(said) }]);
});

test.each([
  ['body: x', '{ when: { body: 1 }, body: x }', 'answer 1 fits first'],
  [
    '{ when: { body: { a: 1 } }, body: x }',
    '{ when: { subject: a.b, body: { a: 1, b: 2 } }, body: x }',
    'answer 1 fits first',
  ],
  ['times: 1', 'when: { subject: b.c }', 'no request on b.c'],
  ['times: 1', '{ silent: true, body: x }', 'sends no body'],
  ['times: 1', 'body: x', null],
  ['when: { subject: a.b }', 'body: x', null],
  ['when: { headers: { A: 1 } }', "when: { headers: { A: '{{any}}' } }", null],
  ['{ when: { body: { a: 1, b: 2 } }, body: x }', '{ when: { body: { a: 1 } }, body: x }', null],
])('after the answer %j, a mock says of %j: %s', (first, second, said) => {
  const read = mockWith(first, second);

  expect(read.file === null ? read.problems : (read.remarks ?? [])).toMatchObject(
    said === null ? [] : [{ line: 5, text: expect.stringContaining(said) }],
  );
});

test.each([
  ["body: { a: ['{{reqest.a}}'] }", 'no field reqest.a'],
  ["headers: { Trace: '{{header.Trace}}' }", 'no field header.Trace'],
  ["error: { code: 400, description: 'no {{subject.last}}' }", 'no field subject.last'],
  ["body: '{{int 9 1}}'", 'must not be less'],
  ['for: { total: 0 }', 'name is when'],
  ['case: { id: 1 }', 'name is when'],
])('an answer with %s is a mistake', (answer, said) => {
  expect(mockWith(answer).problems).toMatchObject([{ line: 4, text: expect.stringContaining(said) }]);
});

test('an answer can use the request, variables, generated values and escaped braces', () => {
  const body = String.raw`{{request}} {{ request[0].a b }} {{subject.2}} {{headers.X-Y}} {{v.a[0]}} {{n 5}} \{{no}}`;

  expect(mockWith(`body: '${body}'\nvariables: { v: { a: [1] } }`).problems).toEqual([]);
});

test.each([
  'subject: a\nshared: &s { expect: { stream: A } }',
  'subject: a\nshared: { expect: &e { stream: A } }\nother: *e',
  'subject: a\nshared: { expect: &e { stream: A } }\nbody: *e',
  'subject: a\nshared: { body: &b { id: 1 }, expect: { stream: A } }\nbody: *b',
  'subject: a\nshared: { expect: { stream: &s A, duplicate: true } }\nexpect: { stream: *s }',
  'subject: a\nshared: [{ expect: &e { stream: A } }, { expect: &e { stream: B } }]\nexpect: *e',
])('an expect that no alias brings into use is refused: %j', (text) => {
  expect(parseRequest(`jetlab: request\n${text}\n`).problems).toMatchObject([
    { line: 3, text: expect.stringContaining('would not be checked') },
    ...(text.includes('other') ? [{ line: 4 }] : []),
  ]);
});

test.each([
  'shared: &s { subject: a, expect: { stream: A } }\nsteps: [*s]',
  'shared: { expect: &e { stream: A }, step: &s { subject: a, expect: *e } }\nsteps: [*s]',
  'subject: a\nshared: { expect: { stream: &s A } }\nexpect: { stream: *s }',
  'subject: a\nx-common: &e { stream: A }\nexpect: *e',
  'subject: a\nsamples: { response: &r { id: 1 } }\nbody: *r',
])('what an alias brings into use can stand under any name: %j', (text) => {
  expect(parseRequest(`jetlab: request\n${text}\n`).problems).toEqual([]);
});

test.each([
  ['strem', 'Jetlab does not know the field strem. The nearest known name is stream'],
  ['in', 'Jetlab does not know the field in'],
])('%s in place of a required field is named with its own line', (field, text) => {
  const stored = `expect:\n  stored:\n    - subject: a\n      ${field}: A\n`;

  expect(parseRequest(`jetlab: request\nsubject: a\n${stored}`).problems).toMatchObject([
    { line: 5 },
    { line: 6, text },
  ]);
});
