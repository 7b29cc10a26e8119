import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { NAMED_SHAPES } from '#broker/cluster/lab/model/lab-shape.ts';
import { until } from '#broker/testing/index.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';

test('a stream goes on in the other region when its own is cut off, and comes back whole', async () => {
  await using lab = await shapedLab(NAMED_SHAPES.regions);
  const { host } = lab;
  const copies = lab.topic('recovery.copies', null);
  const [east, west] = await Promise.all([lab.connect(['n1']), lab.connect(['n4'])]);
  const manager = await jetstreamManager(east);
  const placement = { cluster: 'east', tags: [] };
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, placement });
  await manager.streams.add({ name: 'BILLS', subjects: ['bills'], num_replicas: 1, placement });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await manager.consumers.add('ORDERS', { durable_name: 'idle', ack_policy: 'explicit' });
  const publish = async (via: typeof east, ids: readonly string[]) => {
    for (const id of ids) await jetstream(via).publish('orders.new', id, { msgID: id });
  };
  const stateOf = (copy: string) => copies.value.find((item) => item.copy === copy);
  await publish(east, ['1', '2', '3']);
  for (const name of ['billing', 'idle']) {
    const message = await (await jetstream(east).consumers.get('ORDERS', name)).next();
    await message?.ackAck();
  }

  expect(await host.call('recovery.protect', { stream: 'ORDERS', region: 'west' })).toEqual({ copy: 'ORDERS_WEST' });
  await host.call('recovery.protect', { stream: 'BILLS', region: 'west' });
  const isWhole = () => ['ORDERS_WEST', 'BILLS_WEST'].every((copy) => stateOf(copy)?.missing === 0);
  await until('the copies are complete', isWhole, { withinMs: 60_000 });
  const cut = await host.call('fault.inject', {
    recipe: { kind: 'link.cut', link: { site: 'west' } },
    boundMs: 300_000,
  });
  await publish(east, ['4', '5']);

  await expect(host.call('recovery.takeOver', { copy: 'ORDERS_WEST', rescue: false })).rejects.toMatchObject({
    code: 'region-without-majority',
  });
  const done = await host.call('recovery.takeOver', { copy: 'ORDERS_WEST', rescue: true });
  expect(done).toMatchObject({ upTo: 3, isRescued: true, consumers: 2 });
  const second = await host.call('recovery.takeOver', { copy: 'BILLS_WEST', rescue: true });
  expect(second, 'a region needs one rescue for all its copies').toMatchObject({ isRescued: true });
  // Publish message 5 a second time, as a client does that got no ack for it.
  await publish(west, ['5', '6']);
  const next = await (await jetstream(west).consumers.get('ORDERS_WEST', 'billing')).next();
  expect(next?.string()).toBe('2');

  await host.call('fault.clear', { id: cut.id });
  await lab.waitForLab('the regions are joined', ({ joins }) => joins?.[0]?.route === 'connected');
  const groups = lab.topic('raft.groups', null);
  const majority = () => groups.value.find(({ id }) => id === 'meta')?.quorum;
  await until('all six decide together again', () => majority()?.needed === 4 && majority()?.held === true, {
    withinMs: 90_000,
  });
  await until('2 messages are missing', () => stateOf('ORDERS_WEST')?.missing === 2, { withinMs: 60_000 });
  expect(await host.call('recovery.bringOver', { copy: 'ORDERS_WEST' })).toEqual({ brought: 1, twice: 1 });
  await until('nothing is missing', () => stateOf('ORDERS_WEST')?.missing === 0, { withinMs: 60_000 });

  await host.call('recovery.prepareReturn', { copy: 'ORDERS_WEST', confirm: 'ORDERS' });
  await until('the new copy is complete', () => stateOf('ORDERS')?.missing === 0, { withinMs: 60_000 });
  const back = await host.call('recovery.takeOver', { copy: 'ORDERS', rescue: false });
  expect(back).toMatchObject({ upTo: 6, isRescued: false });
  await publish(east, ['7']);
  const { state, config } = await manager.streams.info('ORDERS');
  expect([state.messages, config.subjects]).toEqual([7, ['orders.>']]);
  // The consumer `idle` read nothing in the west, and must keep its position although the west's servers have
  // restarted.
  const idle = await (await jetstream(east).consumers.get('ORDERS', 'idle')).next();
  expect(idle?.string()).toBe('2');
});
