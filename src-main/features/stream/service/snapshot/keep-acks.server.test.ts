import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager, type JsMsg } from '@nats-io/jetstream';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { keepStreamsFolder } from '#broker/testing/keep-streams-folder.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { StreamConfig } from '#features/config/model/stream/index.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import { newBackupFolder } from './new-backup-folder.ts';
import { restoreSnapshot } from './restore-snapshot.ts';
import { takeSnapshot } from './take-snapshot.ts';

const lab = forAllTests(() => TestCore.ready({ elections: 'quick' }));
const app = forAllTests(() => lab.connect());
beforeAll(() => keepStreamsFolder(app));
const dir = await mkdtemp(join(tmpdir(), 'jetlab-acks-'));
afterAll(() => rm(dir, { recursive: true }));

const WAIT = { timeout: 20_000, retries: 5 };

/** Stores `count` messages. The consumer `w` takes those on `NAME.a`, and leaves the last two of them unfetched. */
async function withAcks(config: StreamConfig, count: number, unacked: number[]): Promise<JsMsg[]> {
  const { name } = config;
  await lab.call('stream.create', { subjects: [`${name}.*`], ...config });
  for (const [durable_name, filter_subject] of [
    ['w', `${name}.a`],
    ['idle', config.retention === 'workqueue' ? `${name}.b` : `${name}.*`],
  ] as const)
    await lab.call('consumer.create', {
      stream: name,
      config: { durable_name, filter_subject, ack_policy: 'explicit' },
    });
  const subjects = Array.from({ length: count }, (_, i) => `${name}.${i === 5 ? 'b' : 'a'}`);
  await jetstream(app).publish(`${name}.a`, 'x', WAIT);
  await Promise.all(subjects.slice(1).map((subject) => jetstream(app).publish(subject, 'x'.repeat(2_000), WAIT)));
  const fetched = await fetch(name, count - 3);
  await Promise.all(fetched.filter(({ seq }) => !unacked.includes(seq)).map((message) => message.ackAck()));
  return fetched.filter(({ seq }) => unacked.includes(seq));
}

async function fetch(stream: string, count: number): Promise<JsMsg[]> {
  const consumer = await until('the consumer answers', () => jetstream(app).consumers.get(stream, 'w'));
  // A pull has no responders until the consumer has a leader, and delivers nothing then.
  return until('the consumer has a leader', async () =>
    Array.fromAsync(await consumer.fetch({ max_messages: count, expires: 10_000 })),
  );
}

/** Naks the messages that were unacked before the restore, and checks that only they and the unfetched ones come. */
async function expectSameState(stream: string, count: number, unacked: JsMsg[]): Promise<void> {
  const info = async () => (await jetstreamManager(app)).consumers.info(stream, 'w');
  // While a consumer gets its replicas, it can report no pending messages for a moment.
  const counted = async () => info().then((now) => now.num_pending > 0 && now);
  const state = await until('the consumer has counted its messages', counted);
  expect(state).toMatchObject({ num_ack_pending: unacked.length, num_pending: 2 });
  for (const { msg } of unacked as unknown as { msg: { reply: string } }[]) await app.request(msg.reply, '-NAK');
  const again = await fetch(stream, unacked.length + 2);
  expect(again.map(({ seq }) => seq)).toEqual([...unacked.map(({ seq }) => seq), count - 1, count]);
  for (const message of again) await message.ackAck();
  expect(await info()).toMatchObject({ num_ack_pending: 0, num_pending: 0, ack_floor: { stream_seq: count } });
}

const kinds = [1, 3].flatMap((num_replicas) =>
  (['file', 'memory'] as const).flatMap((storage) =>
    (['limits', 'interest', 'workqueue'] as const).map((retention) => ({ num_replicas, storage, retention })),
  ),
);

test.concurrent.each(kinds)('an undo keeps the acks: $retention, $storage, R$num_replicas', async (kind) => {
  const name = Object.values(kind).join('_');
  const unacked = await withAcks({ name, ...kind }, 14, kind.storage === 'file' ? [2, 9] : [1, 4, 12]);

  const { snapshot } = await lab.call('stream.remove', { name, confirm: name });
  const undone = await lab.call('snapshot.undo', { id: snapshot ?? '', as: null, replace: false });

  expect(undone.repeats).toBeUndefined();
  await expectSameState(name, 14, unacked);
});

test('a backup keeps scattered acks, also if it is uploaded with three replicas and the leader changes', async () => {
  const unacked = await withAcks({ name: 'MANY', num_replicas: 3 }, 900, [3, 256, 257, 258, 611, 898]);
  await using account = await openSession();
  const into = await newBackupFolder(join(dir, 'many'));

  expect(await takeSnapshot(account, 'MANY', { into, consumers: true })).toMatchObject({ repeats: [] });
  const manager = await jetstreamManager(app);
  expect(await manager.consumers.info('MANY', 'w')).toMatchObject({ num_ack_pending: 6, num_redelivered: 0 });
  await manager.streams.delete('MANY');
  expect(await restoreSnapshot(account, into.folder)).toEqual({ stream: 'MANY', messages: 900 });

  const leader = async () => (await manager.consumers.info('MANY', 'w')).cluster?.leader;
  const before = await until('the consumer has a leader', leader);
  await until('the consumer has another leader', async () => {
    if ((await leader()) === before) await app.request('$JS.API.CONSUMER.LEADER.STEPDOWN.MANY.w');
    return ![undefined, before].includes(await leader());
  });
  await expectSameState('MANY', 900, unacked);
});

test('where Jetlab only reads, backup and restore say how many acked messages come again', async () => {
  await withAcks({ name: 'BARE', num_replicas: 3 }, 10, [2, 7]);
  await using account = await openSession();
  const into = await newBackupFolder(join(dir, 'bare'));
  const repeats = [{ consumer: 'w', messages: 4 }];

  expect(await takeSnapshot(account, 'BARE', { into, consumers: true, asksConsumers: false })).toMatchObject({
    repeats,
  });
  await (await jetstreamManager(app)).streams.delete('BARE');

  expect(await restoreSnapshot(account, into.folder)).toMatchObject({ repeats });
  expect((await fetch('BARE', 8)).map(({ seq }) => seq)).toEqual([2, 3, 4, 5, 7, 8, 9, 10]);
});

async function openSession(): Promise<AccountSession & AsyncDisposable> {
  const session = new AccountSession({ servers: [{ node: 'n1', address: app.getServer() }], login: NO_LOGIN });
  await until('the session is connected', () => session.isWhole);
  return Object.assign(session, { [Symbol.asyncDispose]: () => session.close() });
}
