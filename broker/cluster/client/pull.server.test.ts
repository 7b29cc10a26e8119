import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, onTestFinished, test } from 'vitest';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { Pull } from './pull.ts';

const from = { stream: 'ORDERS', consumer: 'billing' };

async function pullOn(server: ConfiguredServer, messages: number) {
  const connection = await server.connect();
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders'] });
  for (let i = 0; i < messages; i += 1) await jetstream(connection).publish('orders');
  const sequences: number[] = [];
  const statuses: unknown[] = [];
  const pull = new Pull(connection, {
    onDelivery: (_, { streamSeq }) => sequences.push(streamSeq),
    onStatus: ({ headers }) => statuses.push(headers?.code),
  });
  onTestFinished(() => pull.stopLoop());
  const addConsumer = () => manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  return { pull, sequences, statuses, addConsumer };
}

test('the next request is due when the newest one is filled or expired', async () => {
  await using server = await ConfiguredServer.start('');
  const { pull, sequences, statuses, addConsumer } = await pullOn(server, 2);
  await addConsumer();
  const now = performance.now();

  pull.request({ ...from, batch: 2, expiresMs: 60_000 });
  expect(pull.isDue(now)).toBe(false);
  await until('the batch', () => sequences.length === 2);
  expect(pull.isDue(now)).toBe(true);

  pull.request({ ...from, batch: 1, expiresMs: 100 });
  await until('the expiry', () => statuses.length === 1);
  expect(pull.isDue(now)).toBe(true);

  pull.request({ ...from, batch: 1, expiresMs: 100 });
  pull.request({ ...from, batch: 1, expiresMs: 60_000 });
  await until('the expiry of the earlier request', () => statuses.length === 2);
  expect(pull.isDue(now)).toBe(false);
  expect(pull.isDue(performance.now() + 61_000)).toBe(true);
});

test('the loop replaces a request that failed, and takes what its owner has room for', async () => {
  await using server = await ConfiguredServer.start('feature_flags { js_ack_fc_v2: true }');
  const { pull, sequences, addConsumer } = await pullOn(server, 9);

  pull.loop(from, () => Math.min(2, 5 - sequences.length));
  await addConsumer();

  await until('five messages', () => sequences.length >= 5);
  expect(sequences).toEqual([1, 2, 3, 4, 5]);
});
