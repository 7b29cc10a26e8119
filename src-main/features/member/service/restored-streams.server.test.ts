import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { membersAfter, onLab, quickLab } from './testing/member-lab.ts';

test('resized streams of two replicas get a new replica when a dead node is replaced', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.change({ kind: 'add' });
  const streams = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I'];
  for (const name of streams) await on.addStream(name, { num_replicas: 2 }, 2);
  expect(await lab.call('lab.resize', { size: 3 })).not.toHaveProperty('unreplicated');
  const node = await on.leaderOf('meta');
  await lab.call('node.kill', { node });

  const { result } = await on.change({ kind: 'replace', node });

  expect(result?.groups).not.toEqual([]);
  for (const { members } of result?.groups ?? []) expect(members.filter((name) => name !== node)).toHaveLength(2);
  for (const name of streams) expect(await on.messagesOf(name)).toBe(2);
});

test('a resize ends only when each follower has the messages', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('LARGE', { num_replicas: 3 }, 100, 500_000);

  await lab.call('lab.resize', { size: 5 });

  const reports = on.snapshot.value.nodes.map(async ({ ports }) => {
    const response = await fetch(`http://127.0.0.1:${ports.monitor}/jsz`);
    return ((await response.json()) as { messages: number }).messages;
  });
  expect((await Promise.all(reports)).filter((messages) => messages > 0)).toEqual([100, 100, 100]);
});

test('streams that a resize or an undo has restored go to one replica and back', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  for (const name of ['FILE', 'UNDONE', 'OWN']) await on.addStream(name, { num_replicas: 3 }, 2);
  await on.addStream('MEMORY', { num_replicas: 3, storage: 'memory' }, 2);
  await lab.call('stream.create', { name: 'COPY', subjects: ['COPY'], sources: [{ name: 'OWN' }], num_replicas: 3 });
  await until('COPY has the messages', async () => (await on.messagesOf('COPY')) === 2);
  {
    await using app = await on.client();
    await app.manager.consumers.update('OWN', 'c', { num_replicas: 3 });
    await (await (await app.js.consumers.get('FILE', 'c')).next())?.ackAck();
  }

  await lab.call('lab.resize', { size: 5 });
  const { snapshot } = await lab.call('stream.remove', { name: 'UNDONE', confirm: 'UNDONE' });
  await lab.call('snapshot.undo', { id: snapshot ?? '', as: null, replace: false });

  await using app = await on.client();
  const { streams, consumers } = app.manager;
  expect((await consumers.info('OWN', 'c')).cluster?.replicas).toHaveLength(2);
  expect(await consumers.info('FILE', 'c')).toMatchObject({
    ack_floor: { stream_seq: 1 },
    cluster: { replicas: [{}, {}] },
  });
  const scale = async (name: string) => {
    expect((await streams.info(name)).cluster?.replicas).toHaveLength(2);
    for (const count of [1, 3]) {
      await streams.update(name, { num_replicas: count });
      await until(`${name} has ${count} replicas`, async () => {
        const { cluster = {} } = await streams.info(name);
        return !('desired' in cluster) && (cluster.replicas?.length ?? 0) === count - 1;
      });
    }
    return (await app.js.publish(name)).seq;
  };
  expect(await Promise.all(['FILE', 'MEMORY', 'UNDONE', 'COPY'].map(scale))).toEqual([3, 3, 3, 3]);
});

test('a stream of one replica that an undo has restored moves with an evacuation', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ONE', { num_replicas: 1 });
  const { snapshot } = await lab.call('stream.remove', { name: 'ONE', confirm: 'ONE' });
  await lab.call('snapshot.undo', { id: snapshot ?? '', as: null, replace: false });
  await using app = await on.client();
  const node = (await app.manager.streams.info('ONE')).cluster?.leader ?? '';

  const done = await on.change({ kind: 'evacuate', node });

  expect(membersAfter(done)['ONE']).toMatch(/^n\d$/);
  expect(membersAfter(done)['ONE']).not.toBe(node);
  expect(await on.messagesOf('ONE')).toBe(20);
});
