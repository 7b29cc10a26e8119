import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';

const core = forAllTests(() => TestCore.ready());
const names = { from: 'orders.>', to: 'shop.order.>' };

const LIVE = `
version: 1
name: live
streams:
  - { name: ORDERS, subjects: [orders.>], storage: file, num_replicas: 3 }
consumers:
  - { stream: ORDERS, durable_name: billing, filter_subject: orders.*.paid, ack_policy: explicit }
`;

test('renames live subjects in four phases, of which each can be taken back', async () => {
  const { host } = core;
  await host.call('design.apply', { design: { text: LIVE } });
  const till = await core.connect(['n2'], { name: 'till' });
  const manager = await jetstreamManager(till);
  const observed: string[] = [];
  const display = await core.connect(['n1'], { name: 'display' });
  display.subscribe('orders.>', { callback: (_, { subject }) => void observed.push(subject) });
  await display.flush();
  const publish = (subject: string) => jetstream(till).publish(subject);
  const apply = async (phase: 'accept' | 'map' | 'move' | 'end', anyway = false) =>
    (await host.call('rename.apply', { ...names, phase, anyway })).steps.map(({ title, state }) => `${state} ${title}`);

  const plan = await host.call('rename.plan', names);
  expect(plan).toMatchObject({ next: 'accept', by: 'mapping', obstacles: [], waits: [] });
  expect(plan.phases.map(({ phase, steps }) => [phase, steps.length])).toEqual([
    ['accept', 2],
    ['map', 3],
    ['move', 1],
    ['end', 2],
  ]);
  await publish('orders.eu.paid');
  await expect(apply('map')).rejects.toMatchObject({ code: 'rename-refused' });

  expect(await apply('accept')).toEqual([
    'done Update ORDERS: subjects',
    'done Update consumer ORDERS/billing: filter_subjects',
  ]);
  expect(await apply('map')).toEqual([
    'done Set the mapping of orders.>',
    'done Update ORDERS: subjects',
    'done Create the relay for subscribers of the old name',
  ]);
  await publish('orders.us.paid');
  await publish('shop.order.us.sent');
  await until('the old subscriber hears all', () => observed.length === 3, { lastSeen: () => observed });
  expect(observed).toEqual(['orders.eu.paid', 'orders.us.paid', 'orders.us.sent']);
  const stored = await manager.streams.info('ORDERS', { subjects_filter: '>' });
  expect(stored.state.subjects).toEqual({ 'orders.eu.paid': 1, 'shop.order.us.paid': 1, 'shop.order.us.sent': 1 });

  // `move` is refused, because the consumer has not yet read the message with the old name.
  await expect(apply('move')).rejects.toMatchObject({ code: 'rename-refused' });
  const consumer = await jetstream(till).consumers.get('ORDERS', 'billing');
  for (const subject of ['orders.eu.paid', 'shop.order.us.paid']) {
    const message = await consumer.next({ expires: 5_000 });
    expect(message?.subject).toBe(subject);
    await message?.ackAck();
  }
  expect(await apply('move')).toEqual(['done Update consumer ORDERS/billing: filter_subjects']);

  const publishing = setInterval(() => till.publish('orders.eu.sent'), 20);
  const users = await host.call('rename.users', names);
  clearInterval(publishing);
  expect(users.users.map(({ client, does, subject }) => [client, does, subject])).toEqual([
    ['till', 'publishes', 'orders.eu.sent'],
    ['display', 'subscribes', 'orders.>'],
  ]);
  await expect(apply('end')).rejects.toMatchObject({
    details: { reasons: ['display still subscribes to orders.>.'] },
  });
  await apply('end', true);
  expect(await host.call('rename.plan', names)).toMatchObject({ next: null });

  // Undo the `end` phase, which restores the mapping. Subscribers of the old name receive the messages published from
  // now on.
  const list = core.topic('applied.list', null);
  const [last] = list.value;
  expect(last?.title).toBe('Rename orders.> to shop.order.>: End the old name');
  observed.length = 0;
  expect(await host.call('applied.takeBack', { id: last?.id ?? '' })).toMatchObject({ outcome: 'applied' });
  await publish('orders.back');
  await until('the old subscriber hears again', () => observed.length > 0);
  expect(observed).toEqual(['orders.back']);
  expect(await host.call('rename.plan', names)).toMatchObject({ next: 'end' });

  // Undo `move` and `map`, back to the phase that accepts both names. The stream stores the old name again, but not the
  // messages that the relay sent.
  for (const phase of ['move', 'map']) {
    const id = list.value.find(({ rename }) => rename?.phase === phase)?.id ?? '';
    expect(await host.call('applied.takeBack', { id })).toMatchObject({ outcome: 'applied' });
  }
  await publish('orders.both');
  await until('the old subscriber hears it directly', () => observed.length > 1);
  expect(observed).toEqual(['orders.back', 'orders.both']);
  const { state } = await manager.streams.info('ORDERS', { subjects_filter: 'orders.>' });
  expect(state.subjects).toEqual({ 'orders.eu.paid': 1, 'orders.both': 1 });
  expect(await host.call('rename.plan', names)).toMatchObject({ next: 'map' });
});

test('a rehearsal under load loses no message', async () => {
  const { host } = core;
  await host.call('rehearsal.start', { from: 'sales.*', to: 'shop.sale.*', messages: 3_000 });
  const rehearsal = core.topic('rehearsal.value', null);

  const ended = await until('the end', () => (rehearsal.value.at === 'ended' ? rehearsal.value : null), {
    withinMs: 60_000,
    lastSeen: () => rehearsal.value,
  });

  expect(ended).toMatchObject({ error: null, lost: 0, failed: 0 });
  expect(ended.acked).toBeGreaterThanOrEqual(3_000);
  expect(ended.phases.map(({ phase }) => phase)).toEqual(['accept', 'map', 'move', 'end']);
  expect(ended.receivers.map(({ missed }) => missed)).toEqual([0, 0, 0]);
  const [consumer, ...subscribers] = ended.receivers.map(({ twice }) => twice);
  expect(consumer).toBe(0);
  for (const twice of subscribers) expect(twice).toBeLessThanOrEqual(ended.repeated);
  const streams = await jetstreamManager(await core.connect());
  expect((await streams.streams.names().next()).filter((name) => name.startsWith('JETLAB_'))).not.toContain(
    'JETLAB_REHEARSAL_1',
  );
});
