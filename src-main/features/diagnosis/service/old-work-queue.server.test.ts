import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer, oldServerProgram, until } from '#broker/testing/index.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';

test('on nats-server 2.10, a consumer with max_deliver 1 names the jobs that it has left', async ({ skip }) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using server = await ConfiguredServer.start('', old.path);
  await using opened = await openWith({ old: { url: `127.0.0.1:${server.clientPort}` } });
  const connection = await server.connect();
  const manager = await jetstreamManager(connection, { timeout: 20_000 });
  const js = jetstream(connection, { timeout: 20_000 });
  await manager.streams.add({ name: 'JOBS', subjects: ['jobs'], retention: 'workqueue' });
  await manager.consumers.add('JOBS', { durable_name: 'w', ack_policy: 'explicit', max_deliver: 1 });
  for (let sent = 0; sent < 3; sent += 1) await js.publish('jobs');
  const consumer = await js.consumers.get('JOBS', 'w');
  for await (const job of await consumer.fetch({ max_messages: 3 })) job.nak();
  // Ack a later job. That moves the ack floor past the three given-up jobs, so that no counter shows them any more.
  await js.publish('jobs');
  await (await consumer.next())?.ackAck();
  await until('all are given up', async () => {
    const { delivered, num_ack_pending: held } = await consumer.info();
    return delivered.consumer_seq === 4 && held === 0;
  });

  const { findings } = await opened.core
    .hostFor('cli', 'context/old')
    .call('diagnosis.consumer', { stream: 'JOBS', consumer: 'w', watchMs: 300 });

  expect(findings[0]).toMatchObject({ severity: 'warning', cause: expect.stringMatching(/3 messages.*max_deliver 1/) });
});
