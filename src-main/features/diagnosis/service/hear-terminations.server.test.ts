import { jetstreamManager } from '@nats-io/jetstream';
import { expect, onTestFinished, test } from 'vitest';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';

test.each([
  ['deleted-unacked', false],
  ['terminated', true],
])('on other servers, %s is found by the advisories of the watch', async (code, terminates) => {
  await using server = await ConfiguredServer.start('');
  await using opened = await openWith({ other: { url: `127.0.0.1:${server.clientPort}` } });
  const connection = await server.connect();
  const { streams, consumers } = await jetstreamManager(connection, { timeout: 20_000 });
  await streams.add({ name: 'JOBS', subjects: ['jobs'], retention: 'workqueue', max_msgs: 3 });
  await consumers.add('JOBS', { durable_name: 'w', ack_policy: 'explicit', deliver_subject: 'work' });
  connection.subscribe('work', {
    callback: (_, job) => {
      if (terminates) job.respond('+TERM');
    },
  });
  const timer = setInterval(() => connection.isClosed() || connection.publish('jobs'), 20);
  onTestFinished(() => clearInterval(timer));
  const host = opened.core.hostFor('cli', 'context/other');

  const ofStream = await host.call('diagnosis.asset', { kind: 'stream', stream: 'JOBS' });
  const ofConsumer = await host.call('diagnosis.consumer', { stream: 'JOBS', consumer: 'w' });

  expect(ofStream.findings).toContainEqual(expect.objectContaining({ code: `stream.${code}` }));
  expect(ofConsumer.findings).toContainEqual(expect.objectContaining({ code: `consumer.${code}` }));
});
