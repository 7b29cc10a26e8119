import { connect as connectTls } from 'node:tls';
import {
  jetstream,
  jetstreamManager,
  type JetStreamClient,
  type JetStreamManager,
  type JsMsg,
} from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Client, Cluster } from '#broker/embed/api.d.ts';
import { startCluster } from '#broker/embed/index.ts';
import { startTestCluster, testServerProgram, until } from '#broker/testing/index.ts';

/**
 * The timeout for responses, long enough for a busy machine. Tests that expect no response do not wait for this
 * timeout.
 */
const ANSWER_MS = 60_000;
const SITUATIONS = Number(process.env['JETLAB_SITUATIONS'] ?? 12);

let cluster: Cluster;
let own: NatsConnection;
let manager: JetStreamManager;
let made = 0;

beforeAll(async () => {
  cluster = await startCluster({ nodes: 1, server: testServerProgram().path });
  own = await connect({ servers: cluster.urls, name: 'test' });
  manager = await jetstreamManager(own, { timeout: ANSWER_MS });
});

afterAll(async () => {
  await own.close();
  await cluster.close();
});

/** Creates a new stream and a new program for one test. */
async function open(retention: 'limits' | 'workqueue' = 'limits') {
  const name = `P${++made}`;
  await manager.streams.add({ name, subjects: [`${name}.>`], retention });
  const nc = await connect({ servers: cluster.urls, name, reconnectTimeWait: 10, reconnectJitter: 0 });
  const js = jetstream(nc, { timeout: ANSWER_MS });
  return { name, subject: `${name}.a`, nc, js, client: cluster.client(name), [Symbol.asyncDispose]: () => nc.close() };
}

/** The payloads of a stream, read with a connection that has no faults. */
async function storedIn(name: string): Promise<string[]> {
  const { state } = await manager.streams.info(name);
  const sequences = Array.from({ length: state.last_seq }, (_, i) => i + 1);
  return Promise.all(sequences.map(async (seq) => (await manager.streams.getMessage(name, { seq }))?.string() ?? ''));
}

/** Publishes, and resolves with `acked SEQ` or the error text. Never rejects, so a test need not await a lost ack. */
function send(js: JetStreamClient, subject: string, body: string, msgID?: string): Promise<string> {
  return js.publish(subject, body, msgID === undefined ? {} : { msgID }).then(
    ({ seq }) => `acked ${seq}`,
    (error: Error) => String(error.cause ?? error),
  );
}

test('loses only the publishes that it should, and names the first', async () => {
  await using p = await open();
  const trip = await p.client.loseNextPublish({ subject: `${p.name}.b`, count: 2 });

  for (const body of ['one', 'two']) void send(p.js, `${p.name}.b`, body, `id-${body}`);
  const others = [await send(p.js, p.subject, 'other'), await send(p.js, `${p.name}.b`, 'three')];

  expect(await trip.hit()).toEqual({
    subject: `${p.name}.b`,
    id: 'id-one',
    size: 3,
    stream: null,
    sequence: null,
    consumer: null,
  });
  expect(others).toEqual(['acked 1', 'acked 2']);
  expect(await storedIn(p.name)).toEqual(['other', 'three']);
});

test('stores a publish and loses its ack, or lets it come after a later one', async () => {
  await using p = await open();
  const answers: string[] = [];
  const lost = await p.client.loseNextAck();
  void send(p.js, p.subject, 'lost').then((answer) => answers.push(answer));
  expect(await lost.hit()).toMatchObject({ stream: p.name, sequence: 1 });

  await p.client.delayNextAck({ delayMs: 3_000 });
  await Promise.all(['late', 'prompt'].map(async (body) => answers.push(await send(p.js, p.subject, body))));

  expect(answers).toEqual(['acked 3', 'acked 2']);
  expect(await storedIn(p.name)).toEqual(['lost', 'late', 'prompt']);
});

test('refuses a publish as a server does', async () => {
  await using p = await open();
  await manager.streams.add({ name: 'FULL', subjects: ['full'], max_msgs: 1, discard: 'new' });
  await send(p.js, 'full', 'first');
  const real = { 'no-responders': await send(p.js, 'nobody', 'x'), 'stream-full': await send(p.js, 'full', 'x') };
  await cluster.watch(p.name);
  await send(p.js, p.subject, 'stored');

  for (const how of ['no-responders', 'stream-full'] as const) {
    await p.client.refuseNextPublish({ how });
    expect(await send(p.js, p.subject, how)).toBe(real[how].replace('nobody', p.subject));
  }
  await p.client.refuseNextPublish({ how: 'permission' });
  expect(await send(p.js, p.subject, 'denied')).toContain(`Permissions Violation for Publish to "${p.subject}"`);
  await p.client.refuseNextPublish({ how: 'max-payload' });
  void send(p.js, p.subject, 'large');
  const seen: string[] = [];
  for await (const status of p.nc.status()) {
    seen.push(status.type === 'error' ? status.error.message : status.type);
    if (status.type === 'disconnect') break;
  }

  expect(seen.join()).toMatch(/Maximum Payload Violation.*disconnect/);
  expect(await storedIn(p.name)).toEqual(['stored']);
});

test.each([
  { fault: 'loseNextDelivery', got: ['2.1', '1.2'] },
  { fault: 'loseNextDeliveryAck', got: ['1.1', '2.1', '1.2'] },
  { fault: 'slowNextDelivery', got: ['1.1', '2.1'] },
] as const)('$fault: the program gets $got', async ({ fault, got }) => {
  await using p = await open('workqueue');
  await manager.consumers.add(p.name, { durable_name: 'worker', ack_policy: 'explicit', ack_wait: 5e9 });
  for (const body of ['one', 'two']) await send(p.js, p.subject, body);
  const watch = await cluster.watch(p.name);
  const trip = await p.client[fault]({ consumer: 'worker' });
  const seen: string[] = [];

  const consumer = await p.js.consumers.get(p.name, 'worker');
  const messages = await consumer.consume({
    callback: (msg) => {
      seen.push(`${msg.seq}.${msg.info.deliveryCount}`);
      msg.ack();
    },
  });
  await cluster.waitFor(async () => (await manager.streams.info(p.name)).state.messages === 0, {
    timeoutMs: ANSWER_MS,
  });
  await messages.close();

  expect(await trip.hit()).toMatchObject({ stream: p.name, consumer: 'worker', sequence: 1 });
  expect(seen).toEqual(got);
  expect(await watch.figures()).toMatchObject({ taken: got.length, acked: got.length });
  expect(await watch.verdict()).toMatchObject({ taken: 2, takenAgain: got.length - 2, lost: 0, open: 0, unknown: [] });
});

test('names a delivery that a consumer without acks never repeats', async () => {
  await using p = await open();
  await manager.consumers.add(p.name, { durable_name: 'worker', ack_policy: 'none' });
  const watch = await cluster.watch(p.name);
  for (const body of ['one', 'two']) await send(p.js, p.subject, body);
  await p.client.loseNextDelivery();
  const seen: number[] = [];

  await (await p.js.consumers.get(p.name, 'worker')).consume({ callback: ({ seq }) => void seen.push(seq) });
  await cluster.waitFor(() => seen.length > 0);

  expect(seen).toEqual([2]);
  expect((await watch.verdict({ patienceMs: 0 })).mistakes).toMatchObject([
    { kind: 'never-delivered-again', message: { sequence: 1 } },
  ]);
});

test('lists what a handler answered', async () => {
  await using p = await open();
  await manager.consumers.add(p.name, { durable_name: 'worker', ack_policy: 'explicit' });
  const watch = await cluster.watch(p.name);
  for (const body of ['good', 'later', 'bad', 'open']) await send(p.js, p.subject, body);

  const messages = await (await p.js.consumers.get(p.name, 'worker')).fetch({ max_messages: 4 });
  const got: JsMsg[] = [];
  for await (const message of messages) got.push(message);
  const [good, later, bad] = got;
  good?.ack();
  later?.nak(30_000);
  bad?.term();
  await p.nc.flush();

  expect((await watch.answers()).map(({ sequence, answer, delayMs }) => [sequence, answer, delayMs])).toEqual([
    [1, 'ack', null],
    [2, 'nak', 30_000],
    [3, 'term', null],
    [4, null, null],
  ]);
});

test('gives no verdict without having read the stream', async () => {
  await using p = await open();
  const watch = await cluster.watch(p.name);
  await send(p.js, p.subject, 'one');
  await manager.streams.delete(p.name);

  await expect(watch.verdict({ timeoutMs: 0 })).rejects.toMatchObject({
    code: 'streams-unread',
    message: expect.stringContaining(p.name),
  });
});

test('finds a new message with the id of an old one, and a retry with a new time stamp', async () => {
  await using p = await open();
  const watch = await cluster.watch(p.name);
  const order = (id: string, secondsAgo: number) =>
    JSON.stringify({ id, at: new Date(Date.now() - secondsAgo * 1_000) });

  await send(p.js, p.subject, order('first', 5), 'customer-1');
  await send(p.js, p.subject, order('first', 4), 'customer-1');
  await send(p.js, p.subject, order('second', 3), 'customer-1');
  const trip = await p.client.loseNextAck();
  void send(p.js, p.subject, order('third', 2));
  await trip.hit();
  await send(p.js, p.subject, order('third', 1));

  const verdict = await watch.verdict({ patienceMs: 0 });
  expect(verdict).toMatchObject({ published: 3, stored: 2, lost: 1, storedTwice: 1, unknown: [] });
  expect(verdict.mistakes.map(({ kind }) => kind).toSorted()).toEqual(['id-reused', 'retry-without-id']);
});

test.each(['loseNextAck', 'loseNextPublish'] as const)(
  '%s: cannot tell of a retry with a new event id',
  async (fault) => {
    await using p = await open();
    const watch = await cluster.watch(p.name);
    const order = crypto.randomUUID();
    const emit = (id = crypto.randomUUID()) => send(p.js, p.subject, JSON.stringify({ id, data: { order } }), id);

    const trip = await p.client[fault]();
    void emit();
    await trip.hit();
    await emit();

    expect(await watch.verdict({ patienceMs: 0 })).toMatchObject({
      mistakes: [],
      unknown: [expect.stringContaining('another payload repeats an id')],
    });
  },
);

test('finds a message with the id and payload of one on another subject', async () => {
  await using p = await open();
  const watch = await cluster.watch(p.name);

  for (const event of ['reserved', 'billed']) await send(p.js, `${p.name}.${event}`, 'order', 'order-1');

  expect(await storedIn(p.name)).toHaveLength(1);
  expect(await watch.verdict({ patienceMs: 0 })).toMatchObject({
    lost: 1,
    mistakes: [{ kind: 'id-reused', did: expect.stringContaining('another subject') }],
  });
});

test.each([
  { what: 'two results on two subjects', deliveries: 1, second: ['billed', 'a'], lost: 1 },
  { what: 'two results on one subject', deliveries: 1, second: ['reserved', 'b'], lost: 1 },
  { what: 'one result that is sent twice', deliveries: 1, second: ['reserved', 'a'], lost: 0 },
  { what: 'another payload for a redelivery', deliveries: 2, second: ['reserved', 'b'], lost: 0 },
  { what: 'another decision for a redelivery', deliveries: 2, second: ['refused', 'b'], lost: 0 },
])('counts $lost lost if the id of an input is given to $what', async ({ deliveries, second, lost }) => {
  await using p = await open();
  await manager.consumers.add(p.name, { durable_name: 'worker', ack_policy: 'explicit', filter_subject: p.subject });
  const watch = await cluster.watch(p.name);
  const id = crypto.randomUUID();
  await send(jetstream(own), p.subject, JSON.stringify({ id }));
  const consumer = await p.js.consumers.get(p.name, 'worker');
  let input = await consumer.next();
  if (deliveries > 1) {
    input?.nak();
    input = await consumer.next();
  }

  for (const [event, line] of [['reserved', 'a'], second])
    await send(p.js, `${p.name}.${event}`, JSON.stringify({ id, line }), id);
  await input?.ackAck();

  expect(await storedIn(p.name)).toHaveLength(2);
  expect(await watch.verdict({ patienceMs: 0 })).toMatchObject({ lost, unknown: [] });
});

test('takes an atomic batch that is sent again for one that is stored once', async () => {
  await using p = await open();
  await manager.streams.update(p.name, { allow_atomic: true });
  const watch = await cluster.watch(p.name);
  const sendBatch = async (order: number, beforeCommit?: () => Promise<unknown>) => {
    const batch = await p.js.startBatch(p.subject, `${order} first`);
    batch.add(p.subject, `${order} middle`);
    await p.nc.flush();
    await beforeCommit?.();
    await batch.commit(p.subject, `${order} last`).catch(() => null);
  };

  await sendBatch(1, () => p.client.refuseNextPublish());
  await sendBatch(1);
  await sendBatch(2, () => p.client.refuseNextPublish());

  expect(await storedIn(p.name)).toEqual(['1 first', '1 middle', '1 last']);
  expect(await watch.verdict({ patienceMs: 0 })).toMatchObject({ published: 6, stored: 3, lost: 3, storedTwice: 0 });
});

test('sees a key that is written through the API of a JetStream domain', async () => {
  await using p = await open();
  const watch = await cluster.watch(p.name);
  const trip = await p.client.loseNextPublish({ subject: '$KV.stock.>' });

  p.nc.publish('$JS.hub.API.$KV.stock.item', '1');

  expect(await trip.hit()).toMatchObject({ subject: '$KV.stock.item' });
  expect(await watch.figures()).toMatchObject({ published: 1 });
});

test('gives a test the calls of a client, without a watch', async () => {
  await using p = await open();

  for (const body of ['one', 'two']) await send(p.js, p.subject, body, 'same');

  expect(await cluster.calls({ program: p.name, errors: true })).toMatchObject([{ outcome: 'duplicate', sequence: 1 }]);
  await expect(cluster.calls({ program: 'misspelt' })).rejects.toMatchObject({ code: 'program-unknown' });
});

test('refuses a client that it does not know, and a value that cannot be', async () => {
  await expect(cluster.client('nobody').loseNextAck()).rejects.toMatchObject({
    code: 'program-unknown',
    message: expect.stringContaining('test'),
  });
  await expect(cluster.client('test').loseNextAck({ count: 0 })).rejects.toMatchObject({ code: 'option-invalid' });
  await expect(cluster.client('test').loseNextAck({ subject: 'a..b' })).rejects.toMatchObject({
    code: 'fault-impossible',
  });
});

test('lists a client that speaks TLS as not watched, and none of its own', async () => {
  await using lab = await startTestCluster({ servers: 1 });
  const { programs } = lab.host;
  await programs.watch();
  const load = await connect({ servers: lab.urls, name: 'jetlab-load' });

  const socket = connectTls({ host: '127.0.0.1', port: Number(new URL(lab.urls[0] ?? '').port) }).on(
    'error',
    () => undefined,
  );
  await until('a program is listed', async () => (await programs.list()).length > 0);

  expect(await programs.list()).toMatchObject([
    { name: 'encrypted clients', notWatched: expect.stringContaining('TLS') },
  ]);
  expect(await programs.names()).toEqual(['jetlab-load']);
  socket.destroy();
  await load.close();
});

const FAULTS = [
  'loseNextPublish',
  'loseNextAck',
  'cutBeforeNextAck',
  'refuseNextPublish',
] as const satisfies (keyof Client)[];
const order = fc.record({
  /** The fault that hits each attempt to publish the order: the first attempt, then the retry. */
  faults: fc.array(fc.constantFrom(...FAULTS), { maxLength: 2 }),
  retries: fc.boolean(),
  id: fc.constantFrom('none', 'same', 'new'),
  padding: fc.constantFrom(0, 0, 200_000),
});

test('the verdict agrees with the stream, for publishers and faults made at random', async () => {
  const run = fc.property(fc.array(order, { minLength: 1, maxLength: 6 }), async (orders) => {
    await using p = await open();
    const watch = await cluster.watch(p.name);
    await send(p.js, p.subject, 'first');
    let attempts = 1;

    for (const [n, { faults, retries, id, padding }] of orders.entries()) {
      const body = `order ${n}`.padEnd(padding);
      const attempt = () =>
        send(p.js, p.subject, body, { none: undefined, same: `id-${n}`, new: `id-${n}-${attempts}` }[id]);
      // If retries use the same id, only the first attempt gets a fault. Such a retry is acked as a duplicate, and the
      // fault that loses an ack ignores the acks of duplicates.
      for (const fault of faults.slice(0, retries && id !== 'same' ? 2 : 1)) {
        const { reconnects } = await watch.figures();
        const trip = await p.client[fault]();
        void attempt();
        attempts++;
        await trip.hit({ timeoutMs: ANSWER_MS });
        if (fault === 'cutBeforeNextAck')
          await cluster.waitFor(async () => (await watch.figures()).reconnects > reconnects && (await p.nc.rtt()) >= 0);
      }
      if (faults.length > 0 && !retries) continue;
      await attempt();
      attempts++;
    }

    const stored = await storedIn(p.name);
    const copies = orders.map((_, n) => stored.filter((body) => body.trim() === `order ${n}`).length);
    expect(await watch.figures()).toMatchObject({ published: attempts });
    expect(await watch.verdict({ patienceMs: 0 })).toMatchObject({
      published: orders.length + 1,
      stored: copies.filter((count) => count > 0).length + 1,
      lost: copies.filter((count) => count === 0).length,
      storedTwice: copies.filter((count) => count > 1).length,
      outOfOrder: 0,
      open: 0,
      unknown: [],
    });
    watch.stop();
  });
  await fc.assert(run, { numRuns: SITUATIONS, endOnFailure: true });
});
