import { expect, test } from 'vitest';
import { describeCheck } from '../../model/request/outcome.ts';
import { checksOf } from './check-result.ts';

const twoAnswers = (second: [string, string][]) =>
  checksOf(
    { how: 'request', expect: { answers: 2, answer: 'ok' } },
    {
      at: 'replied',
      tookMs: 1,
      subject: 'a',
      headers: [],
      payload: '',
      error: null,
      others: 1,
      otherHeaders: [second],
    },
    'ok',
  );

test('an error in the second of two expected answers fails the request', () => {
  const failed = twoAnswers([['Nats-Service-Error-Code', '500']]).filter(({ isMet }) => !isMet);

  expect(failed.map(describeCheck)).toEqual(['A later answer is an error: it has the code 500']);
});

test('the body of a second answer counts as not checked', () => {
  expect(twoAnswers([]).map(({ result }) => result)).toEqual(['ruled-out', 'ruled-out', 'not-checked', 'ruled-out']);
});

test('a field error in an answer that nothing compares counts as not checked', () => {
  const results = (answer: string) =>
    checksOf(
      { how: 'request' },
      { at: 'replied', tookMs: 1, subject: 'a', headers: [], payload: '', error: null },
      answer,
    ).map(({ result }) => result);

  expect(results('{"error":"no stock"}')).toEqual(['ruled-out', 'not-checked']);
  expect(results('{"error":null}')).toEqual(['ruled-out']);
});

test('an expectation sees every value of a repeated header', () => {
  const headers: [string, string][] = [
    ['Tag', 'a'],
    ['Tag', 'b'],
  ];
  const holds = (expected: string | string[]) =>
    checksOf(
      { how: 'request', expect: { headers: { Tag: expected } } },
      { at: 'replied', tookMs: 1, subject: 'a', headers, payload: '', error: null },
      '',
    ).every(({ isMet }) => isMet);

  expect([holds('a'), holds(['a', 'b']), holds('{{any}}')]).toEqual([false, true, true]);
});

test('an expectation that says nothing does not pass: an empty error, or an empty answer for an ack', () => {
  const reply = { at: 'replied', tookMs: 1, subject: 'a', payload: '' } as const;
  const refusal = { ...reply, headers: [], error: 'no stock' };
  const ack = { ...reply, headers: [], error: null, ackOf: 'ORDERS' };

  expect(checksOf({ how: 'request', expect: { error: '' } }, refusal, '').at(-1)?.isMet).toBe(false);
  expect(checksOf({ how: 'request', expect: { answer: {} } }, ack, '{"seq":1}').at(-1)?.isMet).toBe(false);
});

test.for([
  ['USER_NOT_FOUND', 'no such account', true],
  ['such acc', 'no such account', true],
  ['USER_NOT_FOUND no such', 'no such account', true],
  ['NOT_FOUND', 'no such account', false],
  ['USER_NOT', 'no such account', false],
  ['NOT_FOUND', 'error USER_NOT_FOUND', false],
] as const)('the error %s, for the code USER_NOT_FOUND with “%s”, is met: %s', ([error, description, isMet]) => {
  const headers: [string, string][] = [['Nats-Service-Error-Code', 'USER_NOT_FOUND']];
  const reply = { at: 'replied', tookMs: 1, subject: 'a', headers, payload: '', error: description } as const;

  expect(checksOf({ how: 'request', expect: { error } }, reply, '').at(-1)?.isMet).toBe(isMet);
});

test('that a server took a core message does not count as an expectation that held', () => {
  expect(checksOf({ how: 'core' }, { at: 'sent', tookMs: 1, node: null }, null)).toMatchObject([
    { result: 'not-checked', isMet: true },
  ]);
});

test.for([{ answers: 0 }, { refused: true }])('a lost connection proves nothing about %j', (expected) => {
  const lost = { at: 'indeterminate', tookMs: 1, reason: 'The connection was lost.' } as const;

  expect(checksOf({ how: 'request', expect: expected }, lost, null)).toMatchObject([
    { isMet: false, text: expect.stringContaining('cannot check') },
  ]);
});

test('the acks of streams are no answers of services, however many they are', () => {
  const reply = { at: 'replied' as const, tookMs: 1, subject: 'a', headers: [], payload: '', error: null };
  const acks = { ...reply, ackOf: 'A', others: 1, otherAcks: 1 };
  const isMet = (expected: object) => checksOf({ how: 'request', expect: expected }, acks, '{}').at(0)?.isMet;

  expect([isMet({}), isMet({ answers: 0 })]).toEqual([false, true]);
});

test('a duplicate is not said to be stored', () => {
  const ack = { stream: 'A', seq: 1, duplicate: true, node: null, value: null, batchCount: null };

  const [first] = checksOf({ how: 'jetstream', expect: { duplicate: true } }, { at: 'acked', tookMs: 1, ack }, null);

  expect(first?.text).toBe('A stream acks the message');
});

test('an ack that comes before the answer says nothing about the error or the time of the service', () => {
  const reply = { at: 'replied' as const, tookMs: 1, subject: 'a', headers: [], payload: '', error: null };

  const checks = checksOf(
    { how: 'request', expect: { error: '400', within: 5 } },
    { ...reply, ackOf: 'A', others: 1 },
    '{}',
  );

  expect(checks.slice(1).map(describeCheck)).toEqual([
    expect.stringContaining('cannot check whether the service refused with 400'),
    expect.stringContaining('Not checked: Whether the service answers within'),
  ]);
});

test('an expected 400 has a caveat if a mock sent it for lack of an answer', () => {
  const headers = Object.entries({ 'Nats-Service-Error-Code': '400', 'Jetlab-Mock-Fallback': 'true' });
  const result = { at: 'replied', tookMs: 1, subject: 'a', headers, payload: '', error: 'no answer fits' } as const;

  expect(checksOf({ how: 'request', expect: { error: '400' } }, result, '')[1]).toMatchObject({
    isMet: true,
    hasCaveat: true,
  });
});

test.each([
  [{ answers: 0 }, false],
  [{ refused: true }, true],
  [{ error: '10077' }, true],
  [{ refused: '10071' }, false],
])('a request that a stream refuses meets %j: %s', (expected, isMet) => {
  const checks = checksOf(
    { how: 'request', expect: expected },
    { at: 'replied', tookMs: 1, subject: 'a', headers: [], payload: '', error: null, ackOf: 'FULL' },
    '{"error":{"code":503,"err_code":10077,"description":"maximum messages exceeded"},"stream":"FULL","seq":0}',
  );

  expect(checks.every((check) => check.isMet)).toBe(isMet);
});

test.for(['17', '-17', '+17', '4.04'])('the code %s is not looked for in the text of an error', (error) => {
  const check = (code: string, expected = error) =>
    checksOf(
      { how: 'request', expect: { error: expected } },
      {
        at: 'replied',
        tookMs: 1,
        subject: 'a',
        headers: [['Nats-Service-Error-Code', code]],
        payload: '',
        error: `E${error} GONE`,
      },
      '',
    ).at(-1);

  expect([check(error)?.isMet, check('500')?.isMet]).toEqual([true, false]);
  expect(check('500', 'GONE')).toMatchObject({ isMet: true, hasCaveat: true });
});

test('a duplicate ack fails a request, unless its answer expects that', () => {
  const ack = { at: 'replied' as const, tookMs: 1, subject: 'a', headers: [], payload: '', error: null, ackOf: 'A' };
  const holds = (answer: Record<string, string | boolean>) =>
    checksOf({ how: 'request', expect: { answer } }, ack, '{"stream":"A","seq":1,"duplicate":true}').every(
      ({ isMet }) => isMet,
    );

  expect([holds({ stream: 'A' }), holds({ duplicate: true })]).toEqual([false, true]);
});
