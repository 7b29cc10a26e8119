import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { startConfiguredCluster, until } from '#broker/testing/index.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';

test('a server without a meta leader gives an answer about a publish, and no error', async () => {
  await using cluster = await startConfiguredCluster(['a', 'b', 'c'], { cluster: 'shop' });
  const [own, ...others] = cluster.servers;
  const manager = await jetstreamManager(await own.connect({ user: 'app', pass: 'app' }), { checkAPI: false });
  await until('the stream', () => manager.streams.add({ name: 'ORDERS', num_replicas: 3 }).catch(() => null));
  for (const server of others) server.signal('SIGKILL');
  await until('no leader lists the streams', () =>
    manager.streams
      .names()
      .next()
      .then(
        () => false,
        () => true,
      ),
  );
  await using opened = await openWith({ app: { url: `127.0.0.1:${own.clientPort}`, user: 'app', password: 'app' } });
  const ask = (headers: [string, string][]) =>
    opened.core.hostFor('cli', 'context/app').call('diagnosis.publish', { subject: 'ORDERS', size: 1, headers });

  const { outcome, findings } = await ask([]);

  expect(outcome?.at).toBe('unknown');
  expect(findings).toMatchObject([{ code: 'publish.unanswered', severity: 'warning' }]);
  // A wrong last id can ruin the stream, so such a message must not pass unchecked.
  await expect(ask([['Nats-Expected-Last-Msg-Id', 'x']])).rejects.toThrow(/names of streams/);
});
