import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { linkProject } from '#platform/workspace/project-folder.ts';
import { projectFiles } from './case/project-files.ts';
import { filesOfKind } from './files-of-kind.ts';
import { parseMock } from './mock/parse-mock.ts';
import { parseProject } from './read-project.ts';
import { parseRequest } from './request/parse-request.ts';

let dir: string;
let folder: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'jetlab links '));
  folder = join(dir, 'shop');
  mkdirSync(join(folder, 'requests'), { recursive: true });
  for (const name of ['shop/keys.json', 'shop/.env', 'outside.json']) writeFileSync(join(dir, name), '{"a":1}');
  symlinkSync('keys.json', join(folder, 'inlink.json'));
  symlinkSync('.env', join(folder, 'hidden.json'));
  symlinkSync('../keys.json', join(folder, 'requests/body.json'));
  symlinkSync('../../outside.json', join(folder, 'requests/out.json'));
});
afterEach(() => rmSync(dir, { recursive: true }));

test('a case has a link that stays in the folder as a file, unless it leads to a hidden one', () => {
  const file = join(folder, 'jetlab.yaml');
  writeFileSync(file, 'jetlab: project\nbuckets: [{ bucket: a, keys: inlink.json }, { bucket: b, keys: hidden.json }]');
  linkProject(join(dir, 'workspace'), file);

  const { files, notes } = projectFiles(join(dir, 'workspace'));

  expect(files.slice(1)).toEqual([
    { path: 'requests/body.json', bytes: 7 },
    { path: 'inlink.json', bytes: 7 },
  ]);
  expect(notes).toEqual([
    'requests/out.json is left out: it is outside the folder of the project.',
    expect.stringContaining('hidden.json is left out: it is a link to .env'),
  ]);
});

test.each(['../outside.json', 'requests/out.json'])('the bodyFile %s is a mistake', (name) => {
  expect(parseRequest(`jetlab: request\nsteps:\n  - { subject: a, bodyFile: ${name} }`, folder).problems).toMatchObject(
    [{ line: 3, text: `The bodyFile ${name} is not in the folder of the request` }],
  );
});

test('a missing bodyFile is a remark', () => {
  const check = (name: string) => parseRequest(`jetlab: request\nsubject: a\nbodyFile: '${name}'`, folder);

  expect(check('none.json')).toMatchObject({ remarks: [{ line: 3, text: expect.stringContaining('no such file') }] });
  for (const name of ['inlink.json', '{{name}}.json']) expect(check(name)).not.toHaveProperty('remarks');
});

test.each([
  [parseRequest, 'name: a', 'The file lacks the line jetlab: request'],
  [parseMock, 'jetlab: request\nsubject: a', 'This is not a mock: the field jetlab must be mock, not "request"'],
  [parseProject, 'jetlab: mock', 'This is not a project: the field jetlab must be project, not "mock"'],
  [parseRequest, 'jetlab: request', 'The field subject is missing, and must be text'],
])('a problem names its field: %#', (parse, given, text) => {
  expect(parse(given).problems).toMatchObject([{ text }]);
});

test('a bodyFile in a mock is a mistake', () => {
  const { file, problems } = parseMock('jetlab: mock\nsubject: a\nanswers:\n  - bodyFile: keys.json');

  expect(file).toBeNull();
  expect(problems).toMatchObject([{ line: 4, text: expect.stringContaining('bodyFile') }]);
});

test('a colon without a space, and {{any}} inside a text, are explained', () => {
  const head = 'jetlab: request\nsubject: a\nhow: request\n';

  expect(JSON.stringify(parseRequest(`${head}body: {id:1}`))).toContain('Put a space after the colon');
  expect(parseRequest(`${head}expect: { answer: 'ord-{{any}}' }`).problems[0]?.text).toContain(
    'only for a whole value',
  );
});

test('a variable with a wrong name says which names are allowed', () => {
  expect(parseRequest('jetlab: request\nsubject: a\nvariables: { 1st: 1 }').problems[0]?.text).toContain(
    'begins with a letter',
  );
});

test.each(['mock', 'request'] as const)('a lesson or an experiment is no %s', (kind) => {
  writeFileSync(join(folder, 'lesson.yaml'), 'jetlab: lesson\nsteps: []');
  writeFileSync(join(folder, 'kill.yaml'), 'hypothesis: Nothing is lost\nsteps: []');

  expect(filesOfKind(kind, folder)).toMatchObject({ texts: [], others: { length: 2 } });
});

test.each([
  ['q.*', "when: { body: { id: '{{uuid}}' } }", 'is no pattern'],
  ['q.*', "when: { headers: { At: '{{now}}' } }", 'is no pattern'],
  ['q.*', "body: '{{subject.3}}'", 'q.* has no token 3'],
  ['q.>', "when: { subject: q.a }, body: '{{subject.3}}'", 'q.a has no token 3'],
  ['q.>', "when: { body: '{{token}}' }, body: '{{subject.3}}'", undefined],
])('a mock on %s with %s has the problem %j', (subject, answer, problem) => {
  const text = `jetlab: mock\nsubject: ${subject}\nvariables: { token: '{{uuid}}' }\nanswers: [{ ${answer} }]`;

  expect(parseMock(text).problems[0]?.text).toEqual(problem && expect.stringContaining(problem));
});

test.each(['stored', 'keys', 'consumers'])('%s: [] is named, and the file still runs', (field) => {
  expect(parseRequest(`jetlab: request\nsubject: a\nexpect: { ${field}: [] }`)).toHaveProperty(
    'remarks.0.text',
    expect.stringContaining('checks nothing'),
  );
});

test.each([
  ['body: TRUE', true],
  ['variables: { a: NULL }', true],
  ['expect: { keys: [{ bucket: a, key: a, value: False }] }', true],
  ['body: { paid: [True] }', true],
  ['body: { paid: true }\nheaders: { A: TRUE }\nexpect: { duplicate: False }', false],
])('whether the spelling in %j is named: %s', (field, isNamed) => {
  expect(JSON.stringify(parseRequest(`jetlab: request\nsubject: a\n${field}`)).includes('YAML reads')).toBe(isNamed);
});

test.each([
  ['body: { id: { { id } } }', 'problems', 'a map in a map'],
  ['variables: { id: 2 }', 'problems', 'at the top of the file'],
  ['timeout: 5m', 'problems', 'from 10ms to 2m'],
  ["expect: { keys: [{ bucket: a, key: '{{any}}', exists: false }] }", 'problems', 'stands only in'],
  ['how: request, expect: { answer: { errors: {}, items: [] } }', 'remarks', 'fits every object'],
  ['expect: { stored: [{ stream: A, subject: a }, { stream: A, subject: a }] }', 'remarks', 'One message meets'],
  ["body: '${id} ${{id}} {other}'", 'remarks', 'does not fill in ${id}'],
])('a step with %s is among the %s', (fields, list, text) => {
  const read = parseRequest(`jetlab: request\nvariables: { id: 1 }\nsteps: [{ subject: a, ${fields} }]`);

  expect(read).toMatchObject({ [list]: [{ line: 3, text: expect.stringContaining(text) }] });
});

test.each([
  [{ subject: 'a..b' }, 'problems', 'Token 2 is empty'],
  [{ queue: 'a b' }, 'problems', 'no spaces'],
  [{ delay: '2s' }, 'problems', 'belongs in an answer'],
  [{ answers: [{ headers: { 'a b': 1 } }] }, 'problems', 'name of a header'],
  [{ answers: [{ body: 'aGk=', encoding: 'base64' }] }, 'problems', 'decodes no Base64'],
  [{ answers: [{ when: { body: {} }, body: 'ok' }] }, 'remarks', 'fits every object'],
  [{ subject: 'a.{id}' }, 'remarks', 'is no wildcard'],
  [{ variables: { subject: 'Hello' } }, 'remarks', 'not this variable'],
])('a mock with %j is among the %s', (fields, list, text) => {
  const read = parseMock(JSON.stringify({ jetlab: 'mock', subject: 'a', answers: [{}], ...fields }));

  expect(read).toMatchObject({ [list]: [{ text: expect.stringContaining(text) }] });
});

test.each([
  ['owner: |\n  shop\n  expect:\n    stream: S', false],
  ['teardown: [{ subject: b, expect: { stream: S } }]', false],
  ['foo: { bar: { expect: { stream: S } } }', false],
  ['step: [{ subject: b }]', false],
  ['shared: { expect: &e { stream: S } }\nexpect: *e', true],
])('a request with the unknown field %j is valid: %s', (field, isValid) => {
  expect(parseRequest(`jetlab: request\nsubject: a\n${field}\n`).file !== null).toBe(isValid);
});

test.each([
  ['body: Order #1', '#1'],
  ['body:\n      colour: #ff0000', '#ff0000'],
  ['body:\n      - see {{uuid}} #general now', '#general'],
  ['headers:\n      Title: Order #1', '#1'],
  ['body: Order # a note', null],
  ['body: Order ## a note', null],
  ['body: "Order #1" #note', null],
  ['body: Order#1', null],
  ['body: 3 #note', null],
  ['body: #note\n      id: 1', null],
  ['body: Order\n      #headers: none', null],
  ['body: | #note\n      Order #1', null],
])('a request and a mock with %j name the cut %s', (field, cut) => {
  const remarks = cut === null ? [] : [{ text: expect.stringContaining(`YAML drops “${cut}”`) }];

  for (const read of [
    parseRequest(`jetlab: request\nsteps:\n  - subject: a.b # note\n    ${field}\n`),
    parseMock(`jetlab: mock\nsubject: a.b # note\nanswers:\n  - ${field}\n`),
  ])
    expect(read.file === null ? read.problems : (read.remarks ?? [])).toMatchObject(remarks);
});

test.each([
  ["subject: a\nheaders: { Depot: ' x ' }", 'blanks around the value of the header Depot'],
  ["subject: 'a.{{region}}'\nvariables:\n  region:", 'The variable region has no value'],
])('a value that arrives otherwise than it is written is named: %j', (text, remark) => {
  const read = parseRequest(`jetlab: request\n${text}\n`);

  expect(read.file === null ? read.problems : read.remarks).toMatchObject([{ text: expect.stringContaining(remark) }]);
});

test.each(['tags: [smoke]', 'test_description: a', 'x-schema: { a: 1 }', 'sample: &a { id: 1 }\nbody: *a'])(
  'a step without expect can have %j',
  (field) => {
    expect(parseRequest(`jetlab: request\nsubject: a\n${field}`).problems).toEqual([]);
  },
);
