import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';

const core = forAllTests(() => TestCore.ready());

const PLAN = `
version: 1
name: plan
subjects:
  - subject: orders.{id}.created
    publishers: [shop]
  - subject: orders.{id}.cancelled
`;

test('watches who uses which subjects with which payloads, and compares them with a plan', async () => {
  const { host } = core;
  const till = await core.connect(['n2'], { name: 'till' });
  const billing = await core.connect(['n3'], { name: 'billing' });
  billing.subscribe('orders.*.created', { queue: 'bills' });
  await billing.flush();
  let id = 0;
  const publishing = setInterval(() => {
    till.publish(`orders.${(id += 1)}.created`, JSON.stringify({ id, customer: { name: 'secret' } }));
    if (id % 5 === 0) till.publish('stock.level', 'low');
  }, 5);

  await host.call('traffic.start', { seconds: 600 });
  await expect(host.call('traffic.start', { seconds: 5 })).rejects.toMatchObject({ code: 'not-allowed' });
  const watch = core.topic('traffic.watch', null);
  await until('some messages', () => watch.value.at === 'running' && watch.value.messages > 100);
  await host.call('traffic.stop', null);
  clearInterval(publishing);

  expect(watch.value).toMatchObject({ at: 'ended', error: null });
  const report = await host.call('traffic.report', { plan: { text: PLAN }, name: 'mine' });
  expect(report.rows).toMatchObject([
    {
      subject: 'orders.{orderId}.created',
      form: 'JSON',
      publishers: ['till'],
      subscribers: ['billing'],
      isPlanned: true,
      news: ['till publishes it.'],
    },
    { subject: 'stock.level', form: 'text', publishers: ['till'], subscribers: [], isPlanned: false },
  ]);
  expect(report.silent).toEqual(['orders.{id}.cancelled']);
  expect(report.text).not.toContain('secret');
  expect(parseDesign(report.text)).toMatchObject({ problems: [], design: { name: 'mine' } });
});

test('a message counts once, though a consumer gets it too', async () => {
  const { host } = core;
  const app = await core.connect(['n1']);
  const manager = await jetstreamManager(app);
  await manager.streams.add({ name: 'JOBS', subjects: ['jobs.>'] });
  await manager.consumers.add('JOBS', { durable_name: 'c', ack_policy: 'explicit' });
  await host.call('traffic.start', { seconds: 600 });
  const watch = core.topic('traffic.watch', null);
  const observed = () => (watch.value.at === 'running' ? watch.value.messages : 0);
  // Publish until a message is observed, because the subscription needs a moment to reach the other servers.
  const isHeard = () => {
    if (observed() === 0) app.publish('first');
    return observed() > 0;
  };
  await until('a message is heard', isHeard, { everyMs: 1_000 });
  const before = observed();

  for (let i = 0; i < 10; i += 1) await jetstream(app).publish('jobs.a', '');
  const consumer = await jetstream(app).consumers.get('JOBS', 'c');
  for await (const message of await consumer.fetch({ max_messages: 10 })) await message.ackAck();
  app.publish('jobs.last', '');
  await until('all', () => observed() >= before + 11, { lastSeen: () => watch.value });
  await host.call('traffic.stop', null);

  expect(watch.value).toMatchObject({ messages: before + 11 });
});

test('a busy cluster is heard for a part of the time', async () => {
  const { host } = core;
  const sensor = await core.connect(['n1'], { name: 'sensor' });
  await host.call('traffic.start', { seconds: 600, subject: 'sensors.>' });
  const flood = setInterval(() => {
    for (let i = 0; i < 200; i += 1) sensor.publish('sensors.a', 'x');
  }, 10);

  const watch = core.topic('traffic.watch', null);
  const running = await until(
    'a pause',
    () => (watch.value.at === 'running' && watch.value.share < 0.9 ? watch.value : null),
    { lastSeen: () => watch.value },
  );
  clearInterval(flood);
  await host.call('traffic.stop', null);

  // The server sends at most 5,000 messages per interval, so this bound allows for two intervals.
  expect(running.messages).toBeLessThanOrEqual(10_000);
});
