import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import { beforeAll, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import type { LiveSource, LiveStatus } from '../../model/live.ts';

const lab = forAllTests(() => TestCore.ready());
let app: NatsConnection;

beforeAll(async () => {
  app = await lab.connect();
});

const core = (subject: string, queue: { group: string; members: number } | null = null): LiveSource => ({
  kind: 'core',
  subject,
  queue,
});

async function open(sources: LiveSource[], watchReplies = false) {
  const { id } = await lab.call('live.open', { sources, watchReplies });
  const status = lab.topic('live.status', { id });
  // Reconnect the publisher to the session's node. Any other node might not know the session's subscriptions yet, and
  // would drop the messages.
  const node = await until('the session is connected', () => status.value?.node);
  await app.close();
  app = await lab.connect([node]);
  const when = (what: string, is: (status: LiveStatus) => boolean) =>
    until(what, () => (is(status.value) ? status.value : null), { lastSeen: () => status.value });
  return { id, status, when };
}

/** Publishes many messages. It pauses regularly, because this process also receives them and must answer pings. */
async function publishMany(count: number, message: (i: number) => [subject: string, payload: string]): Promise<void> {
  for (let i = 0; i < count; i++) {
    app.publish(...message(i));
    if (i % 5_000 === 0) await app.flush();
  }
  await app.flush();
}

const total = ({ kept, skipped }: LiveStatus) => kept + skipped.ring + skipped.paused + skipped.cleared;

test('counts every one of 230,000 messages, and keeps the newest 200,000', async () => {
  const tail = await open([core('flood.>')]);
  const sent = 230_000;

  // Send in parts and wait for each, so that on a busy machine the server does not drop the session as a slow consumer.
  const part = 10_000;
  for (let first = 0; first < sent; first += part) {
    await tail.when('the part before is received', ({ received }) => received >= first);
    await publishMany(part, (i) => [`flood.${(first + i) % 3}`, `m${first + i}`]);
  }
  const status = await tail.when('all are received', ({ received }) => received >= sent);

  expect(status.received).toBe(sent);
  expect(total(status)).toBe(sent);
  expect(status.kept).toBe(200_000);
  const { end, rows } = await lab.call('live.rows', { id: tail.id, from: 'end', count: 3 });
  expect(rows.map((row) => row.head)).toEqual([`m${sent - 3}`, `m${sent - 2}`, `m${sent - 1}`]);
  expect(rows.map((row) => row.index)).toEqual([end - 3, end - 2, end - 1]);
  const first = await lab.call('live.rows', { id: tail.id, from: 0, count: 1 });
  expect(first.rows[0]?.head).toBe(`m${sent - 200_000}`);
  await lab.call('live.close', { id: tail.id });
  await expect(lab.call('live.rows', { id: tail.id, from: 0, count: 1 })).rejects.toMatchObject({
    code: 'live-session-unknown',
  });
});

test('all subjects are those of applications: each message once, though a consumer gets it too', async () => {
  const manager = await jetstreamManager(app);
  await manager.streams.add({ name: 'SEEN', subjects: ['seen.>'] });
  await manager.consumers.add('SEEN', { durable_name: 'c', ack_policy: 'explicit' });
  const tail = await open([core('>')]);

  for (let i = 0; i < 10; i++) await jetstream(app).publish('seen.a', String(i));
  const consumer = await jetstream(app).consumers.get('SEEN', 'c');
  for await (const message of await consumer.fetch({ max_messages: 10 })) await message.ackAck();
  app.publish('seen.last', '');
  await tail.when('the last', ({ subjects }) => subjects.top.some(({ subject }) => subject === 'seen.last'));

  const { rows } = await lab.call('live.rows', { id: tail.id, from: 0, count: 100 });
  const heads = rows.filter(({ subject }) => subject === 'seen.a').map(({ head }) => head);
  expect(heads).toEqual(['0', '1', '2', '3', '4', '5', '6', '7', '8', '9']);
  expect(rows.filter(({ subject }) => /^(_INBOX|\$JS)/.test(subject))).toEqual([]);
  await lab.call('live.close', { id: tail.id });
});

test('counts messages per source, shows headers and payload, and can remove a source', async () => {
  const tail = await open([core('one.*'), core('two.>')]);
  const { headers } = await import('@nats-io/transport-node');
  const sent = headers();
  sent.append('X-A', '1');
  sent.append('X-A', '2');
  app.publish('one.a', new Uint8Array([0, 255, 1]), { headers: sent });
  app.publish('two.b.c', 'text');
  await tail.when('both are received', ({ received }) => received === 2);

  const message = await lab.call('live.message', { id: tail.id, index: 0 });
  await lab.call('live.removeSource', { id: tail.id, key: 1 });
  app.publish('one.a', '');
  app.publish('two.b', '');
  const status = await tail.when('the third is received', ({ received }) => received === 3);

  expect(message).toMatchObject({
    headers: [
      ['X-A', '1'],
      ['X-A', '2'],
    ],
    payload: 'AP8B',
    row: { head: null, size: 3 },
  });
  expect(status.sources).toMatchObject([{ key: 2, received: 2 }]);
  await lab.call('live.close', { id: tail.id });
});

test('counts the messages of each member of a queue group, and lists the group', async () => {
  const tail = await open([core('jobs.>', { group: 'workers', members: 3 })]);
  const groups = lab.topic('live.queueGroups', null);

  for (let i = 0; i < 600; i++) app.publish('jobs.x', '');
  const status = await tail.when('all are received', ({ received }) => received === 600);
  const group = await until('the group is listed with all deliveries', () => {
    const found = groups.value?.find((item) => item.group === 'workers');
    return found?.members.reduce((sum, member) => sum + member.messages, 0) === 600 ? found : null;
  });

  const [source] = status.sources;
  expect(source?.members.reduce((a, b) => a + b)).toBe(600);
  expect(source?.members.every((count) => count > 100)).toBe(true);
  expect(group).toMatchObject({ subject: 'jobs.>' });
  expect(group.members).toHaveLength(3);
  await lab.call('live.close', { id: tail.id });
});

test('matches replies to requests, and shows a request without a reply as waiting', async () => {
  const tail = await open([core('svc.>')], true);
  const service = app.subscribe('svc.echo', {
    callback: (_, message) => void message.respond(`re:${message.string()}`),
  });
  app.subscribe('svc.mute');
  await app.flush();

  await app.request('svc.echo', 'hi', { timeout: 20_000 });
  void app.request('svc.mute', 'anyone', { timeout: 500 }).catch(() => undefined);
  await tail.when(
    'one is answered and one waits',
    ({ exchanges }) => exchanges.answered === 1 && exchanges.asked === 2,
  );

  const [mute, echo] = await lab.call('live.exchanges', { id: tail.id, count: 10 });
  expect(echo).toMatchObject({ subject: 'svc.echo', head: 'hi', reply: { head: 're:hi', error: null } });
  expect(mute).toMatchObject({ subject: 'svc.mute', reply: null, isSilent: false });
  service.unsubscribe();
  await lab.call('live.close', { id: tail.id });
});

test('answers requests, and fills in the fields of the answer each time', async () => {
  const tail = await open([{ kind: 'core', subject: 'price', queue: null, answers: '{"n":{{n}}}' }]);

  const first = await app.request('price', 'a', { timeout: 20_000 });
  const second = await app.request('price', 'b', { timeout: 20_000 });

  expect([first.string(), second.string()]).toEqual(['{"n":1}', '{"n":2}']);
  await lab.call('live.close', { id: tail.id });
});

test('shows a stream from its first message, and reports a stream that does not exist', async () => {
  const manager = await jetstreamManager(app);
  await manager.streams.add({ name: 'TAILED', subjects: ['tailed.>'], num_replicas: 3 });
  for (let i = 1; i <= 5; i++) await jetstream(app).publish(`tailed.${i}`, `${i}`);
  const tail = await open([
    { kind: 'stream', stream: 'TAILED', subject: 'tailed.>', start: 'first' },
    { kind: 'stream', stream: 'NONE', subject: null, start: 'new' },
  ]);

  const status = await tail.when('five and a problem', (now) => now.received === 5 && now.sources[1]?.problem !== null);

  const { rows } = await lab.call('live.rows', { id: tail.id, from: 0, count: 10 });
  expect(rows.map(({ seq, subject }) => [seq, subject])).toEqual([1, 2, 3, 4, 5].map((i) => [i, `tailed.${i}`]));
  expect(status.sources[1]?.problem).toContain('NONE');
  await lab.call('live.close', { id: tail.id });
});

test('counts the messages that arrive while a full session is paused', async () => {
  const tail = await open([core('pause.>')]);
  await publishMany(200_000, () => ['pause.a', '']);
  await tail.when('the ring is full', ({ kept }) => kept === 200_000);

  await lab.call('live.pause', { id: tail.id, isPaused: true });
  for (let i = 0; i < 1_234; i++) app.publish('pause.a', '');
  await tail.when('paused ones are counted', ({ skipped }) => skipped.paused === 1_234);
  await lab.call('live.pause', { id: tail.id, isPaused: false });
  app.publish('pause.a', 'after');
  const status = await tail.when('one more', ({ received }) => received === 201_235);

  const { rows } = await lab.call('live.rows', { id: tail.id, from: 'end', count: 1 });
  expect(total(status)).toBe(201_235);
  expect(rows).toMatchObject([{ head: 'after', skippedBefore: 1_234 }]);
  await lab.call('live.close', { id: tail.id });
});

test('reports a deleted stream, and shows all messages after it is created again', async () => {
  const manager = await jetstreamManager(app);
  const config = { name: 'RENEWED', subjects: ['renewed'], num_replicas: 3 };
  await manager.streams.add(config);
  const tail = await open([{ kind: 'stream', stream: 'RENEWED', subject: null, start: 'first' }]);
  for (const text of ['1', '2', '3']) await jetstream(app).publish('renewed', text);
  await tail.when('the first three', ({ received }) => received === 3);

  await (await jetstreamManager(app)).streams.delete('RENEWED');
  await tail.when('the problem', ({ sources }) => sources[0]?.problem?.includes('RENEWED') ?? false);
  await (await jetstreamManager(app)).streams.add(config);
  for (const text of ['4', '5']) await jetstream(app).publish('renewed', text);
  const status = await tail.when('the other two', ({ received }) => received === 5);

  const { rows } = await lab.call('live.rows', { id: tail.id, from: 3, count: 10 });
  expect(rows.map(({ seq, head }) => [seq, head])).toEqual([
    [1, '4'],
    [2, '5'],
  ]);
  expect(status.sources[0]?.problem).toBeNull();
  await lab.call('live.close', { id: tail.id });
});

test('while the meta group elects, a new stream and a tail wait for its leader', async () => {
  const manager = await jetstreamManager(app);
  await manager.streams.add({ name: 'LED', subjects: ['led'], num_replicas: 3 });
  await jetstream(app).publish('led', 'x');
  const { meta } = await lab.waitForLab('a meta leader', (snapshot) => snapshot.meta.leader !== null);
  const killed = meta.leader ?? 'n1';

  await lab.call('node.kill', { node: killed });
  const created = lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'LATE', subjects: ['late'] });
  const tail = await open([{ kind: 'stream', stream: 'LED', subject: null, start: 'first' }]);

  expect(await created).toMatchObject({ name: 'LATE' });
  const { sources } = await tail.when('its message', ({ received }) => received === 1);
  expect(sources[0]?.problem).toBeNull();
  await lab.call('live.close', { id: tail.id });
  await lab.call('node.start', { node: killed });
});

test('a tail goes on without a gap when the node of its consumer dies', async () => {
  const manager = await jetstreamManager(app);
  await until('the stream is there', () => manager.streams.add({ name: 'KEPT', subjects: ['kept'], num_replicas: 3 }));
  // Wait for all replicas, because the previous test has just restarted a node. Without that node's replica, the kill
  // below would leave no quorum.
  await until('all replicas are current', async () => {
    const { cluster } = await manager.streams.info('KEPT');
    return cluster?.replicas?.filter(({ current }) => current).length === 2;
  });
  const tail = await open([{ kind: 'stream', stream: 'KEPT', subject: null, start: 'new' }]);
  const node = await until('the tail has a consumer', async () => {
    const [consumer] = await (await jetstreamManager(app)).consumers.list('KEPT').next();
    return consumer?.cluster?.leader;
  });

  await lab.call('node.kill', { node });
  await app.close();
  app = await lab.connect(['n1', 'n2', 'n3']);
  for (const text of ['a', 'b', 'c'])
    await until(`${text} is stored`, () => jetstream(app).publish('kept', text, { msgID: text }));
  await tail.when('all three', ({ received }) => received === 3);

  const { rows } = await lab.call('live.rows', { id: tail.id, from: 0, count: 10 });
  expect(rows.map(({ seq, head }) => [seq, head])).toEqual([
    [1, 'a'],
    [2, 'b'],
    [3, 'c'],
  ]);
  await lab.call('live.close', { id: tail.id });
  await lab.call('node.start', { node });
});

test.each(['a..b', 'a b', 'x.>.y', ''])('refuses the subject %j before it opens a session', async (subject) => {
  await expect(lab.call('live.open', { sources: [core(subject)], watchReplies: false })).rejects.toMatchObject({
    code: subject === '' ? 'bad-input' : 'invalid-config',
  });
});
