import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { ruledOut } from '../testing/ruled-out.ts';

test('a memory stream that a restart has emptied says so, also after new messages', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const connection = await lab.connect(['n1']);
  const [manager, js] = [await jetstreamManager(connection), jetstream(connection, { timeout: 1_000 })];
  const streams = { ONLY: 'n3', ELSEWHERE: 'n1' };
  for (const [name, node] of Object.entries(streams)) {
    const placement = { cluster: '', tags: [`node:${node}`] };
    await lab.call('stream.create', { name, subjects: [name], storage: 'memory', placement });
    await manager.consumers.add(name, { durable_name: 'w', ack_policy: 'explicit' });
    await until(`${name} stores`, () => js.publish(name, 'old'));
  }
  await lab.call('node.kill', { node: 'n3' });
  await lab.call('node.start', { node: 'n3' });
  await until('ONLY stores again', () => js.publish('ONLY', 'new'));
  await lab.waitForLab('the lab is ready', ({ phase }) => phase === 'ready');
  const answersOn = async (stream: string) => {
    const verdicts = await Promise.all([
      lab.call('diagnosis.asset', { kind: 'stream', stream, watchMs: 300 }),
      lab.call('diagnosis.consumer', { stream, consumer: 'w', watchMs: 300 }),
    ]);
    return verdicts.map(({ findings, checks }) => ({
      isLost: findings.some(({ code }) => code === 'stream.memory-lost'),
      reassures: ruledOut({ checks }).join().includes('a message for each of its sequences'),
    }));
  };

  await until('both answers name the loss', async () => (await answersOn('ONLY')).every(({ isLost }) => isLost));

  expect(await answersOn('ONLY')).not.toContainEqual(expect.objectContaining({ reassures: true }));
  expect(await answersOn('ELSEWHERE')).toEqual([0, 1].map(() => ({ isLost: false, reassures: true })));
});

test.each(['kills', 'a fault'])('a replicated memory stream is lost only if %s had all its nodes down', async (how) => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const js = jetstream(await lab.connect(['n1', 'n2', 'n3']), { timeout: 1_000 });
  const nodes = ['n1', 'n2', 'n3'];
  // With `max_msgs: 1` the stream keeps no message from before the restarts, so its contents cannot show whether it was
  // emptied.
  await lab.call('stream.create', { name: 'MEM', subjects: ['MEM'], storage: 'memory', num_replicas: 3, max_msgs: 1 });
  const isLost = async () => {
    await lab.waitForLab('all nodes are ready', (now) => now.nodes.every(({ state }) => state.at === 'ready'));
    await until('MEM stores', () => js.publish('MEM', 'new'), { withinMs: 40_000 });
    const { findings } = await lab.call('diagnosis.asset', { kind: 'stream', stream: 'MEM', watchMs: 300 });
    return findings.some(({ code }) => code === 'stream.memory-lost');
  };

  for (const node of nodes) {
    await lab.call('node.restart', { node });
    expect(await isLost()).toBe(false);
  }
  if (how === 'kills') for (const node of nodes) await lab.call('node.kill', { node });
  else await lab.call('fault.inject', { recipe: { kind: 'cluster.kill-all' } });
  await Promise.all(nodes.map((node) => lab.call('node.start', { node })));

  await until('the answer names the loss', isLost, { withinMs: 60_000 });
});

test('a replicated consumer in memory is said to begin again after a restart of all its nodes', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const nodes = ['n1', 'n2', 'n3'];
  const connection = await lab.connect(nodes);
  const [manager, js] = [await jetstreamManager(connection), jetstream(connection, { timeout: 1_000 })];
  await lab.call('stream.create', { name: 'FILE', subjects: ['FILE'], num_replicas: 3 });
  await manager.consumers.add('FILE', { durable_name: 'w', ack_policy: 'explicit', mem_storage: true });
  await until('FILE stores', () => js.publish('FILE'));
  await (await (await js.consumers.get('FILE', 'w')).next())?.ackAck();

  for (const node of nodes) await lab.call('node.kill', { node });
  await Promise.all(nodes.map((node) => lab.call('node.start', { node })));
  await lab.waitForLab('all nodes are ready', ({ phase }) => phase === 'ready');

  const info = await until('it answers', () => manager.consumers.info('FILE', 'w'), { withinMs: 60_000 });
  expect(info.ack_floor.stream_seq).toBe(0);
  await until('the answer names the restart', async () => {
    const { findings } = await lab.call('diagnosis.consumer', { stream: 'FILE', consumer: 'w', watchMs: 300 });
    return findings.some(({ code }) => code === 'consumer.started-over');
  });
});
