import { expect, test } from 'vitest';
import { parseMock } from './parse-mock.ts';

test('a body that is indented into when is named, unless the answer has one too', () => {
  const text = 'jetlab: mock\nsubject: m.*\nanswers:\n  - when:\n      subject: m.a\n      body: { ok: true }\n';

  expect(parseMock(text)).toMatchObject({ remarks: [{ line: 6, text: expect.stringContaining('is a condition') }] });
  expect(parseMock(`${text}    body: ''\n`)).not.toHaveProperty('remarks');
});

test('blanks around the header of an answer are named', () => {
  expect(parseMock("jetlab: mock\nsubject: a\nanswers: [{ headers: { Id: ' 7' } }]\n")).toMatchObject({
    remarks: [{ line: 3, text: expect.stringContaining('blanks') }],
  });
});

test('an error header beside error is named', () => {
  const answer = '{ error: { code: 400, description: no }, headers: { Nats-Service-Error-Code: 500 } }';

  expect(parseMock(`jetlab: mock\nsubject: a\nanswers: [${answer}]\n`)).toMatchObject({
    remarks: [{ text: expect.stringContaining('two values') }],
  });
});

test('a variable that makes a condition fit every object is named', () => {
  const text = "jetlab: mock\nsubject: a\nvariables: { e: {} }\nanswers: [{ when: { body: '{{e}}' }, body: x }]\n";

  expect(parseMock(text)).toMatchObject({ remarks: [{ line: 4, text: expect.stringContaining('every object') }] });
});
