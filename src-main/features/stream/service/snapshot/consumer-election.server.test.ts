import { expect, test } from 'vitest';
import { consumerGroupId, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';

test('a backup waits for a consumer that has no leader', async () => {
  await using lab = await TestCore.ready();
  const [groups, transfers] = [lab.topic('raft.groups', null), lab.topic('stream.transfers', null)];
  const leaderOf = (id: string) => until(id, () => groups.value.find((group) => group.id === id)?.leader);
  await lab.call('stream.create', { name: 'A', subjects: ['a'], num_replicas: 3 });
  const streamLeader = await leaderOf(streamGroupId('A'));
  let node = streamLeader;
  for (let i = 0; node === streamLeader; i++) {
    await lab.call('consumer.create', { stream: 'A', config: { durable_name: `c${i}`, ack_policy: 'explicit' } });
    node = await leaderOf(consumerGroupId('A', `c${i}`));
  }
  await lab.call('node.kill', { node });

  const { id } = await lab.call('stream.backup', { name: 'A', folder: null, consumers: true });

  const ended = await until(
    'the end',
    () => transfers.value.find((transfer) => transfer.id === id && transfer.state.at !== 'running'),
    { withinMs: 40_000 },
  );
  expect(ended.state).toMatchObject({ at: 'done' });
});
