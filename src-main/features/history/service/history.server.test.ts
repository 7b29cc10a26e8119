import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';

test('says what changed: a configuration, a consumer that came and went, a killed node and its leaders', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const config = { ...newStreamConfig('event-log'), name: 'ORDERS', subjects: ['orders.>'] };
  await lab.call('stream.create', config);
  await until('the stream has a history', async () =>
    (await lab.call('history.things', null)).some(({ thing }) => thing === 'stream/ORDERS'),
  );
  const from = Date.now();
  const changes = async () => (await lab.call('history.changes', { from, to: Date.now() })).changes;
  const has = async (what: string, thing: string) =>
    (await changes()).some((change) => change.what === what && change.thing === thing);

  const billing = { stream: 'ORDERS', name: 'billing' };
  await lab.call('consumer.create', {
    stream: 'ORDERS',
    config: { durable_name: 'billing', ack_policy: 'explicit', max_ack_pending: 10 },
  });
  await lab.call('stream.update', { config: { ...config, max_msgs: 500 }, revision: null });
  await until('the new consumer was seen', () => has('created', 'consumer/ORDERS/billing'), { withinMs: 20_000 });
  await until('the changed field was seen', () => has('config', 'stream/ORDERS'), { withinMs: 20_000 });
  await lab.call('consumer.remove', { ...billing, confirm: 'billing' });
  await until('the end of the consumer was seen', () => has('deleted', 'consumer/ORDERS/billing'), {
    withinMs: 20_000,
  });
  const groups = lab.topic('raft.groups', null);
  const leaderOf = (id: string) => groups.value.find((group) => group.id === id)?.leader ?? null;
  const killed = await until('ORDERS has a leader', () => leaderOf('stream/ORDERS'));
  const ledMeta = leaderOf('meta') === killed;
  await lab.call('node.kill', { node: killed });
  await until('ORDERS has moved', () => has('leader', 'stream/ORDERS'), { withinMs: 20_000 });
  if (ledMeta) await until('the meta leader has moved', () => has('leader', 'meta'), { withinMs: 20_000 });

  const reported = await changes();

  expect(reported.map(({ what, thing, by }) => `${what} ${thing} ${by}`).toSorted()).toEqual(
    [
      'config stream/ORDERS app',
      'created consumer/ORDERS/billing app',
      'deleted consumer/ORDERS/billing app',
      'leader stream/ORDERS null',
      ...(ledMeta ? ['leader meta null'] : []),
      `node node/${killed} app`,
    ].toSorted(),
  );
  expect(reported.find((item) => item.what === 'config')).toMatchObject({ field: 'max_msgs', from: '-1', to: '500' });
  await expect(
    lab.call('history.series', { thing: 'stream/NONE', from, to: Date.now(), steps: 9 }),
  ).rejects.toMatchObject({ code: 'history-unknown' });
  const cpuOf = async (node: string) =>
    (await lab.call('history.series', { thing: `node/${node}`, from, to: Date.now(), steps: 1_000 })).figures[0] ?? [];
  await until(
    'the killed node has a gap where the others have figures',
    async () => {
      const [dead = [], alive = []] = await Promise.all([killed, killed === 'n1' ? 'n2' : 'n1'].map(cpuOf));
      return dead.some((cpu) => cpu !== null) && dead.at(-2) === null && alive.at(-2) !== null;
    },
    { withinMs: 20_000 },
  );
});
