import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { listen } from './listen.ts';

test.each([false, true])('hears acks and reports of progress with js_ack_fc_v2: %s', async (flag) => {
  await using server = await ConfiguredServer.start(`feature_flags { js_ack_fc_v2: ${flag} }`);
  const connection = await server.connect();
  const { streams, consumers } = await jetstreamManager(connection, { timeout: 20_000 });
  await streams.add({ name: 'JOBS', subjects: ['jobs'] });
  await jetstream(connection).publish('jobs');
  const observed = listen(connection, null, { stream: 'JOBS', consumer: 'watched' }, true);

  for (const name of ['watched', 'other']) {
    await consumers.add('JOBS', { durable_name: name, ack_policy: 'explicit' });
    const job = await (await jetstream(connection).consumers.get('JOBS', name)).next();
    job?.working();
    job?.ack();
  }
  await connection.flush();

  expect(observed).toMatchObject({ acks: 1, inProgress: 1 });
});
