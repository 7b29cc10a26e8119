import { expect, test } from 'vitest';
import { judgeCase, parseCase, writeCase } from './case-file.ts';
import type { DiagnosisCase } from './diagnosis-case.ts';

const found: DiagnosisCase = {
  kind: 'silent',
  stream: 'ORDERS',
  consumer: 'biling',
  now: 0,
  what: 'no-consumer',
  said: 'consumer not found',
  replicas: [],
  nearest: ['billing'],
};

test('a written case is read and judged as before', () => {
  const read = parseCase(writeCase(found), 'case.json');

  expect(read).toEqual(found);
  expect(judgeCase(read).findings[0]).toMatchObject({
    code: 'consumer.gone',
    cause: expect.stringContaining('billing'),
  });
});

test('a case of version 1, which has the names of headers in small letters, is judged as before', () => {
  const none = {
    nearest: [],
    mapped: null,
    maxPayload: null,
    receivers: null,
    mirror: null,
    denied: null,
    account: null,
  };
  const config = { name: 'ORDERS', subjects: ['orders.>'] };
  const state = { messages: 0, bytes: 0, last_seq: 0, consumers: 0 };
  const stream = {
    config,
    state,
    lastAt: null,
    replicas: [],
    isUp: true,
    store: null,
    onSubject: null,
    isWanted: null,
  };
  const headers = { 'nats-ttl': '1m' };
  const asked = { kind: 'publish', subject: 'orders.new', size: null, headers, now: 0, ...none };
  const old = { ...asked, stream: { ...stream, duplicate: null, lastId: null } };

  const read = parseCase(JSON.stringify({ format: 'jetlab-case', version: 1, case: old }), 'case.json');

  expect(judgeCase(read)).toMatchObject({ findings: [{ code: 'publish.header-refused' }], outcome: { code: 10166 } });
});

test.each([
  ['a part of a file', writeCase(found).slice(0, 80), 'not JSON'],
  ['another kind of file', '{"name":"ORDERS"}', 'another kind'],
  ['a newer version', writeCase(found).replace('"version": 1', '"version": 3'), 'newer version of Jetlab'],
  ['a case without a field', writeCase(found).replace('"nearest"', '"near"'), 'case.nearest'],
])('refuses %s', (_, text, reason) => {
  expect(() => parseCase(text, 'case.json')).toThrow(reason);
});
