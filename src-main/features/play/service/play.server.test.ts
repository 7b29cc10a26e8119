import { createConnection } from 'node:net';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect } from '@nats-io/transport-node';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { emptyDesign } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import type { Loss } from '../model/balance.ts';
import { cureOf } from '../model/cure.ts';
import { flowOn } from '../model/status.ts';
import { PlayedLab, SHOP, untilClean } from './testing/played-lab.ts';

const CORE = 'core orders.{region}.created to shipping';
const BILLING = 'consumer ORDERS/billing';
const SHIPPING = 'consumer ORDERS/shipping';
const WATCH = 'watch KV_prices storefront';

let lab: TestCore;
beforeAll(async () => void (lab = await TestCore.ready({ elections: 'quick' })));
afterEach(() => lab.call('play.stop', null));
afterAll(() => lab[Symbol.asyncDispose]());

function withCure(text: string, loss: Loss | undefined): string {
  const design = parseDesign(text).design ?? emptyDesign('');
  const outcome = loss && cureOf({ design, system: systemOf(design) }, loss);
  if (!outcome || 'refusal' in outcome) throw new Error(`No cure: ${JSON.stringify(outcome)}`);
  return printDesign(applyChange(design, outcome.offers[0].edit().change).design);
}

const loginOf = (service: string) => ({ user: `play-${service}`, pass: `play-${service}` });

test('a stopped reader loses what comes over core NATS, a consumer keeps it, and the cure works while it plays', async () => {
  const own = await lab.connect();
  const manager = await jetstreamManager(own);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'] });
  const heard = ['orders.>', 'stock.>', '$KV.>'].map((subject) => own.subscribe(subject));
  const play = await PlayedLab.start(lab, SHOP);

  await play.until('flow on every line', (status) => status.balance.every(({ handled }) => Number(handled) > 3));
  expect(play.status.balance.map(({ key }) => key)).toEqual([
    CORE,
    'core stock.level to storefront',
    BILLING,
    SHIPPING,
    WATCH,
  ]);
  expect(flowOn(play.status, { from: 'service checkout', to: 'subject orders.{region}.paid' })).toBeGreaterThan(0);
  expect(flowOn(play.status, { from: 'subject orders.{region}.paid', to: 'stream ORDERS' })).toBeGreaterThan(0);
  expect(flowOn(play.status, { from: 'stream KV_prices', to: 'service storefront' })).toBeGreaterThan(0);

  await play.set('shipping', { isRunning: false });
  await play.grows(SHIPPING, 'waiting');
  await play.until('pending messages', ({ streams }) => Number(streams[0]?.consumers[1]?.pending) > 0);
  expect(play.row(CORE).losses).toMatchObject([{ cause: 'not-subscribed', critical: play.row(CORE).lost }]);
  const { steps } = await lab.call('play.sendOne', {
    subject: 'orders.{region}.created',
    concrete: 'orders.us.created',
  });
  expect(steps.map(({ to, outcome }) => `${to} ${outcome}`)).toEqual([
    'subject orders.{region}.created passed',
    'stream ORDERS passed',
    'consumer ORDERS/billing passed',
    'service billing passed',
    'service shipping lost',
  ]);

  await lab.call('play.update', { source: { text: withCure(SHOP, play.row(CORE).losses[0]) } });
  await play.until('the edit', () => play.row(CORE).isRemoved);
  const { lost } = play.row(CORE);
  await play.grows(SHIPPING, 'waiting', 20);
  await play.set('shipping', { isRunning: true });
  await play.until('shipping has caught up', () => Number(play.row(SHIPPING).waiting) < 3);
  const ended = await play.stop();

  expect(ended).toMatchObject({ state: 'ended', failure: null, refusedEdit: null, unchecked: [] });
  // The count of lost messages drops, because the consumer now delivers what shipping missed over core NATS. It may
  // stay above 0: the consumer does not return to messages that it skipped before its filter matched them.
  expect(play.row(CORE).lost).toBeLessThan(Number(lost));
  expect(ended.balance.filter((row) => row.key !== CORE && row.lost !== 0)).toEqual([]);
  expect(play.row(SHIPPING).stored).toBe(play.row(SHIPPING).sent);
  expect(heard.map((subscription) => subscription.getReceived())).toEqual([0, 0, 0]);
  expect((await manager.streams.info('ORDERS')).state.messages).toBe(0);
  await untilClean(lab);
});

test('an edit with errors, or one that the server refuses, is reported, and the plan before it goes on', async () => {
  const overlapping = SHOP.replace('streams:\n', 'streams:\n  - { name: ALL, subjects: [orders.>] }\n');
  await expect(lab.call('play.start', { source: { text: overlapping } })).rejects.toMatchObject({
    code: 'play-has-errors',
  });
  const guarded = SHOP.replace('[orders.>], ', '[orders.>], deny_delete: true, ');
  const play = await PlayedLab.start(lab, guarded);
  await expect(lab.call('play.start', { source: { text: SHOP } })).rejects.toMatchObject({ code: 'play-running' });

  await lab.call('play.update', { source: { text: overlapping } });
  expect(play.status.refusedEdit?.code).toBe('play-has-errors');
  await lab.call('play.update', { source: { text: SHOP.replace('[orders.>]', '[orders.*.*]') } });
  expect(play.status.refusedEdit?.message).toMatch(/^The server refuses to change the stream ORDERS.*Stop and Play/);
  await play.grows(BILLING, 'handled');
  const inMemory = guarded
    .replace('deny_delete', 'storage: memory, deny_delete')
    .replace('services:', 'services:\n  - { name: added }');
  await lab.call('play.update', { source: { text: inMemory } });
  expect(play.status.refusedEdit?.message).toMatch(/cannot change storage of ORDERS.*Stop and Play/);
  expect(play.status.services.map(({ name }) => name)).toContain('added');
  await lab.call('play.update', { source: { text: guarded } });

  expect(play.status.refusedEdit).toBeNull();
  await expect(play.set('nobody', { instances: 2 })).rejects.toMatchObject({ code: 'play-service-unknown' });
  await expect(lab.call('play.sendOne', { subject: 'stock.level', concrete: 'other.subject' })).rejects.toThrow(
    'not a subject of',
  );
  expect((await play.stop()).balance.map(({ lost }) => lost)).toEqual([0, 0, 0, 0, 0]);
});

test('each loss has its cause', async () => {
  const play = await PlayedLab.start(
    lab,
    `version: 1
name: losses
services:
  - { name: failing, reads: [RETRY/once] }
  - { name: stopped, reads: [SMALL/late] }
  - { name: steady, reads: [FULL/all, MEMORY/all, COPY/all] }
subjects:
${['retry', 'small', 'full', 'memory', 'interest'].map((name) => `  - { subject: ${name}.a, rate: 30, publishers: [source] }`).join('\n')}
  - { subject: core.failing, rate: 30, publishers: [source], subscribers: [failing] }
  - { subject: old.a, rate: 30, publishers: [source], subscribers: [legacy] }
  - { subject: new.a, subscribers: [steady] }
  - { subject: split.a, rate: 30, publishers: [source] }
  - { subject: left.a, subscribers: [steady] }
  - { subject: right.a, subscribers: [steady] }
streams:
  - { name: RETRY, subjects: [retry.>] }
  - { name: SMALL, subjects: [small.>], max_msgs: 5 }
  - { name: FULL, subjects: [full.>], max_msgs: 10, discard: new }
  - { name: MEMORY, subjects: [memory.>], storage: memory }
  - { name: INTEREST, subjects: [interest.>], retention: interest }
  - { name: COPY, sources: [{ name: RETRY }] }
consumers:
  - { stream: RETRY, durable_name: once, ack_policy: explicit, max_deliver: 2 }
  - { stream: SMALL, durable_name: late, ack_policy: explicit }
  - { stream: FULL, durable_name: all, ack_policy: explicit }
  - { stream: MEMORY, durable_name: all, ack_policy: explicit }
  - { stream: COPY, durable_name: all, ack_policy: explicit }
mappings:
  - { subject: old.a, to: [{ subject: new.a }] }
  - { subject: split.a, to: [{ subject: left.a, weight: 50 }, { subject: right.a, weight: 50 }] }
`,
  );
  await play.set('failing', { failShare: 1 });
  await play.set('stopped', { isRunning: false });
  const causes = {
    'consumer RETRY/once': 'max-deliver',
    'consumer SMALL/late': 'limit',
    'consumer FULL/all': 'refused',
    'stream INTEREST': 'no-interest',
    'core core.failing to failing': 'handler-failed',
    'core old.a to legacy': 'mapped-away',
  };
  for (const [key, cause] of Object.entries(causes))
    await play.until(`${cause} on ${key}`, () => play.losses(key)[cause]);
  for (const key of ['core new.a to steady', 'core left.a to steady', 'core right.a to steady', 'consumer COPY/all']) {
    await play.grows(key, 'handled', 1);
  }
  expect(play.row('consumer FULL/all')).toMatchObject({ stored: 10, handled: 10 });
  expect(flowOn(play.status, { from: 'stream RETRY', to: 'stream COPY' })).not.toBeNull();

  await play.set('steady', { isRunning: false });
  await play.grows('consumer MEMORY/all', 'waiting');
  const node = play.status.streams.find(({ name }) => name === 'MEMORY')?.leader ?? '';
  await lab.call('node.kill', { node });
  await play.until('a gap', ({ streams }) => streams.find(({ name }) => name === 'MEMORY')?.lastGap);
  await lab.call('node.start', { node });
  await play.until('the loss with the node', () => play.losses('consumer MEMORY/all')['node-lost']);

  expect(play.row('consumer MEMORY/all').losses[0]?.cure).toMatchObject({ fields: { num_replicas: 3 } });
  await lab.waitForLab('all nodes', ({ nodes }) => nodes.every(({ state }) => state.at === 'ready'));
  // Ignore one kind of entry in `unchecked`, the one about a mapping. The kill can lose messages of split.a before any
  // subscriber has seen which subject the mapping chose for them.
  expect((await play.stop()).unchecked.filter((text) => !text.includes('out of a mapping'))).toEqual([]);
});

test('a slow reader over core NATS holds 10,000 messages, and loses the others', async () => {
  const key = 'core ticks to slow';
  const design = (rate: number) =>
    `version: 1\nname: slow\nsubjects:\n  - { subject: ticks, rate: ${rate}, publishers: [clock], subscribers: [slow] }\n`;
  const play = await PlayedLab.start(lab, design(0));
  await play.set('slow', { handleMs: 60_000 });
  await lab.call('play.update', { source: { text: design(5_000) } });
  await play.until('dropped messages', () => play.losses(key)['slow-reader']);
  await play.set('clock', { rateFactor: 0 });
  await play.until(
    'nothing is on its way',
    () => Number(play.row(key).waiting) <= 10_000 && play.row(key).losses.length === 1,
  );
  const { sent, lost } = play.row(key);

  await play.set('slow', { handleMs: 0 });
  await play.until('the reader has caught up', () => play.row(key).waiting === 0);
  await play.stop();

  expect(play.row(key)).toMatchObject({ sent, waiting: 0, lost, twice: 0 });
  expect(play.row(key).handled).toBeGreaterThanOrEqual(10_000);
  expect(play.row(key).losses).toMatchObject([{ cause: 'slow-reader', cure: { kind: 'read-through-consumer' } }]);
});

test('a removed line loses what waits in its consumer, and gets it again when the edit is undone', async () => {
  const play = await PlayedLab.start(lab, SHOP);
  await play.set('billing', { isRunning: false });
  await play.grows(BILLING, 'waiting');
  await play.set('checkout', { rateFactor: 0 });
  const { sent, waiting } = play.row(BILLING);
  const without = SHOP.replace(/.*durable_name: billing.*\n/, '').replace('[billing, shipping]', '[shipping]');

  await lab.call('play.update', { source: { text: without } });
  expect(play.row(BILLING)).toMatchObject({ isRemoved: true, sent, waiting: 0, lost: waiting });
  expect(play.row(BILLING).losses).toMatchObject([{ cause: 'line-removed', critical: waiting, cure: null }]);

  await lab.call('play.update', { source: { text: SHOP } });
  await play.until('billing has all messages', () => play.row(BILLING).handled === sent);
  expect((await play.stop()).unchecked).toEqual([]);
  expect(play.row(BILLING)).toMatchObject({ isRemoved: false, sent, lost: 0 });
});

test('what a reader holds of a removed line is lost only if the reader stops', async () => {
  const key = 'core stock.level to storefront';
  const without = SHOP.replace(', subscribers: [storefront]', '');
  const play = await PlayedLab.start(lab, SHOP);
  await play.set('storefront', { handleMs: 60_000 });
  await play.grows(key, 'waiting', 20);

  await lab.call('play.update', { source: { text: without } });
  const { isRemoved, waiting } = play.row(key);
  expect([isRemoved, Number(waiting) > 0]).toEqual([true, true]);
  await play.set('storefront', { isRunning: false });
  expect(play.row(key).waiting).toBe(0);
  const { lost } = play.row(key);
  expect(lost).toBeGreaterThan(0);

  await play.set('storefront', { isRunning: true, handleMs: 0 });
  await lab.call('play.update', { source: { text: SHOP } });
  await play.grows(key, 'handled');
  await play.stop();
  expect(play.row(key)).toMatchObject({ isRemoved: false, lost });
});

test('Stop also ends a design that is still starting', async () => {
  const [, ended] = await Promise.all([
    lab.call('play.start', { source: { text: SHOP } }),
    lab.call('play.stop', null),
  ]);

  expect(ended).toMatchObject({ state: 'ended', failure: null });
  await untilClean(lab);
});

test('a filter that is added later does not bring the messages that its consumer has passed', async () => {
  const before = SHOP.replace('subscribers: [billing, shipping]', 'subscribers: [billing]');
  const play = await PlayedLab.start(lab, before);
  await play.grows(SHIPPING, 'handled');

  const wider = before.replace('filter_subject: orders.*.paid', 'filter_subjects: [orders.*.paid, orders.*.created]');
  await lab.call('play.update', { source: { text: wider } });

  await play.until('skipped messages', () => play.losses(SHIPPING)['skipped']);
  expect((await play.stop()).unchecked).toEqual([]);
});

test('an own program takes the place of a stand-in, and only what can be measured is counted', async () => {
  const objects =
    '  - { name: OBJ_images, subjects: [$O.images.C.>, $O.images.M.>], allow_rollup_hdrs: true, allow_direct: true }\n';
  const text = SHOP.replace('puts: [KV_prices]', 'puts: [KV_prices, OBJ_images]').replace(
    'consumers:\n',
    `${objects}consumers:\n`,
  );
  const play = await PlayedLab.start(lab, text);
  await play.set('shipping', { isOwnProgram: true });
  const shipping = () => play.status.services.find(({ name }) => name === 'shipping');
  await play.until('the servers say that it is not connected', () => shipping()?.ownProgram?.isConnected === false);
  expect(shipping()?.ownProgram).toMatchObject({
    address: expect.not.stringContaining(`:${lab.firstPort}`),
    login: ['User', 'Password'].map((label) => ({ label, value: 'play-shipping' })),
  });

  const connection = await lab.connect(['n1'], loginOf('shipping'));
  const consumer = await jetstream(connection).consumers.get('ORDERS', 'shipping');
  const messages = await consumer.consume({ callback: (message) => message.ack() });
  await play.until('it is connected', () => shipping()?.ownProgram?.isConnected);
  await play.grows(SHIPPING, 'handled');

  expect(play.row(SHIPPING)).toMatchObject({ lost: 0, twice: null });
  expect(play.row(CORE)).toMatchObject({ sent: expect.any(Number), handled: null, waiting: null, lost: null });
  expect((await (await new Kvm(connection).open('prices')).get('key-0'))?.json()).toEqual({ simulated: true });
  expect(await (await new Objm(connection).open('images')).getBlob('object-0')).toHaveLength(4_096);
  await play.set('checkout', { isOwnProgram: true });
  await play.until('the publisher is unmeasured', () => play.row(BILLING).sent === null);
  await Promise.all([play.grows(BILLING, 'handled', 1), jetstream(connection).publish('orders.eu.created', '{}')]);
  await messages.close();
  await connection.close();
});

test('the last acks of a stand-in do not count as the work of the program that takes its place', async () => {
  const play = await PlayedLab.start(lab, SHOP.replace('rate: 20,', 'rate: 1500,'));
  for (let round = 0; round < 4; round += 1) {
    await play.grows(SHIPPING, 'handled', 100);
    await play.set('shipping', { isOwnProgram: true });
    await play.set('shipping', { isOwnProgram: false });
  }

  await play.stop();
  expect(play.row(SHIPPING)).toMatchObject({ lost: 0, twice: 0 });
});

test('a plan beyond what can be sent is scaled down, and says so', async () => {
  const play = await PlayedLab.start(lab, SHOP.replace('rate: 30,', 'rate: 3000000,'));
  await play.grows('core stock.level to storefront', 'handled', 500);

  expect(play.status.scaledDown?.text).toMatch(/^The stand-ins send [\d,]+ of the planned 3,000,065 messages a second/);
  expect((await play.stop()).unchecked).toEqual([]);
});

test("a program with Play's address never reaches the user's streams, whatever its login and after a failover", async () => {
  const manager = await jetstreamManager(await lab.connect());
  await manager.streams.add({ name: 'MINE', subjects: ['mine.>'], num_replicas: 3 });
  const play = await PlayedLab.start(lab, SHOP);
  await play.set('checkout', { isOwnProgram: true });
  const own = () => play.status.services.find(({ name }) => name === 'checkout')?.ownProgram;
  const address = own()?.address ?? '';
  const [first = '', second = ''] = address.split(',');
  const plain = await connect({ servers: first, maxReconnectAttempts: -1, reconnectTimeWait: 50 });
  const asLab = await connect({ servers: second, user: 'lab', pass: 'lab' });
  const heard = asLab.subscribe('mine.>');
  // Interest reaches the other node in the order of the subscriptions.
  asLab.subscribe('echo', { callback: (_, message) => void message.respond() });
  await until('the other node knows the subscription', () => plain.request('echo'));

  plain.publish('mine.plain');
  asLab.publish('mine.lab');
  // A script that sends no CONNECT, and then one with the lab's user.
  createConnection(Number(new URL(second).port), '127.0.0.1')
    .resume()
    .end('PUB mine.raw 0\r\n\r\nCONNECT {"user":"lab","pass":"lab"}\r\nPUB mine.raw 0\r\n\r\n');
  await until('all arrive in Play', () => heard.getReceived() === 4);
  await play.until('it is connected', () => own()?.isConnected);
  expect((await jetstream(plain).publish('orders.eu.created', '{}', { msgID: 'own' })).stream).toBe('ORDERS');
  await lab.call('node.kill', { node: 'n1' });
  await until('it has moved', () => !first.endsWith(plain.getServer()) && plain.info?.server_name !== 'n1');
  await until('its new node answers', () => plain.request('echo'));
  plain.publish('mine.moved');
  await until('that arrives in Play', () => heard.getReceived() === 5);

  expect(address).toContain(plain.getServer());
  await Promise.all([plain.close(), asLab.close(), lab.call('node.start', { node: 'n1' })]);
  const mine = await until('MINE answers', async () =>
    (await jetstreamManager(await lab.connect())).streams.info('MINE'),
  );
  expect(mine.state.messages).toBe(0);
  await play.stop();
  await untilClean(lab);
  await expect(connect({ servers: first })).rejects.toBeInstanceOf(Error);
});

test('an edit or a knob that multiplies beyond the limit is refused, and the design plays on', async () => {
  const design = (count: number) => `version: 1
name: fan
services:
  - { name: a, handles: [{ input: x.one, publishes: [{ subject: x.two, count: 100 }] }] }
  - { name: b, handles: [{ input: x.two, publishes: [{ subject: x.three, count: ${count} }] }] }
subjects:
  - { subject: x.one, publishers: [src], subscribers: [a], rate: 0, durability: loss-tolerant }
  - { subject: x.two, publishers: [a], subscribers: [b], durability: loss-tolerant }
  - { subject: x.three, publishers: [b], subscribers: [c], durability: loss-tolerant }
`;
  const played = await PlayedLab.start(lab, design(100));

  await expect(played.set('b', { instances: 16 })).rejects.toThrow('x.one causes 160,100 more');
  await lab.call('play.update', { source: { text: design(10_000) } });

  expect(played.status).toMatchObject({
    state: 'playing',
    refusedEdit: { message: expect.stringContaining('1,000,100') },
  });
  expect(played.status.services.find(({ name }) => name === 'b')?.knobs.instances).toBe(1);
});
