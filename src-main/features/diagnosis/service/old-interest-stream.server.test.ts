import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer, oldServerProgram } from '#broker/testing/index.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';

test('on nats-server 2.10, an interest stream names the mirror that reads it through a hidden consumer', async ({
  skip,
}) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using server = await ConfiguredServer.start('', old.path);
  await using opened = await openWith({ old: { url: `127.0.0.1:${server.clientPort}` } });
  const connection = await server.connect();
  const manager = await jetstreamManager(connection, { timeout: 20_000 });
  await manager.streams.add({ name: 'EVENTS', subjects: ['events.*'], retention: 'interest' });
  await manager.streams.add({ name: 'COPY', mirror: { name: 'EVENTS', filter_subject: 'events.a' } });
  await jetstream(connection, { timeout: 20_000 }).publish('events.a');
  const host = opened.core.hostFor('cli', 'context/old');

  const ofStream = await host.call('diagnosis.asset', { kind: 'stream', stream: 'EVENTS', watchMs: 300 });
  const copied = await host.call('diagnosis.publish', { subject: 'events.a', size: 1 });
  const other = await host.call('diagnosis.publish', { subject: 'events.b', size: 1 });

  for (const { findings } of [ofStream, copied]) {
    expect(findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
    expect(findings.map(({ cause }) => cause).join()).toContain('is copied by COPY');
  }
  expect(copied.outcome).toMatchObject({ goneFor: null });
  expect(other.outcome).toMatchObject({ goneFor: 'no-interest' });
});
