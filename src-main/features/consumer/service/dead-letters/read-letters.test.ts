import { expect, test } from 'vitest';
import { parseLetter } from './read-letters.ts';

/** A max-deliveries advisory as nats-server 2.15.1 sends it. */
const sent = {
  type: 'io.nats.jetstream.advisory.v1.max_deliver',
  id: 'x',
  timestamp: '2026-11-21T05:00:00.5Z',
  stream: 'ORDERS',
  consumer: 'billing',
  stream_seq: 17,
  deliveries: 3,
};
const stored = (subject: string, body: unknown) => ({
  seq: 4,
  subject,
  time: '2026-11-21T05:00:01Z',
  data: new TextEncoder().encode(typeof body === 'string' ? body : JSON.stringify(body)),
});

test('reads message, consumer and number of deliveries from an advisory', () => {
  expect(parseLetter(stored('$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.ORDERS.billing', sent))).toEqual({
    advisorySeq: 4,
    at: Date.UTC(2026, 10, 21, 5, 0, 0, 500),
    kind: 'max-deliveries',
    stream: 'ORDERS',
    consumer: 'billing',
    streamSeq: 17,
    deliveries: 3,
    reason: null,
  });
});

test('reads the reason from the advisory of a terminated message', () => {
  const letter = parseLetter(
    stored('$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.ORDERS.billing', { ...sent, reason: 'no such order' }),
  );

  expect(letter).toMatchObject({ kind: 'terminated', reason: 'no such order' });
});

test.each([
  ['$JS.EVENT.ADVISORY.CONSUMER.MSG_NAKED.ORDERS.billing', sent],
  ['$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.ORDERS.billing', 'not json'],
  ['$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.ORDERS.billing', { stream: 'X' }],
  ['$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.ORDERS.billing', 'null'],
])('ignores the advisory %s with the body %j', (subject, body) => {
  expect(parseLetter(stored(subject, body))).toBeNull();
});
