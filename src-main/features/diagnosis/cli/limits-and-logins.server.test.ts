import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  jetstream,
  jetstreamManager,
  type ConsumerConfig,
  type JetStreamClient,
  type JetStreamManager,
  type StreamConfig,
} from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { headers } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { ShownVerdict } from '../model/for-target.ts';

const ACCOUNTS = `
accounts {
  APP {
    jetstream: { max_consumers: 3, max_ack_pending: 10 }
    users: [
      { user: app, password: app }
      { user: noinfo, password: noinfo, permissions: { publish: { deny: ["$JS.API.STREAM.INFO.>"] } } }
      { user: noget, password: noget, permissions: { publish: { deny: ["$JS.API.STREAM.MSG.GET.>"] } } }
      { user: nosub, password: nosub, permissions: { subscribe: { allow: ["_INBOX.>"] } } }
      { user: unknown, password: unknown, permissions: { publish: { deny: ["$SYS.REQ.USER.INFO"] } } }
    ]
  }
  SIZED { jetstream: { max_bytes_required: true }, users: [{ user: sized, password: sized }] }
  BOOKED { jetstream: { max_file: 50000 }, users: [{ user: booked, password: booked }] }
}`;

let server: ConfiguredServer;
let cli: CliLab;
let js: JetStreamClient;
let manager: JetStreamManager;
const config = mkdtempSync(join(tmpdir(), 'jetlab-contexts-'));

beforeAll(async () => {
  server = await ConfiguredServer.start(ACCOUNTS);
  mkdirSync(join(config, 'nats/context'), { recursive: true });
  for (const user of ['app', 'noinfo', 'noget', 'nosub', 'unknown', 'sized', 'booked']) {
    const context = { url: `nats://127.0.0.1:${server.clientPort}`, user, password: user };
    writeFileSync(join(config, `nats/context/${user}.json`), JSON.stringify(context));
  }
  vi.stubEnv('XDG_CONFIG_HOME', config);
  cli = await CliLab.make();
  vi.unstubAllEnvs();
  await cli.allow('app', 'sized', 'booked');
  const connection = await server.connect({ user: 'app', pass: 'app' });
  js = jetstream(connection, { timeout: 20_000 });
  manager = await jetstreamManager(connection, { timeout: 20_000 });
});

afterAll(async () => {
  await cli[Symbol.asyncDispose]();
  await server[Symbol.asyncDispose]();
  rmSync(config, { recursive: true });
});

const whyAs = (user: string, ...args: string[]) =>
  cli.run('why', '--verbose', ...args, '--for', '300ms', '--context', user);
const why = async (...args: string[]) => JSON.parse((await whyAs('app', ...args, '--json')).out) as ShownVerdict;
const commandsOf = ({ findings }: ShownVerdict) =>
  findings.flatMap(({ ways }) => ways.flatMap(({ command }) => command ?? []));
const commandWith = (verdict: ShownVerdict, part: string) => commandsOf(verdict).find((text) => text.includes(part));
const addConsumer = (stream: string, name: string, more: Partial<ConsumerConfig> = {}) =>
  manager.consumers.add(stream, { durable_name: name, ack_policy: 'explicit', ...more });
const hasStored = (stream: string, count: number) =>
  until(`${stream} has ${count}`, async () => (await manager.streams.info(stream)).state.messages === count, {
    withinMs: 50_000,
  });

async function fill(name: string, more: Partial<StreamConfig>, ...tokens: string[]): Promise<void> {
  await manager.streams.add({ name, subjects: [`${name}.>`], ...more });
  for (const token of tokens) await js.publish(`${name}.${token}`, 'x');
}

test.for([
  { stream: 'JOBS', retention: 'workqueue', taken: 'JOBS_a', question: ['JOBS'] },
  { stream: 'NEWS', retention: 'interest', taken: 'reader_NEWS_a', question: ['publish', 'NEWS.a'] },
] as const)(
  'the consumer that is proposed for $stream has a free name',
  async ({ stream, retention, taken, question }) => {
    await fill(stream, { retention }, 'a');
    await addConsumer(stream, taken, { filter_subject: `${stream}.b` });

    const command = commandWith(await why(...question), 'consumer add') ?? '';

    expect(await cli.shell(command)).toMatchObject({ code: 0 });
    expect((await manager.streams.info(stream)).state.consumer_count).toBe(2);
  },
);

test.for([
  { stream: 'ONE', limit: 1, consumers: ['b'] },
  { stream: 'THREE', limit: -1, consumers: ['b', 'c', 'd'] },
])('no consumer is proposed at the max_consumers of $stream or its account', async ({ stream, limit, consumers }) => {
  await fill(stream, { retention: 'workqueue', max_consumers: limit }, 'a');
  for (const name of consumers) await addConsumer(stream, name, { filter_subject: `${stream}.${name}` });

  const { findings } = await why(stream);

  expect(findings.find(({ code }) => code === 'stream.orphaned')?.ways[0]).toMatchObject({
    command: null,
    text: expect.stringContaining('max_consumers'),
  });
});

test('the way out of a full copy lets it catch up', { timeout: 90_000 }, async () => {
  await fill('MANY', {}, ...'aaaaaaaaaa');
  await manager.streams.add({ name: 'FEW', sources: [{ name: 'MANY' }], max_msgs: 2, discard: 'new' });
  await hasStored('FEW', 2);

  expect(await cli.shell(commandWith(await why('FEW'), 'max_msgs=') ?? '')).toMatchObject({ code: 0 });

  await hasStored('FEW', 10);
});

test('the way out of a mirror that is stuck at a large message lets it catch up', { timeout: 90_000 }, async () => {
  await fill('BIG', {}, 'a');
  for (const size of [500, 5_000, 1]) await js.publish('BIG.a', 'x'.repeat(size));
  await manager.streams.add({ name: 'NARROW', mirror: { name: 'BIG' }, max_msg_size: 100 });
  await hasStored('NARROW', 1);

  expect(await cli.shell(commandWith(await why('NARROW'), 'max_msg_size=') ?? '')).toMatchObject({ code: 0 });

  await hasStored('NARROW', 4);
});

test('the proposed max_msg_size has room for the headers of a put', async () => {
  await new Kvm(js).create('small', { maxValueSize: 100 });

  await cli.shell(commandWith(await why('publish', '$KV.small.key', '--size', '200'), 'max_msg_size=') ?? '');

  expect(await cli.run('kv', 'put', 'small', 'key', 'x'.repeat(200), '--context', 'app')).toMatchObject({ code: 0 });
});

test('nobody is told to start a client for a message that may wait for the delay of a nak', async () => {
  await fill('LATER', {}, 'a');
  await addConsumer('LATER', 'w', { ack_wait: 2e8, max_deliver: 5 });
  (await (await js.consumers.get('LATER', 'w')).next())?.nak(3_600_000);

  const { out } = await whyAs('app', 'LATER/w');

  expect(out).toMatch(/delay of a nak.*max_deliver/);
  expect(out).not.toMatch(/start (the client|it)/i);
});

test('a subject that an update has removed gets no new stream', async () => {
  await manager.streams.add({ name: 'NARROWED', subjects: ['narrowed.a', 'narrowed.b'] });
  await js.publish('narrowed.b');
  await manager.streams.update('NARROWED', { subjects: ['narrowed.a'] });

  expect(commandsOf(await why('publish', 'narrowed.b'))).toEqual([
    expect.stringContaining("stream edit NARROWED 'subjects=narrowed.a,narrowed.b'"),
  ]);
});

test('purged messages are not called delivered', async () => {
  await fill('PURGED', {}, 'a', 'a', 'a');
  await addConsumer('PURGED', 'w');
  await (await (await js.consumers.get('PURGED', 'w')).next())?.ackAck();
  await manager.streams.purge('PURGED');

  expect((await whyAs('app', 'PURGED/w')).out).toMatch(/Delivered +1 time, position at sequence 3/);
});

test('a typo in one of several filters is named, and an unused filter is not', async () => {
  await fill('SHOP', {}, 'orders', 'returns');
  await addConsumer('SHOP', 'typo', { filter_subjects: ['SHOP.orders', 'SHOP.retruns'] });
  await addConsumer('SHOP', 'fine', { filter_subjects: ['SHOP.orders', 'SHOP.order', 'SHOP.refunds'] });

  expect((await whyAs('app', 'SHOP/typo')).out).toContain('its filter SHOP.retruns. The stream has SHOP.returns.');
  expect((await whyAs('app', 'SHOP/fine')).out).not.toContain('its filter');
});

test('messages that a rollup took from a consumer are a warning', async () => {
  await fill('ROLLED', { allow_rollup_hdrs: true });
  await addConsumer('ROLLED', 'w');
  for (const token of 'baaa') await js.publish(`ROLLED.${token}`);
  const rollup = headers();
  rollup.set('Nats-Rollup', 'sub');
  await js.publish('ROLLED.a', '', { headers: rollup });
  await hasStored('ROLLED', 2);
  await addConsumer('ROLLED', 'later');
  for (const name of ['w', 'later'])
    for await (const message of await (await js.consumers.get('ROLLED', name)).fetch({ max_messages: 2 }))
      await message.ackAck();

  for (const about of ['ROLLED', 'ROLLED/w'])
    expect(await whyAs('app', about)).toMatchObject({
      code: 10,
      out: expect.stringMatching(/At least 3 messages[^]*Message 5 of ROLLED is a rollup/),
    });
  expect(await whyAs('app', 'ROLLED/later')).toMatchObject({ code: 0 });
});

test('a login gets what it can see, and the request that it may not send', async () => {
  await fill('SEEN', {}, 'a', 'a');
  await addConsumer('SEEN', 'w');

  for (const about of ['SEEN', 'SEEN/w']) {
    expect((await whyAs('noinfo', about)).out).toMatch(/2 waiting[^]*Not checked:[^]*STREAM\.INFO\.SEEN/);
    expect((await whyAs('noget', about)).out).toMatch(/Not checked:[^]*STREAM\.MSG\.GET\.SEEN/);
  }
  expect((await whyAs('noget', 'publish', 'SEEN.a', '--message-id', '1')).out).toMatch(/Not checked:[^]*MSG\.GET/);
});

test('a sealed stream is not said to delete or store messages', async () => {
  await fill('CLOSED', { max_msgs_per_subject: 1 }, 'a', 'a');
  await manager.streams.update('CLOSED', { no_ack: true, sealed: true } as StreamConfig);

  const { findings } = await why('CLOSED');

  expect(findings.map(({ code }) => code)).toEqual(['stream.sealed']);
  expect(findings[0]?.severity).toBe('info');
});

test('max_ack_pending is raised only as far as the account allows', async () => {
  await fill('HELD', {}, ...'aaaaaaaaaaaa');
  await addConsumer('HELD', 'w', { max_ack_pending: 3, ack_wait: 600e9 });
  const consumer = await js.consumers.get('HELD', 'w');
  for await (const _held of await consumer.fetch({ max_messages: 3 }));

  expect(await cli.shell(commandWith(await why('HELD/w'), 'max_ack_pending=10 ') ?? '')).toMatchObject({ code: 0 });

  for await (const _held of await consumer.fetch({ max_messages: 7 }));
  const atTheLimit = await why('HELD/w');
  expect(commandWith(atTheLimit, 'max_ack_pending=')).toBeUndefined();
  expect(JSON.stringify(atTheLimit)).toContain('of the account, which allows 10');
});

test.for([
  { stream: 'BOTH', limits: { max_bytes: 130 }, question: ['publish', 'BOTH.a'] },
  { stream: 'ALSO', limits: { max_bytes: 130 }, question: ['ALSO'] },
  {
    stream: 'EACH',
    limits: { max_msgs_per_subject: 2, discard_new_per_subject: true },
    question: ['publish', 'EACH.a'],
  },
])('the way out of $stream raises every limit that is reached', async ({ stream, limits, question }) => {
  await fill(stream, { max_msgs: 3, discard: 'new', ...limits }, ...'aab');

  expect(await cli.shell(commandWith(await why(...question), 'max_msgs=') ?? '')).toMatchObject({ code: 0 });

  expect(await js.publish(`${stream}.a`, 'x')).toMatchObject({ seq: 4 });
});

test('a consumer that came to a full ring and has read everything since is not accused', async () => {
  await fill('RING', { max_msgs: 2 }, ...'aaaaa');
  await addConsumer('RING', 'w');
  const consumer = await js.consumers.get('RING', 'w');
  for (let round = 0; round < 2; round += 1) {
    if (round > 0) for (const token of 'aa') await js.publish(`RING.${token}`);
    for await (const message of await consumer.fetch({ max_messages: 2 })) await message.ackAck();
  }

  for (const about of ['RING', 'RING/w']) expect(await whyAs('app', about)).toMatchObject({ code: 0 });
});

test('a consumer that came after a rollup, or starts at a message that was gone before, is not accused', async () => {
  await fill('STATE', { allow_rollup_hdrs: true }, ...'aaa');
  const rollup = headers();
  rollup.set('Nats-Rollup', 'sub');
  await js.publish('STATE.a', '', { headers: rollup });
  await hasStored('STATE', 1);
  await addConsumer('STATE', 'w');
  await addConsumer('STATE', 'first', { deliver_policy: 'by_start_sequence', opt_start_seq: 1 });
  const consumer = await js.consumers.get('STATE', 'w');
  await (await consumer.next())?.ackAck();
  await js.publish('STATE.a', '', { headers: rollup });
  await (await consumer.next())?.ackAck();

  expect(await whyAs('app', 'STATE/w')).toMatchObject({ code: 0 });
  const { findings } = await why('STATE');
  expect(findings).not.toContainEqual(expect.objectContaining({ code: 'consumer.missed', severity: 'warning' }));
});

test('a publish and a message are not checked without STREAM.INFO, and say so', async () => {
  await fill('HIDDEN', {}, 'a');

  const answers = [await whyAs('noinfo', 'publish', 'HIDDEN.a'), await whyAs('noinfo', 'message', 'HIDDEN', '1')];

  for (const { code, out } of answers) {
    expect(out).toContain('was not checked, because this login may not publish to $JS.API.STREAM.INFO.HIDDEN');
    expect(out).not.toMatch(/No stream|settings ends it/);
    expect(code).toBe(1);
  }
});

test('a message is not checked without MSG.GET, unless the sequences show that it is not there', async () => {
  await fill('UNREAD', {}, 'a');

  const [stored, missing] = [
    await whyAs('noget', 'message', 'UNREAD', '1'),
    await whyAs('noget', 'message', 'UNREAD', '2'),
  ];

  expect(stored).toMatchObject({ code: 1, out: expect.stringMatching(/was not checked.*STREAM\.MSG\.GET\.UNREAD/) });
  expect(missing.err).toContain('UNREAD has no message 2');
});

test('a login without MSG.GET learns that the origin of a mirror was created again', { timeout: 90_000 }, async () => {
  await fill('FIRST', {}, ...'aaa');
  await manager.streams.add({ name: 'IMAGE', mirror: { name: 'FIRST' } });
  await hasStored('IMAGE', 3);
  await manager.streams.delete('FIRST');
  await fill('FIRST', {}, 'a');

  expect((await whyAs('noget', 'IMAGE')).out).toContain('its origin FIRST only at 1');
});

test('a loss is reported or unknown, but not denied, whatever the deliver policy', async () => {
  await fill('LOSSY', { max_msgs: 2 });
  await addConsumer('LOSSY', 'time', { deliver_policy: 'by_start_time', opt_start_time: '2020-01-01T00:00:00Z' });
  await addConsumer('LOSSY', 'new', { deliver_policy: 'new' });
  await addConsumer('LOSSY', 'last', { deliver_policy: 'last' });
  for (const count of [2, 7]) {
    for (let sent = 0; sent < count; sent += 1) await js.publish('LOSSY.a', 'x');
    for (const name of ['time', 'new', 'last'])
      for await (const message of await (await js.consumers.get('LOSSY', name)).fetch({ max_messages: 2 }))
        await message.ackAck();
  }

  expect((await whyAs('app', 'LOSSY/time')).out).toMatch(/At least 5 messages[^]*Gone unread +at least 5/);
  for (const name of ['new', 'last']) {
    const { out } = await whyAs('app', `LOSSY/${name}`);
    expect(out).toMatch(/Gone unread +unknown: no server reports[^]*Not checked:[^]*Whether messages were gone/);
    expect(out).not.toContain('show none');
  }
});

test('an answer says that Jetlab did not ask for the connections', async () => {
  await fill('UNASKED', {}, 'a');

  expect((await whyAs('app', 'UNASKED')).out).toContain('Jetlab did not ask for the connections');
});

test('a stream and a consumer end with 1 if no cause was looked for', async () => {
  await fill('BLIND', {});
  await addConsumer('BLIND', 'w');

  for (const about of ['BLIND', 'BLIND/w']) expect(await whyAs('noinfo', about)).toMatchObject({ code: 1 });
});

test('a sealed stream that was read to its end is no warning', async () => {
  await fill('DONE', { max_msgs: 2 }, ...'aa');
  await addConsumer('DONE', 'w');
  for await (const message of await (await js.consumers.get('DONE', 'w')).fetch({ max_messages: 2 }))
    await message.ackAck();
  await manager.streams.update('DONE', { sealed: true } as StreamConfig);

  for (const about of ['DONE', 'DONE/w']) expect(await whyAs('app', about)).toMatchObject({ code: 0 });
});

test('a work queue whose first job is being worked on is no warning', async () => {
  await fill('FRESH', { retention: 'workqueue' }, ...'aa');
  await addConsumer('FRESH', 'w');
  await (await js.consumers.get('FRESH', 'w')).next();

  expect(await whyAs('app', 'FRESH')).toMatchObject({ code: 0 });
});

test('no command creates a stream that the account would refuse', async () => {
  const { out } = await whyAs('sized', 'publish', 'nowhere.a');

  expect(out).toContain('The account requires a max_bytes');
  expect(out).not.toContain('stream add');
});

test('no command creates a stream in an account whose storage is reserved', async () => {
  const own = await jetstreamManager(await server.connect({ user: 'booked', pass: 'booked' }));
  expect((await whyAs('booked', 'publish', 'nowhere.a')).out).toContain('stream add');
  await own.streams.add({ name: 'ALL', subjects: ['all'], max_bytes: 50_000 });

  const { out } = await whyAs('booked', 'publish', 'nowhere.a');

  await expect(own.streams.add({ name: 'NOWHERE' })).rejects.toMatchObject({ code: 10047 });
  expect(out).toContain('reserved all file storage');
  expect(out).not.toContain('stream add');
});

test('a message that is larger than its empty stream is not offered a deletion', async () => {
  await fill('TINY', { max_bytes: 100, discard: 'new' });

  const verdict = await why('publish', 'TINY.a', '--size', '500');

  expect(verdict.findings[0]?.cause).toContain('has no room for this message');
  expect(commandWith(verdict, 'discard=old')).toBeUndefined();
});

test('a subject may have the name of a mirror', async () => {
  await manager.streams.add({ name: 'TRAIL', subjects: ['audit'] });
  await manager.streams.add({ name: 'audit', mirror: { name: 'TRAIL' } });

  expect(await whyAs('app', 'publish', 'audit')).toMatchObject({ code: 0 });
});

test('a delete marker of the server is not blamed on a publisher', async () => {
  await fill('MARKED', { allow_msg_ttl: true, subject_delete_marker_ttl: 600e9, max_msgs_per_subject: 1 });
  await js.publish('MARKED.a', 'x', { ttl: '1s' });
  await until('the marker is stored', async () => (await manager.streams.info('MARKED')).state.last_seq === 2);

  expect((await whyAs('app', 'MARKED')).out).not.toContain('is a rollup');
});

test('the way out of a stream that is far above a lowered limit makes room', async () => {
  await fill('LOWERED', { discard: 'new' }, ...'aaaaa');
  await manager.streams.update('LOWERED', { max_msgs: 1 });

  await cli.shell(commandWith(await why('publish', 'LOWERED.a'), 'max_msgs=') ?? '');

  expect(await js.publish('LOWERED.a', 'x')).toMatchObject({ seq: 6 });
});

test('a stream that has only sources is not said to store a message on its name', async () => {
  await fill('WELL', {});
  await manager.streams.add({ name: 'POOL', sources: [{ name: 'WELL' }] });

  expect((await why('publish', 'POOL')).outcome).toEqual({
    at: 'unheard',
    unless: [expect.stringContaining('leaf node')],
  });
});

test.for(['limits', 'workqueue'] as const)(
  'a quiet tenant is not given the filter of another: %s',
  async (retention) => {
    const name = `TENANTS_${retention}`;
    await fill(name, { retention }, 'tenant-a.invoice');
    for (const tenant of ['a', 'b']) await addConsumer(name, tenant, { filter_subject: `${name}.tenant-${tenant}.>` });

    const { code, out } = await whyAs('app', `${name}/b`);

    expect(code).toBe(0);
    expect(out).toContain(`a (${name}.tenant-a.>)`);
    expect(out).not.toContain('consumer edit');
  },
);

test('a corrected filter is offered under a condition, and only if no other filter overlaps it', async () => {
  await fill('TYPO', {}, 'orders.new');
  await addConsumer('TYPO', 'w', { filter_subject: 'TYPO.order.*' });
  expect((await whyAs('app', 'TYPO/w')).out).toContain('If it should get such messages, correct the filter');

  await addConsumer('TYPO', 'other', { filter_subject: 'TYPO.*.old' });

  expect(commandWith(await why('TYPO/w'), 'consumer edit')).toBeUndefined();
});

test('the consumer that is proposed for a work queue takes all its subjects, or says how many remain', async () => {
  await fill('TASKS', { retention: 'workqueue' }, ...Array.from({ length: 13 }, (_, at) => `job${at}`));
  const wayOut = async () => (await why('TASKS')).findings.find(({ code }) => code === 'stream.orphaned')?.ways[0];

  const first = await wayOut();
  expect(first?.text).toContain('these 10 subjects. That leaves 3 subjects without one');
  expect(await cli.shell(first?.command ?? '')).toMatchObject({ code: 0 });
  const second = await wayOut();
  expect(second?.text).toBe('Create a consumer for them');
  expect(await cli.shell(second?.command ?? '')).toMatchObject({ code: 0 });

  const consumers = await manager.consumers.list('TASKS').next();
  expect(consumers.map(({ num_pending: pending }) => pending).toSorted((a, b) => a - b)).toEqual([3, 10]);
});

test('a way out that subscribes fits the permissions of the login', async () => {
  await fill('GIVEN', {}, 'a');
  await addConsumer('GIVEN', 'w', { max_deliver: 2 });
  const consumer = await js.consumers.get('GIVEN', 'w');
  const worker = await consumer.consume({ callback: (message) => message.nak() });
  await until('it is given up', async () => {
    const { delivered, num_ack_pending: open } = await consumer.info();
    return delivered.consumer_seq === 2 && open === 0;
  });
  worker.stop();
  const subject = '$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.GIVEN.w';
  const listenAs = async (user: string) => {
    const { findings } = JSON.parse((await whyAs(user, 'GIVEN/w', '--json')).out) as ShownVerdict;
    return findings.flatMap(({ ways }) => ways).find(({ text }) => text.includes('Listen for'));
  };

  const [allowed, denied, unknown] = await Promise.all(['app', 'nosub', 'unknown'].map(listenAs));

  expect(allowed?.command).toContain(subject);
  expect(denied).toMatchObject({ command: null, text: expect.stringContaining(`may not subscribe to ${subject}`) });
  expect(unknown?.text).toContain(`if this login may subscribe to ${subject}`);
});

test('a subscription that the server refuses is an error', async () => {
  const { code, err } = await cli.run('sub', 'secret.>', '--count', '1', '--context', 'nosub');

  expect(code).toBe(1);
  expect(err).toContain('may not subscribe to secret.>');
  expect(err).not.toContain('Subscribed');
});

test('an object store without room for another object says so, and its way out makes room', async () => {
  const store = await new Objm(js).create('tight', { max_bytes: 1_000_000 });
  const put = (name: string) => store.putBlob({ name }, new Uint8Array(400_000));
  for (const name of ['a', 'b']) await put(name);

  const verdict = await why('object/tight');

  expect(verdict.findings[0]).toMatchObject({ code: 'bucket.no-room', severity: 'warning' });
  expect(JSON.stringify(verdict)).not.toContain('KiB');
  expect(await cli.shell(commandWith(verdict, 'max_bytes=') ?? '')).toMatchObject({ code: 0 });
  expect(await put('c')).toMatchObject({ size: 400_000 });
});

test('a missing origin is one finding, with the words of the server among the facts', { timeout: 60_000 }, async () => {
  await manager.streams.add({ name: 'DRY', sources: [{ name: 'NOWHERE' }] });
  await until('the server reports it', async () => (await manager.streams.info('DRY')).sources?.[0]?.error, {
    withinMs: 50_000,
  });

  const { findings, facts } = await why('DRY');

  expect(findings.filter(({ severity }) => severity !== 'info')).toMatchObject([{ code: 'stream.copy-differs' }]);
  expect(facts.map(({ label }) => label)).toContain('The server says');
});

test('a stream with sources is said to drop a reused id only if it does', async () => {
  await fill('SPRING', {});
  await fill('LAKE', { sources: [{ name: 'SPRING' }] });
  await js.publish('LAKE.a', 'x', { msgID: '1' });
  const { out } = await whyAs('app', 'LAKE');

  const { duplicate } = await js.publish('LAKE.a', 'x', { msgID: '1' });

  expect(out).toContain(duplicate ? 'neither stored nor counted' : 'a reused Nats-Msg-Id is stored again');
});
