import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { assert, expect, test } from 'vitest';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { readAckSubject } from './ack-subject.ts';

test.each([
  { flag: false, settings: '', start: '$JS.ACK.ORDERS.' },
  { flag: true, settings: '', start: '$JS.ACK._.' },
  { flag: true, settings: 'domain: hub', start: '$JS.ACK.hub.' },
])('reads $start as the official client does, with js_ack_fc_v2: $flag', async ({ flag, settings, start }) => {
  await using server = await ConfiguredServer.start(`feature_flags { js_ack_fc_v2: ${flag} }`, undefined, {
    jetstream: settings,
  });
  const connection = await server.connect();
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders'], first_seq: 100 });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  for (let i = 0; i < 9; i += 1) await jetstream(connection).publish('orders');
  const consumer = await jetstream(connection).consumers.get('ORDERS', 'billing');
  const naks = connection.subscribe('$JS.EVENT.ADVISORY.CONSUMER.MSG_NAKED.>');
  // The redelivery of the second message has a different number in each token.
  await consumer.next();
  (await consumer.next())?.nak();
  await until('the nak', () => naks.getReceived() > 0);
  const message = await consumer.next();
  assert(message);
  // The client hides the ack subject, but its ack shows it.
  const acks = connection.subscribe('$JS.ACK.>', { max: 1 });

  message.ack();

  const { subject } = (await acks[Symbol.asyncIterator]().next()).value;
  const { info } = message;
  expect(subject).toContain(start);
  expect(info).toMatchObject({ deliveryCount: 2, streamSequence: 101, deliverySequence: 3, pending: 7 });
  expect(readAckSubject(subject)).toEqual({
    stream: info.stream,
    consumer: info.consumer,
    attempt: info.deliveryCount,
    streamSeq: info.streamSequence,
    consumerSeq: info.deliverySequence,
    storedAt: Number(info.timestampNanos) / 1e6,
    // The official client rounds it to a number.
    storedNanos: expect.toSatisfy((digits: string) => Number(digits) === Number(info.timestampNanos)),
    pending: info.pending,
  });
});
