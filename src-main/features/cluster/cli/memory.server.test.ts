import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { connect, type ConnectionOptions, type NatsConnection } from '@nats-io/transport-node';
import { describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { findFirstPortForListeners } from '#broker/testing/free-block.ts';
import { findFirstPortForAnyShape, until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';

async function withClient<T>(lab: CliLab, work: (client: NatsConnection) => Promise<T>, login: ConnectionOptions = {}) {
  await using client = await connect({ servers: `127.0.0.1:${lab.firstPort}`, ...login });
  return await work(client);
}

/** Five messages, of which the consumer has acked the first and the third, and waits for the ack of the second. */
async function fill(lab: CliLab, name: string, replicas: number, login?: ConnectionOptions): Promise<void> {
  await withClient(
    lab,
    async (client) => {
      const { streams, consumers } = await until('JetStream answers', () => jetstreamManager(client));
      await streams.add({ name, subjects: [`${name}.*`], storage: 'memory', num_replicas: replicas });
      await consumers.add(name, { durable_name: 'w', ack_policy: 'explicit', ack_wait: 3_600e9 });
      for (let n = 1; n <= 5; n++)
        await until('the message is stored', () =>
          jetstream(client).publish(`${name}.${n}`, `m${n}`, { msgID: `${n}` }),
        );
      const consumer = await jetstream(client).consumers.get(name, 'w');
      const fetched = await until('the consumer delivers', async () =>
        Array.fromAsync(await consumer.fetch({ max_messages: 3 })),
      );
      for (const message of fetched) if (message.seq !== 2) await message.ackAck();
    },
    login,
  );
}

async function expectWhole(lab: CliLab, name: string, replicas: number, login?: ConnectionOptions): Promise<void> {
  const found = await withClient(
    lab,
    (client) =>
      until('the stream and its consumer have leaders', async () => {
        const { streams, consumers } = await jetstreamManager(client);
        const [{ config, state }, consumer] = await Promise.all([streams.info(name), consumers.info(name, 'w')]);
        const last = await streams.getMessage(name, { seq: 5 });
        const hasLeader = consumer.cluster === undefined || consumer.cluster.leader;
        return hasLeader && { config, state, consumer, last: last?.string() };
      }),
    login,
  );

  expect(found).toMatchObject({
    config: { storage: 'memory', num_replicas: replicas },
    state: { messages: 5, first_seq: 1, last_seq: 5 },
    consumer: { num_ack_pending: 1, num_pending: 2 },
    last: 'm5',
  });
}

function linesFile(lab: CliLab): string {
  const path = join(lab.workspace, 'lines.conf');
  writeFileSync(path, 'max_pending: 70MB\nwrite_deadline: "11s"\nno_sublist_cache: true\n');
  return path;
}

describe('a cluster keeps its streams in memory', () => {
  const lab = forAllTests(async () => {
    const made = await CliLab.make(await findFirstPortForListeners());
    await made.run('up', '--detach');
    await Promise.all([fill(made, 'THREE', 3), fill(made, 'ONE', 1)]);
    await made.json('kv', 'add', 'cache', '--storage', 'memory');
    await made.json('kv', 'put', 'cache', 'a', 'kept');
    return made;
  });

  test.for([
    'listeners open websocket',
    'config LINES',
    'limits set max_streams=50',
    'state save first',
    'state restore first',
    'access mode users',
  ])('over jetlab %s', async (line) => {
    const words = line.split(' ').map((word) => (word === 'LINES' ? linesFile(lab) : word));

    const { code, err } = await lab.run(...words);
    if (line === 'access mode users') await lab.json('access', 'mode', 'open');

    expect(code, err).toBe(0);
    await Promise.all([expectWhole(lab, 'THREE', 3), expectWhole(lab, 'ONE', 1)]);
    const value = await withClient(lab, (client) =>
      until('the bucket answers', async () => (await new Kvm(client).open('cache')).get('a')),
    );
    expect(value.string()).toBe('kept');
  });

  test('while a second change is refused', async () => {
    const backups = join(lab.workspace, 'lab/n1/store/memory');
    const first = lab.start('access', 'mode', 'open', '--encryption', 'tls');
    await until('the streams are backed up', () => existsSync(backups));

    const second = await lab.run('limits', 'set', 'max_streams=60');

    expect(second).toMatchObject({ code: 1, err: expect.stringContaining('Try again') });
    expect(await first.ended()).toMatchObject({ code: 0 });
    await lab.json('access', 'mode', 'open', '--encryption', 'none');
    await Promise.all([expectWhole(lab, 'THREE', 3), expectWhole(lab, 'ONE', 1)]);
  });

  test('in the state that it saves before a ready-made one begins', async () => {
    await lab.json('state', 'begin', 'kv-history');
    expect((await lab.run('up', '--detach')).out).not.toMatch(/crash/i);

    await lab.json('state', 'restore', 'Before “A KV bucket with history”');

    await Promise.all([expectWhole(lab, 'THREE', 3), expectWhole(lab, 'ONE', 1)]);
  });

  test('and refuses a restart after which a stream on disk would copy one of them again', async () => {
    await withClient(lab, async (client) => {
      const { streams } = await jetstreamManager(client);
      await streams.add({ name: 'COPY', sources: [{ name: 'ONE' }] });
      await until('the copy is whole', async () => (await streams.info('COPY')).state.messages === 5);
    });

    const refused = await lab.run('listeners', 'close', 'websocket');

    expect(refused).toMatchObject({
      code: 1,
      err: expect.stringMatching(/COPY copies the messages of ONE.*--confirm stop/s),
    });
    expect(await lab.json('listeners')).toMatchObject({ websocket: expect.anything() });
    expect(await lab.run('listeners', 'close', 'websocket', '--confirm', 'stop')).toMatchObject({ code: 0 });
    await expectWhole(lab, 'ONE', 1);
  });

  test('and refuses to restart nodes while one is down that a stream needs for its majority', async () => {
    await lab.json('stop', 'n1');
    const refused = await lab.run('listeners', 'open', 'websocket');
    await lab.json('start', 'n1');

    expect(refused).toMatchObject({ code: 1, err: expect.stringMatching(/THREE.*jetlab start n1/s) });
    await expectWhole(lab, 'THREE', 3);
  });
});

test('a single server keeps the streams in memory of every account, also in an ephemeral lab', async () => {
  await using lab = await CliLab.make(await findFirstPortForListeners());
  await lab.run('up', '--detach', '--ephemeral');
  await lab.json('resize', '1');
  await lab.json('access', 'mode', 'users');
  await lab.json('access', 'user', 'ann', '--account', 'SHOP');
  await lab.json('access', 'user', 'bob');
  expect((await lab.run('connect')).out).toMatch(/^export NATS_PASSWORD='lab'$/m);
  const logins = ['ann', 'bob'].map((user) => ({ user, pass: user }));
  for (const login of logins) await fill(lab, 'CACHE', 1, login);

  expect(await lab.run('listeners', 'open', 'websocket')).toMatchObject({ code: 0, err: '' });

  for (const login of logins) await expectWhole(lab, 'CACHE', 1, login);
});

test('a change of the size keeps a stream in memory', async () => {
  await using lab = await CliLab.make(await findFirstPortForAnyShape());
  await lab.run('up', '--detach');
  await lab.json('resize', '1');
  await fill(lab, 'CACHE', 1);

  expect(await lab.run('resize', '3')).toMatchObject({ code: 0 });

  await expectWhole(lab, 'CACHE', 3);
});
