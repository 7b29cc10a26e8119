import { jetstream, jetstreamManager, type StreamConfig } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { Asset } from '../model/asset.ts';

let lab: TestCore;
let connection: NatsConnection;

beforeAll(async () => {
  lab = await TestCore.ready();
  connection = await lab.connect(['n1'], { name: 'reader', user: 'lab', pass: 'lab' });
});

afterAll(() => lab[Symbol.asyncDispose]());

/** Diagnoses an asset. Returns the codes of all findings, and their causes joined into one text. */
async function why(thing: Asset) {
  const { findings } = await lab.call('diagnosis.asset', { ...thing, watchMs: 300 });
  return { codes: findings.map(({ code }) => code), text: findings.map(({ cause }) => cause).join(' ') };
}

async function make(name: string, config: Partial<StreamConfig> = {}, messages = 0): Promise<string> {
  const manager = await jetstreamManager(connection);
  // Retry, because the meta leader considers a restarted node offline for a moment.
  await until(`${name} has its place`, () =>
    manager.streams.add({ name, subjects: [`${name}.>`], num_replicas: 1, ...config }),
  );
  for (let i = 0; i < messages; i += 1) await jetstream(connection).publish(`${name}.${i}`);
  return name;
}

test('a stream: sealed, without interest, held by consumers, quiet', async () => {
  const manager = await jetstreamManager(connection);
  await make('SEALED', {}, 1);
  await manager.streams.update('SEALED', { sealed: true } as Partial<StreamConfig>);
  await make('INTEREST', { retention: 'interest' });
  await make('QUEUE', { retention: 'workqueue' }, 3);
  await manager.consumers.add('QUEUE', { durable_name: 'worker', ack_policy: 'explicit' });
  await make('EMPTY');

  expect((await why({ kind: 'stream', stream: 'SEALED' })).codes[0]).toBe('stream.sealed');
  expect((await why({ kind: 'stream', stream: 'INTEREST' })).codes[0]).toBe('stream.no-interest');
  expect(await why({ kind: 'stream', stream: 'QUEUE' })).toMatchObject({
    codes: ['consumer.nobody-pulls', 'stream.held'],
    text: 'No client asks QUEUE/worker for messages. QUEUE has 3 messages that wait for an ack of worker.',
  });
  expect(await why({ kind: 'stream', stream: 'EMPTY' })).toMatchObject({
    codes: ['stream.quiet', 'stream.fine'],
    text: expect.stringContaining('EMPTY has no messages. Either it has stored none yet, or its storage was lost'),
  });
  await expect(why({ kind: 'stream', stream: 'NOWHERE' })).rejects.toMatchObject({ code: 'stream-not-found' });
});

test('a work queue names the subjects that no consumer takes, and is fine while its consumer works', async () => {
  const manager = await jetstreamManager(connection);
  await make('JOBS', { retention: 'workqueue' }, 3);
  await manager.consumers.add('JOBS', {
    durable_name: 'worker',
    ack_policy: 'explicit',
    filter_subjects: ['JOBS.0', 'JOBS.1'],
  });
  await (await (await jetstream(connection).consumers.get('JOBS', 'worker')).next())?.ackAck();

  const { findings } = await until('the ack has deleted its message', async () => {
    const reported = await lab.call('diagnosis.asset', { kind: 'stream', stream: 'JOBS' });
    return reported.findings.some(({ cause }) => cause.includes('has 1 message')) ? reported : null;
  });

  expect(findings).toMatchObject([
    { severity: 'warning', cause: 'JOBS is a work queue, and no consumer takes the 1 message on JOBS.2.' },
    { severity: 'info', code: 'consumer.nobody-pulls' },
    { severity: 'info', cause: 'JOBS has 1 message that waits for an ack of worker.' },
  ]);
  expect(findings[0]?.ways[0]?.command).toBe('jetlab consumer add JOBS JOBS_2 --filter-subject JOBS.2');
});

test('a bucket answers to its own name, in the words of buckets', async () => {
  await make('KV_settings', { subjects: ['$KV.settings.>'], max_age: 3_600e9, max_msgs_per_subject: 1 });

  const { codes, text } = await why({ kind: 'stream', stream: 'settings' });

  expect(codes).toEqual(['bucket.ttl', 'stream.quiet']);
  expect(text).toContain('The bucket settings deletes each key 1 h after it was last written.');
});

test('a connection: open, closed and unknown', async () => {
  const clients = lab.topic('node.connections', { nodes: ['n1'] });
  const { cid } = await until('the connection', () => clients.value?.find(({ name }) => name === 'reader') ?? null);

  expect((await why({ kind: 'connection', node: 'n1', cid })).codes).toEqual(['connection.fine']);
  await connection.close();
  const closed = await until('the server has closed it', async () => {
    const reported = await why({ kind: 'connection', node: 'n1', cid });
    return reported.codes[0] === 'connection.closed' ? reported : null;
  });
  expect(closed.text).toContain('reader is closed: Client Closed');
  await expect(why({ kind: 'connection', node: 'n1', cid: 99_999 })).rejects.toMatchObject({ code: 'client-unknown' });
});

test('a stream in memory whose server has started since has forgotten what it had', async () => {
  connection = await lab.connect(['n1']);
  await make('VOLATILE', { storage: 'memory', placement: { tags: ['node:n3'] } } as Partial<StreamConfig>, 8);
  await lab.call('node.stop', { node: 'n3' });
  await lab.call('node.start', { node: 'n3' });
  const reported = await until('it answers again', async () => {
    const now = await why({ kind: 'stream', stream: 'VOLATILE' }).catch(() => null);
    return now?.codes.includes('stream.memory-lost') ? now : null;
  });

  expect(reported.text).toContain('VOLATILE is in memory, and ');
  expect(reported.codes).not.toContain('stream.quiet');
});

test('a node: stopped by whom, paused, and a stream that lost its only replica', async () => {
  connection = await lab.connect(['n1']);
  await make('ALONE', { placement: { tags: ['node:n3'] } } as Partial<StreamConfig>, 1);
  await lab.waitForLab('n3 is ready after its restart', ({ nodes }) => nodes[2]?.state.at === 'ready');
  const caughtUp = await until('n3 has caught up', async () => {
    const { codes } = await why({ kind: 'node', node: 'n3' });
    return codes.includes('node.behind') ? null : codes;
  });
  expect(caughtUp).toEqual(['node.fine']);
  const { facts, checks } = await lab.call('diagnosis.asset', { kind: 'node', node: 'n3' });
  expect(facts.map(({ value }) => value)).toContain('n3 stopped.');
  expect(checks.map(({ code }) => code)).toContain('SERVER_001');

  await lab.call('node.pause', { node: 'n2' });
  expect(await why({ kind: 'node', node: 'n2' })).toMatchObject({ codes: ['node.paused'] });
  await lab.call('node.resume', { node: 'n2' });
  await lab.call('node.kill', { node: 'n3' });
  await lab.waitForLab('n3 is gone', ({ nodes }) => nodes[2]?.state.at === 'stopped');

  expect((await why({ kind: 'node', node: 'n3' })).text).toBe('n3 was killed by you.');
  expect(await why({ kind: 'stream', stream: 'ALONE' })).toMatchObject({
    codes: ['JETSTREAM_008'],
    text: 'ALONE has 0 of 1 replicas that it needs for a quorum.',
  });
});
