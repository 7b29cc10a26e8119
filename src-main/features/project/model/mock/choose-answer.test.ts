import { expect, test } from 'vitest';
import { ANY, Filler } from '../request/fill-in.ts';
import { jsonOr } from '../request/json-value.ts';
import { chooseAnswer, skipsFields, variablesOf, withFilledCondition } from './choose-answer.ts';
import { MockFile } from './mock-file.ts';

const { answers } = MockFile.parse({
  jetlab: 'mock',
  subject: 'pay.>',
  answers: [
    { times: 2, error: { code: '503', description: 'busy' } },
    { when: { body: { total: 0 } }, body: 'nothing' },
    { when: { subject: 'pay.*.card', headers: { trace: '7' } }, silent: true },
    { when: { subject: 'pay.eu.>' }, body: 'eu' },
  ],
});
const asked = (subject: string, body: object, headers: Record<string, string> = {}) => ({
  subject,
  headers,
  text: JSON.stringify(body),
  body: { ...body },
});

test('the first answer that fits and is not used up is given', () => {
  const used = [0, 0, 0, 0];
  expect(chooseAnswer(answers, asked('pay.eu.card', {}), used)).toBe(0);
  const later = [2, 9, 0, 0];
  expect(chooseAnswer(answers, asked('pay.eu.card', { total: 0, id: 1 }), later)).toBe(1);
  expect(chooseAnswer(answers, asked('pay.eu.card', { total: 1 }, { Trace: '7' }), later)).toBe(2);
  expect(chooseAnswer(answers, asked('pay.eu.card', { total: 1 }), later)).toBe(3);
  expect(chooseAnswer(answers, asked('pay.us.card', { total: 1 }), later)).toBe(-1);
});

test('the fields of a request are there for the answer', () => {
  expect(variablesOf(asked('pay.eu', { order: { id: 3 } }, { Trace: 'x' }))).toMatchObject({
    subject: 'pay.eu',
    'subject.2': 'eu',
    'headers.Trace': 'x',
    'request.order.id': 3,
  });
});

test('a condition can have variables, and a header with any value', () => {
  const filler = new Filler({ vip: 7, any: ANY }, { index: 0, now: 0, random: Math.random });
  const when = { headers: { Trace: ANY }, body: { id: '{{vip}}', total: ANY } };
  const file = MockFile.parse({ jetlab: 'mock', subject: 'pay', answers: [{ when }] });
  const filled = file.answers.map((answer) => withFilledCondition(answer, filler));
  expect(chooseAnswer(filled, asked('pay', { id: 7, total: 1 }, { Trace: 'a' }), [])).toBe(0);
  expect(chooseAnswer(filled, asked('pay', { id: 8, total: 1 }, { Trace: 'a' }), [])).toBe(-1);
  expect(chooseAnswer(filled, asked('pay', { id: 7, total: 1 }), [])).toBe(-1);
});

test.for(['42', 'true', '{"a":1}', '1234567890123456789', 'ping'])('the text %s fits its own payload only', (text) => {
  const file = MockFile.parse({ jetlab: 'mock', subject: 'pay', answers: [{ when: { body: text } }] });
  const chosen = (payload: string) =>
    chooseAnswer(file.answers, { subject: 'pay', headers: {}, text: payload, body: jsonOr(payload) }, []);

  expect([chosen(text), chosen(`${text}0`)]).toEqual([0, -1]);
});

test('an answer can name an item of a list with brackets', () => {
  const file = MockFile.parse({ jetlab: 'mock', subject: 'pay', answers: [{ body: '{{request.items[1].sku}}' }] });
  const variables = variablesOf(asked('pay', { items: [{ sku: 'a' }, { sku: 'b' }] }), file.answers[0]);

  expect(variables['request.items[1].sku']).toBe('b');
});

test('a body that is no JSON is worth a remark only if no condition expects its text', () => {
  const written = [{ when: { body: { id: 1 } } }, { when: { body: 'ping' } }, {}];
  const file = MockFile.parse({ jetlab: 'mock', subject: 'pay', answers: written });
  const isRemarked = (text: string) => {
    const request = { subject: 'pay', headers: {}, text, body: text };
    return skipsFields(file.answers, request, chooseAnswer(file.answers, request, []));
  };

  expect([isRemarked('ping'), isRemarked('other')]).toEqual([false, true]);
});
