import { expect, test } from 'vitest';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newKvDraft } from '../model/kv-config.ts';

const lab = forAllTests(() => TestCore.ready());

const any = { at: 'any' } as const;
const b64 = (text: string) => Buffer.from(text).toString('base64');

function leaderOf(bucket: string): NodeName | null {
  const buckets = lab.topic('kv.buckets', null).value;
  return buckets.find(({ config }) => config.bucket === bucket)?.leader ?? null;
}

const ready = () => lab.waitForLab('all nodes are ready', ({ phase }) => phase === 'ready');

test('stores an edit once although the leader was killed and the edit was sent again', async () => {
  await ready();
  await lab.call('kv.createBucket', newKvDraft({ bucket: 'edit', history: 5 }));
  const { revision } = await lab.call('kv.put', { bucket: 'edit', key: 'k', value: b64('base'), expect: any });
  const leader = await until('the leader is known', () => leaderOf('edit'));
  await lab.call('node.kill', { node: leader });
  const write = {
    bucket: 'edit',
    key: 'k',
    value: b64('mine'),
    expect: { at: 'revision', revision },
    writeId: 'edit-during-kill',
  } as const;

  const first = await lab.call('kv.put', write).then(
    (stored) => ({ stored }),
    (error: { code: string }) => ({ code: error.code }),
  );

  // The write may succeed under the new leader. If it fails, the error must say that a server or the leader is
  // unreachable.
  if ('code' in first)
    expect(['server-timeout', 'no-leader', 'server-disconnected', 'no-server']).toContain(first.code);
  const again = await until('the write is acked', () => lab.call('kv.put', write).catch(() => null), { everyMs: 200 });
  const fate = await lab.call('kv.fate', { bucket: 'edit', key: 'k', writeId: 'edit-during-kill' });
  expect(fate).toEqual({ stored: true, revision: again.revision });
  const { revisions } = await lab.call('kv.history', { bucket: 'edit', key: 'k', from: 'leader' });
  expect(revisions).toHaveLength(2);
  await lab.call('node.start', { node: leader });
});

test('reads keys from the last replica without quorum, and explains why it cannot write', async () => {
  await ready();
  await lab.call('kv.createBucket', newKvDraft({ bucket: 'minority' }));
  for (const key of ['a.one', 'a.two', 'b.three'])
    await lab.call('kv.put', { bucket: 'minority', key, value: b64(key), expect: any });
  const nodes = ['n1', 'n2', 'n3'] as const;
  const stays = await until('the leader is known', () => leaderOf('minority'));
  const killed = nodes.filter((node) => node !== stays);
  await Promise.all(killed.map((node) => lab.call('node.kill', { node })));

  await until('the leader is gone', () => leaderOf('minority') === null);
  const { entry, source } = await lab.call('kv.get', { bucket: 'minority', key: 'a.two' });
  expect(Buffer.from(entry?.value ?? '', 'base64').toString()).toBe('a.two');
  expect(source).toMatchObject({ via: 'direct', node: stays, leader: null });
  const feed = lab.feed('kv.keys', { bucket: 'minority' });
  await until('the keys are read from the replica', () => feed.items.some((item) => item.kind === 'listed'), {
    lastSeen: () => feed.items,
  });
  const begin = feed.items.find((item) => item.kind === 'begin');
  expect(begin).toMatchObject({ via: 'scan', node: stays });
  expect(feed.items.flatMap((item) => (item.kind === 'rows' ? item.keys : [])).toSorted()).toEqual([
    'a.one',
    'a.two',
    'b.three',
  ]);
  const write = lab.call('kv.put', { bucket: 'minority', key: 'a.one', value: b64('x'), expect: any });
  await expect(write).rejects.toMatchObject({
    code: expect.stringMatching(/^(no-leader|server-timeout|jetstream-unavailable)$/),
  });

  await Promise.all(killed.map((node) => lab.call('node.start', { node })));
  await ready();
  await until('the list goes on from the leader', () =>
    feed.items.some((item) => item.kind === 'begin' && item.via === 'consumer'),
  );
  // Retry the write, because after a split the servers need a moment to tell each other about subscriptions.
  const written = { bucket: 'minority', key: 'c.new', value: b64('x'), expect: any, writeId: 'after-the-quorum' };
  await until('the bucket takes writes again', () => lab.call('kv.put', written).catch(() => null));
  await until('changes are reported again', () =>
    feed.items.some((item) => item.kind === 'rows' && item.keys.includes('c.new')),
  );
});
