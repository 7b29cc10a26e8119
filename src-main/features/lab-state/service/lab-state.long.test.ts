import { readdirSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { NAMED_SHAPES } from '#broker/cluster/lab/model/lab-shape.ts';
import { until } from '#broker/testing/index.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { makeStream, publish, textsOf } from './testing/lab-content.ts';

test('restores the state that was kept before a restore, and deletes a removed state', async () => {
  await using lab = await TestCore.ready();
  const { host } = lab;
  await makeStream(host, 'ORDERS');
  await publish(host, 'orders', 'one');
  const { state } = await host.call('labState.save', { name: 'One', note: '' });
  await publish(host, 'orders', 'two');
  const { kept } = await host.call('labState.restore', { id: state.id, keepsBefore: true, confirm: '' });
  const [before] = kept;

  const back = { id: before!.id, keepsBefore: false, confirm: before!.name };
  expect(await host.call('labState.restore', back)).toMatchObject({ kept: [] });

  expect(await textsOf(host, 'ORDERS')).toEqual(['one', 'two']);
  await host.call('labState.remove', { id: state.id, confirm: 'One' });
  expect(readdirSync(join(lab.workspace, 'lab-states'))).toEqual([before!.id]);
}, 120_000);

test('returns to the former streams if the servers cannot use the stores of a restored state', async () => {
  await using lab = await TestCore.ready();
  const { host } = lab;
  await makeStream(host, 'ORDERS');
  await publish(host, 'orders', 'one');
  const { state } = await host.call('labState.save', { name: 'Broken', note: '' });
  for (const node of ['n1', 'n2', 'n3']) {
    const store = join(lab.workspace, 'lab-states', state.id, node, 'jetstream');
    await rm(store, { recursive: true });
    await writeFile(store, 'a file where the server wants a folder');
  }

  const restoring = host.call('labState.restore', { id: state.id, keepsBefore: true, confirm: '' });

  await expect(restoring).rejects.toMatchObject({ code: 'lab-state-not-restored' });
  await lab.waitForLab('ready', (snapshot) => snapshot.phase === 'ready');
  await until('the stream answers', () =>
    textsOf(host, 'ORDERS').then(
      (texts) => texts.join() === 'one',
      () => false,
    ),
  );
  expect(lab.topic('labState.list', null).value.states.map(({ name }) => name)).toEqual(['Broken']);
}, 180_000);

test('an ephemeral lab is saved and restored too, and the persistent store is left alone', async () => {
  await using lab = await TestCore.ready();
  const { host } = lab;
  await makeStream(host, 'KEPT');
  await host.call('lab.setPersistence', { persistence: 'ephemeral' });
  await makeStream(host, 'PASSING');
  await publish(host, 'passing', 'one');

  const { state } = await host.call('labState.save', { name: 'Passing', note: '' });
  expect(await textsOf(host, 'PASSING')).toEqual(['one']);
  await publish(host, 'passing', 'two');
  await host.call('labState.restore', { id: state.id, keepsBefore: false, confirm: 'Passing' });

  expect(await textsOf(host, 'PASSING')).toEqual(['one']);
  await host.call('lab.setPersistence', { persistence: 'persistent' });
  const streams = lab.topic('stream.list', null);
  const names = () => streams.value.map(({ name }) => name).join();
  await until('the persistent store', () => names() === 'KEPT', { lastSeen: names });
}, 180_000);

test('keeps both stores if a persistent state replaces an ephemeral lab', async () => {
  await using lab = await TestCore.ready();
  const { host } = lab;
  await makeStream(host, 'FIRST');
  const { state } = await host.call('labState.save', { name: 'First', note: '' });
  await makeStream(host, 'SECOND');
  await host.call('lab.setPersistence', { persistence: 'ephemeral' });
  await makeStream(host, 'PASSING');

  const { kept } = await host.call('labState.restore', { id: state.id, keepsBefore: true, confirm: '' });

  expect(kept.map(({ persistence }) => persistence).toSorted()).toEqual(['ephemeral', 'persistent']);
  const streams = lab.topic('stream.list', null);
  const names = () => streams.value.map(({ name }) => name).join();
  await until('the state that was restored', () => names() === 'FIRST', { lastSeen: names });
}, 180_000);

test('every ready-made state is made on an emptied lab', async () => {
  await using lab = await TestCore.ready();
  const { host } = lab;
  const list = lab.topic('labState.list', null);
  const messages = async (name: string) => (await host.call('stream.get', { name })).state.messages;
  const make = (id: string) => {
    const title = list.value.readyMade.find((item) => item.id === id)?.title ?? '';
    return host.call('labState.make', { id, keepsBefore: false, confirm: title });
  };

  await host.call('labState.make', { id: 'three-streams', keepsBefore: true, confirm: '' });
  expect(await Promise.all(['ONE', 'TWO', 'THREE'].map(messages))).toEqual([200, 200, 200]);
  expect(list.value.current).toMatchObject({ kind: 'ready-made', id: 'three-streams' });

  await make('orders-dead-letters');
  expect(await messages('ORDERS')).toBe(500);
  await until('three advisories are kept', async () => (await messages('DEAD-LETTERS')) === 3);

  await make('kv-history');
  const { revisions } = await host.call('kv.history', { bucket: 'fleet', key: 'limits.speed', from: 'leader' });
  expect(revisions).toHaveLength(4);
}, 180_000);

test('streams move between a lab with an edge and one with two regions; those of the edge stay in the saved lab', async () => {
  await using lab = await shapedLab(NAMED_SHAPES.edge);
  const { host } = lab;
  await makeStream(host, 'ORDERS');
  await publish(host, 'orders', 'one', 'two');
  const edge = await jetstreamManager(await lab.connect(['n4']));
  await edge.streams.add({ name: 'SALES', subjects: ['sales'] });
  await edge.streams.add({ name: 'TILL', subjects: ['till'], storage: 'memory' });

  const done = await host.call('lab.resize', { size: NAMED_SHAPES.regions });

  expect(done).toMatchObject({ kept: [{ size: NAMED_SHAPES.edge }], left: ['SALES', 'TILL'], lost: [] });
  expect(await textsOf(host, 'ORDERS')).toEqual(['one', 'two']);
  const [before] = done.kept;
  await host.call('labState.restore', { id: before?.id ?? '', keepsBefore: false, confirm: before?.name ?? '' });
  const back = await lab.waitForLab('the edge is back', ({ joins }) => joins?.[0]?.route === 'connected');
  expect(back.sites?.map(({ name }) => name)).toEqual(['centre', 'shop']);
  const again = await jetstreamManager(await lab.connect(['n4']));
  expect((await again.streams.info('SALES')).config.name).toBe('SALES');
}, 300_000);
