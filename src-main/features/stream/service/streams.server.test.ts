import { jetstream } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { sampleGroup } from '#broker/cluster/lab/model/testing/samples.ts';
import { deriveRaftGroups } from '#broker/cluster/raft/model/raft-groups.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { openAccount } from '#core/testing/open-account.ts';
import { newStreamConfig, type StreamConfig } from '#features/config/model/stream/index.ts';
import { createStream } from './create-stream.ts';
import { removeStream } from './remove-stream.ts';
import { streamNames } from './stream-names.ts';

const lab = forAllTests(() => startTestCluster({ elections: 'quick' }));
const account = openAccount(lab);

test('a stream is created as drafted, and has a leader', async () => {
  const created = await createStream(account, draft('ORDERS', ['orders.>'], { max_bytes: 1_000_000 }), null);

  expect(created.name).toBe('ORDERS');
  expect(lab.nodes).toContain(created.leader);
  const { config } = await (await account.manager('info')).streams.info('ORDERS');
  expect(config).toMatchObject({ subjects: ['orders.>'], num_replicas: 3, max_bytes: 1_000_000, storage: 'file' });
});

test('a second stream of the same name is refused, with the same configuration too', async () => {
  await createStream(account, draft('TWICE', ['twice']), null);

  for (const change of [{}, { max_age: 1e9 }]) {
    const second = createStream(account, draft('TWICE', ['twice'], change), null);

    await expect(second).rejects.toMatchObject({ code: 'stream-exists', details: { serverCode: 10058 } });
  }
});

test('an overlap names the stream that has the subject', async () => {
  await createStream(account, draft('PAID', ['bills.*.paid']), null);

  const second = createStream(account, draft('EU', ['free', 'bills.eu.>']), null);

  await expect(second).rejects.toMatchObject({
    code: 'subject-overlap',
    details: { other: 'PAID', serverCode: 10065 },
  });
});

test.each<[string, Partial<StreamConfig>, object]>([
  ['more replicas than servers', { num_replicas: 5 }, { code: 'no-suitable-peers', details: { serverCode: 10005 } }],
  ['an age of 1 ms', { max_age: 1e6 }, { code: 'invalid-config', details: { field: 'max_age', serverCode: 10052 } }],
  [
    'an empty token',
    { subjects: ['fine', 'a..b'] },
    { code: 'invalid-config', details: { field: 'subjects', reason: expect.stringContaining('a..b') as string } },
  ],
  ['every subject', { subjects: ['>'] }, { code: 'invalid-config', details: { field: 'subjects' } }],
  ['a name with a dot', { name: 'A.B' }, { code: 'invalid-config', details: { field: 'name' } }],
])('refuses %s with the reason', async (_, change, refusal) => {
  await expect(createStream(account, draft('BAD', ['bad'], change), null)).rejects.toMatchObject(refusal);
});

test('refuses an unknown field and names it', async () => {
  const odd = { ...draft('ODD', ['odd']), isOpen: true };

  await expect(createStream(account, odd, null)).rejects.toMatchObject({
    code: 'invalid-config',
    details: { field: 'isOpen', serverCode: 10025 },
  });
});

test('returns the number of messages that were lost with a deleted stream', async () => {
  await createStream(account, draft('GONE', ['gone']), null);
  const connection = await lab.connect();
  for (let i = 0; i < 3; i += 1) await jetstream(connection).publish('gone', 'four', { timeout: 20_000, retries: 5 });

  const lost = await removeStream(account, 'GONE', null);

  expect(lost.messages).toBe(3);
  expect(lost.bytes).toBeGreaterThan(12);
  expect(await streamNames(account)).not.toContain('GONE');
  await expect(removeStream(account, 'GONE', null)).rejects.toMatchObject({ code: 'stream-not-found' });
});

test('deletes a stream whose only node is down, although no server confirms it', async () => {
  const { leader } = await createStream(account, draft('SOLO', ['solo'], { num_replicas: 1 }), null);
  await lab.kill(leader ?? '');
  account.prefer(lab.nodes.filter((node) => node !== leader));
  await until('a meta leader answers', () => streamNames(account));

  const lost = await removeStream(account, 'SOLO', null);

  expect(lost).toEqual({ messages: null, bytes: null });
  expect(await streamNames(account)).not.toContain('SOLO');
  await lab.cluster.startNode(leader ?? '', null);
  await lab.waitForState(leader ?? '', 'ready');
  expect(await streamNames(account)).not.toContain('SOLO');
});

test('refuses to create a stream with two of three nodes killed, within 15 seconds', async () => {
  await lab.kill('n2');
  await lab.kill('n3');
  account.prefer(['n1']);
  const startedAt = performance.now();

  const error: unknown = await createStream(account, draft('LATE', ['late']), null).catch((thrown: unknown) => thrown);

  expect(['jetstream-unavailable', 'server-timeout', 'no-leader']).toContain((error as { code?: string }).code);
  expect(performance.now() - startedAt).toBeLessThan(15_000);
});

test('with the loss of quorum known, creation and removal are refused at once', async () => {
  const meta =
    deriveRaftGroups(
      lab.nodes.map((node) => ({ node, state: 'down', jsz: null, raftz: null, routes: null })),
      { groups: [META], marks: {} },
    ).groups[0] ?? null;

  await expect(createStream(account, draft('LATE', ['late']), meta)).rejects.toMatchObject({ code: 'no-quorum' });
  await expect(removeStream(account, 'ORDERS', meta)).rejects.toMatchObject({ code: 'no-quorum' });
});

const META = sampleGroup({ id: 'meta', kind: 'meta', label: 'Meta', stream: null });

function draft(name: string, subjects: string[], change: Partial<StreamConfig> = {}): StreamConfig {
  return { ...newStreamConfig('event-log'), name, subjects, ...change };
}
