import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { textQuery } from '../../model/text-query.ts';

const BULK = 12_000;
const on = (node: string) => ({ cluster: '', tags: [`node:${node}`] });

const lab = forAllTests(async () => {
  const core = await TestCore.ready({ elections: 'quick' });
  const client = await core.connect(['n1']);
  const manager = await jetstreamManager(client, { timeout: 60_000 });
  const js = jetstream(client, { timeout: 60_000 });
  const add = (name: string, config = {}) =>
    manager.streams.add({ name, subjects: [`${name}.>`], placement: on('n1'), ...config });
  await add('BULK');
  await add('JOBS', { retention: 'workqueue' });
  await add('EMPTY');
  await add('AWAY', { placement: on('n3'), allow_direct: true });
  for (let n = 1; n <= BULK; n += 1) client.publish('BULK.a', n % 4_000 === 0 ? 'order A-4711' : 'order B-1');
  await until('all are stored', async () => (await manager.streams.info('BULK')).state.messages === BULK);
  const own = headers();
  own.set('Order', 'a-4711');
  await js.publish('JOBS.mail', '', { headers: own });
  await js.publish('AWAY.A-4711.paid', '');
  await (await new Kvm(js).create('carts', { placement: on('n1') })).put('cart.A-4711', '{}');
  const invoices = await new Objm(js).create('invoices', { placement: on('n1') });
  await invoices.putBlob({ name: 'A-4711.pdf' }, Buffer.from('A-4711'));
  return core;
});

const start = () => lab.call('message.startSearch', { stream: null, query: textQuery('A-4711') });

async function ended(id: string, ends = ['done', 'failed']) {
  const state = lab.topic('message.search', { id });
  const result = await until('the search has ended', () => ends.includes(state.value?.at ?? '') && state.value);
  return { ...result, hits: result.rows.map(({ stream, seq }) => `${stream} ${seq}`) };
}

const IN_BULK = ['BULK 4000', 'BULK 8000', 'BULK 12000'];
const ALL = ['AWAY 1', 'JOBS 1', 'KV_carts 1', 'OBJ_invoices 2', ...IN_BULK];

test('finds an id in payloads, headers, subjects, keys and the names of objects, in the large stream last', async () => {
  const { hits, ...state } = await ended((await start()).id);

  expect(state).toMatchObject({ at: 'done', skipped: [], scanned: BULK + 4, found: ALL.length });
  expect(state.remarks).toEqual(['The contents of objects were not searched, only their names and descriptions.']);
  expect(hits.toSorted()).toEqual(ALL.toSorted());
  expect(hits.slice(-3)).toEqual(IN_BULK);
});

test('a search that is stopped and continued checks each message once', async () => {
  const { id } = await start();
  await lab.call('message.stopSearch', { id });
  await ended(id, ['stopped', 'done', 'failed']);
  await lab.call('message.resumeSearch', { id });

  const { hits, ...state } = await ended(id);

  expect(state).toMatchObject({ at: 'done', skipped: [], scanned: BULK + 4 });
  expect(hits.toSorted()).toEqual(ALL.toSorted());
});

test('names a stream whose node is down, and searches the others', async () => {
  await lab.call('node.kill', { node: 'n3' });

  const { hits, skipped } = await ended((await until('the cluster lists its streams', start)).id);

  expect(skipped).toEqual([expect.stringMatching(/^AWAY: /)]);
  expect(hits.toSorted()).toEqual(ALL.slice(1).toSorted());
});
