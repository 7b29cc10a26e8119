import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { startConfiguredCluster, until } from '#broker/testing/index.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';
import type { ValueOf } from '#features/contracts.ts';
import type { HealthReport } from '../model/report.ts';

/** A time that is long enough for a finding to cause an alert. */
const LASTING_MS = 20_000;

test('a watched cluster gives no alert while one of three servers is silent, and one when its stream is lost', async () => {
  await using cluster = await startConfiguredCluster(['a', 'b', 'c'], { cluster: 'shop' });
  const { servers } = cluster;
  const manager = await jetstreamManager(await servers[0].connect({ user: 'app', pass: 'app' }), { checkAPI: false });
  const whole = { name: 'WHOLE', subjects: ['whole'], num_replicas: 3 };
  await until('a stream with three replicas', () => manager.streams.add(whole).catch(() => null));
  // Find a stream that is not on the first server, to which Jetlab sends its requests.
  const placed = await until('a stream on another server', async () => {
    for (const name of ['S1', 'S2', 'S3', 'S4', 'S5', 'S6']) {
      const leader = (await manager.streams.add({ name, subjects: [name] }).catch(() => null))?.cluster?.leader;
      if (leader === 'b' || leader === 'c') return { name, server: servers[leader === 'b' ? 1 : 2] };
    }
    return null;
  });
  const url = `127.0.0.1:${servers[0].clientPort}`;
  await using lab = await openWith({ shop: { url, user: 'app', password: 'app' } });
  let latest: ValueOf<'alert.value'>['latest'] = null;
  lab.host.watch('alert.value', null, (value) => (latest = value.latest));
  await lab.call('connection.setWatched', { id: 'context/shop', isWatched: true });
  let report: HealthReport | null = null;
  const shop = lab.core.hostFor('app', 'context/shop');
  const closeWindow = shop.watch('health.report', null, (value) => (report = value));
  const resultOf = (code: string) => report?.checks.find((check) => check.code === code);
  await until('the first report', () => resultOf('JETSTREAM_008'), { lastSeen: () => report });

  placed.server?.signal('SIGSTOP');
  let silentSince = 0;
  await until(
    'a stream that has been silent for long',
    () => {
      const isSilent = resultOf('JETSTREAM_008')?.unsure?.includes(`stream ${placed.name}`) === true;
      if (!isSilent) silentSince = 0;
      else if (silentSince === 0) silentSince = report?.at ?? 0;
      return isSilent && (report?.at ?? 0) - silentSince > LASTING_MS;
    },
    { withinMs: 120_000, lastSeen: () => resultOf('JETSTREAM_008') },
  );
  expect(latest).toBeNull();

  closeWindow();
  placed.server?.signal('SIGCONT');
  placed.server?.signal('SIGTERM');
  const alert = await until('an alert', () => latest, { withinMs: 150_000, lastSeen: () => report });

  expect(alert).toMatchObject({
    site: 'context/shop',
    cluster: 'shop',
    title: expect.stringMatching(/^shop: /) as string,
  });
  expect(`${alert.title} ${alert.text}`).toContain(placed.name);
});
