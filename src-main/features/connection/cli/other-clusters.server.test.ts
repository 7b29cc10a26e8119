import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test, vi } from 'vitest';
import { startConfiguredCluster, until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';

interface Status {
  phase: string | null;
  nodes: { name: string; answers: boolean | null; state: { at: string } | null }[];
  meta: { leader: string | null };
  unknown: { fields: string[]; reason: string }[];
}

/** The output that a script reads: one JSON value on stdout, or one error on stderr. */
interface Reported {
  code: number | null;
  value: unknown;
  error: string | undefined;
}

test('reading commands on another cluster print what is true, and the reason for what is not known', async () => {
  await using cluster = await startConfiguredCluster(['a', 'b', 'c'], { cluster: 'shop' });
  const { servers } = cluster;
  const manager = await jetstreamManager(await servers[0].connect({ user: 'app', pass: 'app' }), { checkAPI: false });
  const whole = { name: 'WHOLE', subjects: ['whole'], num_replicas: 3 };
  await until('a stream with three replicas', () => manager.streams.add(whole).catch(() => null));
  await manager.consumers.add('WHOLE', { durable_name: 'billing', ack_policy: 'explicit' });
  // Jetlab sends its requests to the first server. Create streams until one is placed on another server.
  const placed = await until('a stream on another server', async () => {
    for (const name of ['S1', 'S2', 'S3', 'S4', 'S5', 'S6']) {
      const leader = (await manager.streams.add({ name, subjects: [name] }).catch(() => null))?.cluster?.leader;
      if (leader === 'b' || leader === 'c') return { name, leader, server: servers[leader === 'b' ? 1 : 2] };
    }
    return null;
  });
  const config = mkdtempSync(join(tmpdir(), 'jetlab-contexts-'));
  using _ = { [Symbol.dispose]: () => rmSync(config, { recursive: true }) };
  mkdirSync(join(config, 'nats/context'), { recursive: true });
  const url = `nats://127.0.0.1:${servers[0].clientPort}`;
  for (const user of ['app', 'sys', 'few']) {
    writeFileSync(join(config, 'nats/context', `${user}.json`), JSON.stringify({ url, user, password: user }));
  }
  vi.stubEnv('XDG_CONFIG_HOME', config);
  await using cli = await CliLab.make();
  vi.unstubAllEnvs();
  const ask = async (context: string, ...words: string[]): Promise<Reported> => {
    const { code, out, err } = await cli.run(...words, '--context', context, '--json');
    const error = out === '' ? (JSON.parse(err) as { error: { code: string } }).error.code : undefined;
    return { code, value: out === '' ? null : JSON.parse(out), error };
  };
  const status = async (context: string) => (await ask(context, 'status')).value as Status;

  const all = await status('sys');
  expect(all).toMatchObject({
    phase: 'ready',
    meta: { leader: expect.stringMatching(/^[abc]$/) as string },
    unknown: [],
  });
  expect(all.nodes.map(({ name, state }) => [name, state?.at])).toEqual(['a', 'b', 'c'].map((name) => [name, 'ready']));
  const part = await status('app');
  expect(part).toMatchObject({
    phase: null,
    meta: { leader: null },
    unknown: [{ reason: expect.any(String) as string }],
  });
  expect(part.nodes.map(({ name, answers, state }) => [name, answers, state])).toEqual(
    ['a', 'b', 'c'].map((name) => [name, null, null]),
  );
  expect((await ask('app', 'groups')).value).toEqual(
    expect.arrayContaining([expect.objectContaining({ id: 'stream/WHOLE', replicas: 3 })]),
  );

  const later = new Date(Date.now() + 3_600_000);
  await manager.consumers.pause('WHOLE', 'billing', later);
  expect((await cli.run('why', '--verbose', 'WHOLE/billing', '--context', 'app')).out).toContain(
    `jetlab consumer resume WHOLE billing --context app\n  or: nats consumer resume WHOLE billing --force --context=app --server ${url}\n`,
  );

  for (const list of [['streams'], ['consumers'], ['kv', 'ls'], ['obj', 'ls']]) {
    expect([list, (await ask('few', ...list)).error]).toEqual([list, 'not-permitted']);
    expect([list, (await ask('sys', ...list)).error]).toEqual([list, 'jetstream-not-for-account']);
  }
  for (const ofLab of [['events'], ['logs'], ['election'], ['access'], ['metrics'], ['diagnostics']]) {
    expect([ofLab, (await ask('app', ...ofLab)).error]).toEqual([ofLab, 'lab-only']);
  }

  await placed.server?.[Symbol.asyncDispose]();
  const after = await until(
    'a status without the lost server',
    async () => {
      const now = await status('sys');
      return now.meta.leader !== null && now.nodes.length === 3 ? now : null;
    },
    { withinMs: 60_000, everyMs: 500 },
  );
  expect(after.phase).toBe('degraded');
  expect(after.nodes.find(({ name }) => name === placed.leader)).toMatchObject({ answers: false, state: null });
  expect(after.unknown).toMatchObject([{ fields: [`nodes.${placed.leader}`] }]);
  const streams = (await ask('app', 'streams')).value as { name: string; messages: number | null }[];
  expect(streams.find(({ name }) => name === placed.name)).toMatchObject({ messages: null, untold: true });
  expect(streams.find(({ name }) => name === 'WHOLE')).toMatchObject({ messages: 0 });
});
