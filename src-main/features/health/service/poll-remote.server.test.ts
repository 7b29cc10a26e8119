import { isDeepStrictEqual } from 'node:util';
import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer, startConfiguredCluster, until } from '#broker/testing/index.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';

test.concurrent('the system account audits the servers, another login only its own streams', async () => {
  await using server = await ConfiguredServer.start(`system_account: SYS
accounts { SYS { users: [{ user: sys, password: sys }] }, APP { jetstream: enabled, users: [{ user: app, password: app }] } }
`);
  const manager = await jetstreamManager(await server.connect({ user: 'app', pass: 'app' }));
  await manager.streams.add({ name: 'ODD', subjects: ['odd'], metadata: { 'io.nats.monitor.enabled': 'perhaps' } });
  const url = `127.0.0.1:${server.clientPort}`;
  await using lab = await openWith({
    app: { url, user: 'app', password: 'app' },
    sys: { url, user: 'sys', password: 'sys' },
  });

  // The diagnosis must work even if nothing has polled these servers yet.
  const why = await lab.core.hostFor('cli', 'context/app').call('diagnosis.asset', { kind: 'stream', stream: 'ODD' });
  expect(why.findings.map(({ code }) => code)).toContain('JETLAB_STREAM_KEYS');

  const [own, all] = await Promise.all(
    (['context/app', 'context/sys'] as const).map((id) => lab.core.hostFor('cli', id).call('health.audit', null)),
  );

  const found = [expect.objectContaining({ code: 'JETLAB_STREAM_KEYS', about: { kind: 'stream', stream: 'ODD' } })];
  expect(own?.findings).toEqual(found);
  expect(all?.findings).toEqual(found);
  const result = (report: typeof own, code: string) => report?.checks.find((check) => check.code === code)?.result;
  expect([result(own, 'SERVER_003'), result(own, 'JETSTREAM_003')]).toEqual(['unknown', 'ok']);
  expect([result(all, 'SERVER_003'), result(all, 'JETSTREAM_003')]).toEqual(['ok', 'ok']);
});

test.concurrent('a stream whose only server is down is a finding, with and without the system account', async () => {
  await using cluster = await startConfiguredCluster(['a', 'b', 'c'], { cluster: 'shop' });
  const { servers } = cluster;
  const manager = await jetstreamManager(await servers[0].connect({ user: 'app', pass: 'app' }), { checkAPI: false });
  const create = (name: string) => manager.streams.add({ name, subjects: [name], num_replicas: 1 }).catch(() => null);
  // Find a stream that is not on the first server, to which Jetlab sends its requests.
  const placed = await until('a stream on another server', async () => {
    for (const name of ['S1', 'S2', 'S3', 'S4', 'S5', 'S6']) {
      const leader = (await create(name))?.cluster?.leader;
      if (leader === 'b' || leader === 'c') return { name, leader };
    }
    return null;
  });
  // Use SIGTERM, so that the server announces its shutdown. After a kill, the other servers would take minutes to
  // report it as offline.
  servers[placed.leader === 'b' ? 1 : 2]?.signal('SIGTERM');
  const url = `127.0.0.1:${servers[0].clientPort}`;
  await using lab = await openWith({
    app: { url, user: 'app', password: 'app' },
    whole: { url, user: 'app', password: 'app' },
    sys: { url, user: 'sys', password: 'sys' },
  });
  await lab.call('connection.setSystem', { id: 'context/whole', system: 'context/sys' });

  for (const id of ['context/app', 'context/whole'] as const) {
    // Retry the audit: if the stopped server was the meta leader, requests fail until the others have elected a new
    // one.
    const audit = () => lab.core.hostFor('cli', id).call('health.audit', null);
    const about = { kind: 'stream', stream: placed.name };
    const found = async () => {
      const report = await audit().catch(() => null);
      return report?.findings.find(
        (finding) => finding.code === 'JETSTREAM_008' && isDeepStrictEqual(finding.about, about),
      );
    };
    const finding = await until(`the lost stream, for ${id}`, found, { withinMs: 150_000 });
    expect(finding.cause).toBe(`${placed.name} has 0 of 1 replicas that it needs for a quorum.`);
  }
});

test.concurrent('a frozen server is named as a silent replica, and no election is promised for its only consumer', async () => {
  await using cluster = await startConfiguredCluster(['a', 'b', 'c'], { cluster: 'shop' });
  const { servers } = cluster;
  const manager = await jetstreamManager(await servers[0].connect({ user: 'app', pass: 'app' }), { checkAPI: false });
  await until('the stream', () => manager.streams.add({ name: 'ORDERS', subjects: ['orders'], num_replicas: 3 }));
  const consumer = await until('a consumer on c', async () => {
    const config = { ack_policy: 'explicit', num_replicas: 1, inactive_threshold: 600e9 } as const;
    const { name, cluster: group } = await manager.consumers.add('ORDERS', config);
    return group?.leader === 'c' ? name : null;
  });
  servers[2]?.signal('SIGSTOP');
  await using lab = await openWith({
    app: { url: `127.0.0.1:${servers[0].clientPort}`, user: 'app', password: 'app' },
  });
  const host = lab.core.hostFor('cli', 'context/app');

  const named = async () => {
    const { findings } = await host.call('diagnosis.asset', { kind: 'stream', stream: 'ORDERS', watchMs: 300 });
    return findings.find(({ code }) => code === 'stream.replica-down');
  };
  const finding = await until('the silent replica', named, { withinMs: 45_000 });
  const { findings, next } = await host.call('diagnosis.consumer', { stream: 'ORDERS', consumer });

  expect(finding.cause).toBe('ORDERS has no contact with its replica on c.');
  expect(JSON.stringify([findings, next])).not.toMatch(/elect one|have elected/);
});

test.concurrent('a stream whose last replica answers without a leader has a cause', async () => {
  await using cluster = await startConfiguredCluster(['a', 'b', 'c'], { cluster: 'shop' });
  const login = { user: 'app', pass: 'app' };
  const first = await jetstreamManager(await cluster.servers[0].connect(login), { checkAPI: false });
  const made = await until('the stream', () => first.streams.add({ name: 'TWO', subjects: ['two'], num_replicas: 2 }));
  const [dead, living] = made.cluster?.leader === 'a' ? [0, 1] : [made.cluster?.leader === 'b' ? 1 : 2, 0];
  const server = cluster.servers[living]!;
  const manager = await jetstreamManager(await server.connect(login), { checkAPI: false });
  cluster.servers[dead]?.signal('SIGKILL');
  await until('an answer without a leader', async () => !(await manager.streams.info('TWO')).cluster?.leader);
  await using lab = await openWith({ app: { url: `127.0.0.1:${server.clientPort}`, user: 'app', password: 'app' } });

  const { findings } = await lab.core
    .hostFor('cli', 'context/app')
    .call('diagnosis.asset', { kind: 'stream', stream: 'TWO', watchMs: 300 });

  expect(findings[0]).toMatchObject({ severity: 'critical', cause: expect.stringContaining('TWO') });
});

test.concurrent('a stream of one replica and its consumer name their dead server, and promise no election', async () => {
  await using cluster = await startConfiguredCluster(['a', 'b', 'c'], { cluster: 'shop' });
  const login = { user: 'app', pass: 'app' };
  const first = await jetstreamManager(await cluster.servers[0].connect(login), { checkAPI: false });
  const made = await until('the stream', () => first.streams.add({ name: 'SOLO', subjects: ['solo'] }));
  await first.consumers.add('SOLO', { durable_name: 'lone', ack_policy: 'explicit' });
  const dead = ['a', 'b', 'c'].indexOf(made.cluster?.leader ?? '');
  const server = cluster.servers[(dead + 1) % 3]!;
  const manager = await jetstreamManager(await server.connect(login), { checkAPI: false });
  // After SIGTERM, the others know at once that the server is offline. After SIGKILL, that takes minutes.
  cluster.servers[dead]?.signal('SIGTERM');
  await until(
    'the server is offline',
    async () => (await manager.streams.list().next())[0]?.cluster?.replicas?.[0]?.offline,
  );
  await using lab = await openWith({ app: { url: `127.0.0.1:${server.clientPort}`, user: 'app', password: 'app' } });
  const host = lab.core.hostFor('cli', 'context/app');

  const consumer = await host.call('diagnosis.consumer', { stream: 'SOLO', consumer: 'lone' });
  const stream = await host.call('diagnosis.asset', { kind: 'stream', stream: 'SOLO', watchMs: 300 });

  for (const { findings } of [consumer, stream]) {
    expect(findings[0]?.cause).toMatch(new RegExp(`\\b${made.cluster?.leader}\\b.*(only replica|0 of 1)`));
    expect(JSON.stringify(findings)).not.toContain('election');
  }
});

test.concurrent('a server that hears no other one does not speak for them', async () => {
  await using cluster = await startConfiguredCluster(['a', 'b', 'c'], { cluster: 'shop' });
  const first = await jetstreamManager(await cluster.servers[0].connect({ user: 'app', pass: 'app' }), {
    checkAPI: false,
  });
  const made = await until('the stream', () =>
    first.streams.add({ name: 'SIDE', subjects: ['side'], num_replicas: 3 }),
  );
  const alone = cluster.servers[['a', 'b', 'c'].indexOf(made.cluster?.leader ?? '')]!;
  await using lab = await openWith({ app: { url: `127.0.0.1:${alone.clientPort}`, user: 'app', password: 'app' } });
  const host = lab.core.hostFor('cli', 'context/app');
  for (const server of cluster.servers) if (server !== alone) server.signal('SIGSTOP');

  const warned = async () => {
    const { findings } = await host.call('diagnosis.asset', { kind: 'stream', stream: 'SIDE', watchMs: 300 });
    // In the first seconds of the silence, the answer is only a doubt, with the advice to ask again.
    return findings.find(({ severity, code }) => severity !== 'info' && code !== 'stream.late-quorum');
  };
  const { cause } = await until('a warning', warned, { withinMs: 45_000 });

  expect(cause).toMatch(/sees no|answering replica|No leader answers|that answer see it/);
});
