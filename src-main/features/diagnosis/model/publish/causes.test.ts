import { expect, test } from 'vitest';
import { serverHeaders, unknownHeaders } from '#features/message/model/server-headers.ts';
import { PublishCase } from './case.ts';
import { diagnosePublish } from './causes.ts';

const config = { name: 'S', subjects: ['s'], duplicate_window: 1e9 };
const stream = {
  config,
  state: { messages: 1, bytes: 40, last_seq: 1, consumers: 0 },
  lastAt: 0,
  replicas: [],
  isUp: true,
  store: null,
  onSubject: null,
  isWanted: null,
  duplicate: null,
  lastId: null,
};
const publish = {
  kind: 'publish',
  subject: 's',
  mapped: null,
  size: 1,
  headers: { 'Nats-Msg-Id': 'a' },
  now: 0,
  maxPayload: 1_000,
  receivers: 1,
  nearest: [],
  mirror: null,
  denied: [],
  account: null,
  stream,
};

test.each([
  ['not used within the duplicate_window', {}],
  ['unknown: a message that was deleted or not read', { stream: { ...stream, mayForgetId: true } }],
  ['retry without a message id', { stream: { ...stream, config: { ...config, no_ack: true } } }],
  ['a stream with file storage', { stream: { ...stream, store: { node: 'n1', used: 2, most: 1 } } }],
  ['or the answer of a client', { stream: null }],
])('names the limit of its claim: %s', (text, facts) => {
  expect(JSON.stringify(diagnosePublish(PublishCase.parse({ ...publish, ...facts })))).toContain(text);
});

test.each([
  ['true', 'unknown'],
  ['ON', 'unknown'],
  ['false', 'stored'],
])('with Nats-Trace-Only: %s, the outcome is %s', (value, at) => {
  const headers = serverHeaders(Object.entries({ 'Nats-Trace-Dest': 't', 'Nats-Trace-Only': value }), 15);

  const { outcome, findings } = diagnosePublish(PublishCase.parse({ ...publish, headers }));

  expect(outcome?.at).toBe(at);
  expect(findings.some(({ code }) => code === 'publish.trace-only')).toBe(at === 'unknown');
});

test('a Nats- header without a rule is not checked', () => {
  const names = unknownHeaders(Object.entries({ 'Nats-New': '1', 'Nats-Msg-Id': 'a', Own: '1' }));

  const { checks } = diagnosePublish(PublishCase.parse({ ...publish, unknownHeaders: names }));

  expect(checks.find(({ code }) => code === 'publish.unknown-header')?.text).toMatch(/does with Nats-New(?!,)/);
});
