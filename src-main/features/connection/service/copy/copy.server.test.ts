import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { headers as newHeaders } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer, oldServerProgram, until } from '#broker/testing/index.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import type { CopyPlan } from '../../model/copy.ts';
import { NEW_CONNECTION } from '../../model/own-connection.ts';
import { openWith } from '../testing/open-with.ts';

const old = await oldServerProgram();
const shop = forAllTests(() => ConfiguredServer.start('server_name: "shop-1"'));
const oldShop = forAllTests(() => ConfiguredServer.start('', 'path' in old ? old.path : undefined));
const lab = forAllTests(async () => {
  const at = ({ clientPort }: ConfiguredServer) => ({ url: `127.0.0.1:${clientPort}` });
  const opened = await openWith({ shop: at(shop), old: at(oldShop) }, { startsLab: true });
  await opened.core.labReady();
  return opened;
});

const OWN = { ...NEW_CONNECTION, name: 'all' };
const PLAN: CopyPlan = {
  from: 'context/shop' as ConnectionId,
  stream: null,
  most: null,
  subject: null,
  since: null,
  until: null,
  masks: [],
  consumers: true,
};

async function copied(plan: Partial<CopyPlan>) {
  const { id } = await lab.call('copy.start', { ...PLAN, ...plan });
  const jobs = lab.topic('copy.jobs', null);
  const ended = () => jobs.value.find((item) => item.id === id && item.at !== 'running');
  return until('the end of the copy', () => ended() ?? null, { lastSeen: () => jobs.value });
}

const messagesIn = async (stream: string) => {
  const { state } = await lab.call('stream.get', { name: stream });
  const all = Array.from({ length: state.last_seq }, (_, at) =>
    lab.call('deadLetters.message', { stream, seq: at + 1 }).then(({ subject, headers, payload }) => ({
      subject,
      headers,
      text: Buffer.from(payload, 'base64').toString(),
    })),
  );
  return Promise.all(all);
};

test('a stream comes with its consumers, and without the masked values', async () => {
  const connection = await shop.connect();
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.*'], max_age: 1e9 * 3600, allow_direct: true });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  const headers = newHeaders();
  headers.set('Authorization', 'Bearer s3cret');
  headers.set('Trace', 'abc');
  for (const id of [1, 2, 3, 4]) {
    const order = { id, customer: { email: `ann${id}@example.org` }, total: 9.5 };
    await jetstream(connection).publish(`orders.${id}`, JSON.stringify(order), { headers });
  }
  await jetstream(connection).publish('orders.5', 'not JSON');

  const plan = { stream: 'ORDERS', most: 4, masks: ['$.customer.email', 'authorization'] };
  const job = await copied(plan);

  expect(job).toMatchObject({ at: 'done', error: null });
  expect(job.streams).toMatchObject([
    { stream: 'ORDERS', at: 'done', messages: 5, copied: 3, consumers: 1, left: { unwanted: 1, unmaskable: 1 } },
  ]);
  const { config } = await lab.call('stream.get', { name: 'ORDERS' });
  expect(config).toMatchObject({ subjects: ['orders.*'], max_age: 1e9 * 3600, num_replicas: 1 });
  const [first] = await messagesIn('ORDERS');
  expect(JSON.parse(first?.text ?? '')).toEqual({ id: 2, customer: { email: '***' }, total: 9.5 });
  expect(first?.headers).toEqual([
    ['Authorization', '***'],
    ['Trace', 'abc'],
  ]);
  await expect(lab.call('copy.start', { ...PLAN, ...plan })).rejects.toMatchObject({ code: 'stream-exists' });
});

test.each(['limits', 'interest'] as const)(
  'copied consumers keep their positions (retention %s)',
  async (retention) => {
    const connection = await shop.connect();
    const [manager, client, stream] = [await jetstreamManager(connection), jetstream(connection), `WORK_${retention}`];
    await manager.streams.add({ name: stream, subjects: [stream], retention });
    const add = (name: string, deliver_policy: 'all' | 'new' = 'all') =>
      manager.consumers.add(stream, { durable_name: name, ack_policy: 'explicit', deliver_policy });
    for (const name of ['idle', 'half', 'done']) await add(name);
    for (let at = 1; at <= 10; at += 1) {
      if (at === 8 && retention === 'limits') await add('late', 'new');
      await client.publish(stream, String(at));
    }
    await manager.streams.deleteMessage(stream, 2);
    for (const [name, count] of [
      ['half', 4],
      ['done', 9],
    ] as const) {
      const consumer = await client.consumers.get(stream, name);
      for (let taken = 0; taken < count; taken += 1) await (await consumer.next())?.ackAck();
    }

    await copied({ stream });

    const inLab = await lab.connect();
    const pendingOf = async (own: typeof manager) =>
      Object.fromEntries((await own.consumers.list(stream).next()).map(({ name, num_pending }) => [name, num_pending]));
    expect(await pendingOf(await jetstreamManager(inLab))).toEqual({
      idle: 9,
      half: 5,
      done: 0,
      ...(retention === 'limits' && { late: 3 }),
    });
    const half = await jetstream(inLab).consumers.get(stream, 'half');
    expect((await half.info()).config.deliver_policy).toBe('all');
    expect((await half.next())?.string()).toBe('6');
  },
);

test.each([
  { name: 'the server', from: 'context/shop' as ConnectionId, source: shop, isThere: true },
  { name: 'nats-server 2.10', from: 'context/old' as ConnectionId, source: oldShop, isThere: 'path' in old },
])('of $name, only the wanted messages come: the newest of a subject, and those of a time', async (options) => {
  if (!options.isThere) return;
  const connection = await options.source.connect();
  const manager = await jetstreamManager(connection);
  const stream = `TICKS_${options.from.slice(8).toUpperCase()}`;
  await manager.streams.add({ name: stream, subjects: [`${stream}.*`] });
  const publish = (kind: string, at: number) => jetstream(connection).publish(`${stream}.${kind}`, `${kind}${at}`);
  for (let at = 1; at <= 20; at += 1) {
    // Pause so that message 8 gets a later millisecond than message 7. The copy below uses its time as `until`.
    if (at === 8) await delay(2);
    await publish(at % 5 === 0 ? 'rare' : 'often', at);
  }
  await manager.streams.deleteMessage(stream, 15);
  const { time } = (await manager.streams.getMessage(stream, { seq: 8 })) ?? {};
  const remove = () => lab.call('stream.remove', { name: stream, confirm: stream });

  const newest = await copied({ from: options.from, stream, most: 2, subject: '*.rare' });
  const rare = (await messagesIn(stream)).map(({ text }) => text);
  await remove();
  const early = await copied({ from: options.from, stream, until: time?.getTime() ?? 0 });

  expect(newest.streams).toMatchObject([{ messages: 19, copied: 2, left: { unwanted: 17 } }]);
  expect(rare).toEqual(['rare10', 'rare20']);
  expect(early.streams[0]?.copied).toBe(7);
  await remove();
});

test.each([
  { name: 'MOVED', subject_transform: { src: 'MOVED.*', dest: 'v2.moved.{{wildcard(1)}}' }, stored: 'v2.moved.a' },
  // The stream's subjects also match the output of its transform, so it would transform a copied message again.
  { name: 'INSIDE', subject_transform: { src: 'INSIDE.>', dest: 'INSIDE.v2.>' }, stored: 'INSIDE.v2.a' },
])('$name comes with its subject transform, and its messages as they are stored', async ({ stored, ...config }) => {
  const { name, subject_transform } = config;
  const subjects = [`${name}.>`];
  const connection = await shop.connect();
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ ...config, subjects });
  await manager.consumers.add(name, { durable_name: 'reader', ack_policy: 'explicit', filter_subject: stored });
  await jetstream(connection).publish(`${name}.a`, 'old');

  const job = await copied({ stream: name });
  await lab.call('publish.send', { ...EMPTY_DRAFT, subject: `${name}.a`, body: 'new' });

  expect(job.streams).toMatchObject([{ at: 'done', copied: 1, consumers: 1, problems: [] }]);
  expect(await messagesIn(name)).toMatchObject(['old', 'new'].map((text) => ({ subject: stored, text })));
  expect((await lab.call('stream.get', { name })).config).toMatchObject({ subjects, subject_transform });
});

test('a copy that is cancelled says how far it came', async () => {
  const manager = await jetstreamManager(await shop.connect());
  await manager.streams.add({ name: 'LARGE', subjects: ['large'] });
  const publisher = await shop.connect();
  for (let at = 0; at < 50_000; at += 1) publisher.publish('large', String(at));
  await until('all messages', async () => (await manager.streams.info('LARGE')).state.messages === 50_000);
  const jobs = lab.topic('copy.jobs', null);
  const { id } = await lab.call('copy.start', { ...PLAN, stream: 'LARGE' });
  const job = () => jobs.value.find((item) => item.id === id);
  await until('the first messages', () => (job()?.streams[0]?.copied ?? 0) > 0);

  await lab.call('copy.cancel', { id });

  await until('the end', () => job()?.at === 'cancelled', { lastSeen: job });
  const { state } = await lab.call('stream.get', { name: 'LARGE' });
  expect(job()?.streams[0]?.copied).toBe(state.messages);
  expect(state.messages).toBeLessThan(50_000);
});

test('a whole account: buckets, mirrors and sources work in the lab, within the limit, and each message is counted', async () => {
  await using server = await ConfiguredServer.start('');
  const connection = await server.connect();
  const manager = await jetstreamManager(connection);
  writeFileSync(
    join(lab.workspace, 'connections.json'),
    JSON.stringify({ 'own/all': { own: { ...OWN, url: `127.0.0.1:${server.clientPort}` } } }),
  );
  for (const name of ['EU', 'US']) await manager.streams.add({ name, subjects: [`${name.toLowerCase()}.>`] });
  await manager.streams.add({ name: 'A_MIRROR', mirror: { name: 'EU' } });
  await manager.streams.add({
    name: 'ALL',
    subjects: ['all.>'],
    sources: [{ name: 'EU' }, { name: 'US' }],
    subject_transform: { src: 'all.>', dest: 'own.>' },
  });
  await manager.streams.add({ name: 'AWAY', mirror: { name: 'X', external: { api: '$JS.far.API', deliver: '' } } });
  for (let at = 1; at <= 30; at += 1) await jetstream(connection).publish(`eu.${at}`, String(at));
  await jetstream(connection).publish('us.1', 'us');
  await jetstream(connection).publish('all.1', 'own');
  const settings = await new Kvm(connection).create('colours');
  await settings.put('sky', 'blue');
  await settings.delete('sky');
  await settings.put('grass', 'green');
  await (await new Objm(connection).create('files')).putBlob({ name: 'a.txt' }, new TextEncoder().encode('hello'));
  await until('the copies', async () => (await manager.streams.info('ALL')).state.messages === 32);
  await until('the mirror', async () => (await manager.streams.info('A_MIRROR')).state.messages === 30);

  const job = await copied({ from: 'own/all' as ConnectionId, most: 40 });

  const of = Object.fromEntries(job.streams.map(({ stream, ...one }) => [stream, one]));
  expect(job).toMatchObject({ at: 'done', error: null });
  expect(of['AWAY']).toMatchObject({ at: 'left-out', problems: [expect.stringContaining('no subjects of its own')] });
  expect(of['US']).toMatchObject({ at: 'done', copied: 1, left: {} });
  expect(of['A_MIRROR']).toMatchObject({ at: 'done', copied: 0, left: { inherited: 30 } });
  expect(of['KV_colours']).toMatchObject({ at: 'done', messages: 2, copied: 2 });
  expect(of['OBJ_files']).toMatchObject({ at: 'done', messages: 2, copied: 2 });
  for (const { stream, at, messages, copied: came, left } of job.streams) {
    const leftOut = Object.values(left).reduce((sum, count) => sum + count, 0);
    if (at === 'done') expect({ stream, all: came + leftOut }).toEqual({ stream, all: messages });
  }
  expect(job.streams.reduce((sum, stream) => sum + stream.copied, 0)).toBeLessThanOrEqual(40);
  const { entry } = await lab.call('kv.get', { bucket: 'colours', key: 'grass' });
  expect(Buffer.from(entry?.value ?? '', 'base64').toString()).toBe('green');
  // The lab's stream ALL also receives the messages of the copied streams EU and US, which are its sources.
  const origins = (of['EU']?.copied ?? 0) + (of['US']?.copied ?? 0);
  await until('the sources in the lab', async () => {
    const { state } = await lab.call('stream.get', { name: 'ALL' });
    return state.messages === origins + (of['ALL']?.copied ?? 0);
  });
});

test('a copy says that a schedule has become a plain message', async () => {
  const connection = await shop.connect();
  const config = { name: 'PLAN', subjects: ['plan.*'], allow_msg_schedules: true };
  await (await jetstreamManager(connection)).streams.add(config);
  const headers = newHeaders();
  headers.set('Nats-Schedule', '@at 2099-01-01T00:00:00Z');
  headers.set('Nats-Schedule-Target', 'plan.out');
  await jetstream(connection).publish('plan.late', 'x', { headers });

  expect((await copied({ stream: 'PLAN' })).streams).toMatchObject([
    { copied: 1, problems: [expect.stringContaining('The schedule on plan.late was copied as a plain message')] },
  ]);
});
