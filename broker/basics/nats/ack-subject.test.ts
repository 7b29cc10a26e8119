import { expect, test } from 'vitest';
import { readAckSubject, storedTimeOf } from './ack-subject.ts';

test('reads the delivery from both forms of an ack subject', () => {
  const facts = {
    stream: 'ORDERS',
    consumer: 'billing',
    attempt: 2,
    streamSeq: 17,
    consumerSeq: 5,
    storedAt: 1_795_237_200_000,
    storedNanos: '1795237200000000000',
    pending: 3,
  };

  expect(readAckSubject('$JS.ACK.ORDERS.billing.2.17.5.1795237200000000000.3')).toEqual(facts);
  expect(readAckSubject('$JS.ACK._.hash.ORDERS.billing.2.17.5.1795237200000000000.3')).toEqual(facts);
  expect(readAckSubject('$JS.ACK._.hash.ORDERS.billing.2.17.5.1795237200000000000.3.random')).toEqual(facts);
});

test.each([
  undefined,
  '',
  '$JS.ACK._.hash.ORDERS.billing.2.17.5.1',
  '_INBOX.x',
  '$JS.ACK.a.b.c',
  '$JS.FC.a.b',
  '$JS.ACK.ORDERS.billing.a.b.c.d.e',
])('does not read %j as an ack subject', (subject) => {
  expect(readAckSubject(subject)).toBeNull();
});

test.each([
  ['1795237200123456789', '2026-11-21T05:00:00.123456789Z'],
  ['1795237200000000100', '2026-11-21T05:00:00.0000001Z'],
  ['1795237210000000000', '2026-11-21T05:00:10Z'],
])('the stored time %s is %s', (nanos, time) => {
  const info = readAckSubject(`$JS.ACK.S.c.1.1.1.${nanos}.0`);

  expect(info && storedTimeOf(info)).toBe(time);
});
