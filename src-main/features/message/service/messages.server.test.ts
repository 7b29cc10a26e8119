import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { InputOf } from '#features/contracts.ts';
import type { ConsumerPosition, SearchQuery, SearchState } from '../model/message.ts';

const lab = forAllTests(() => TestCore.ready({ elections: 'quick' }));
const connection = forAllTests(() => lab.connect(['n1', 'n2', 'n3']));
const manager = forAllTests(() => jetstreamManager(connection));

/**
 * Creates a stream and fills it with `count` messages. Message `n` (from 1) has the subject `<name>.<n % 3>`, and its
 * number in the JSON field `n`.
 */
async function stream(name: string, count: number, config: object = {}): Promise<void> {
  await manager.streams.add({ name, subjects: [`${name}.>`], allow_direct: true, num_replicas: 3, ...config });
  // Publishes without acks, which is faster, and in order, so that sequence n is message n.
  for (let n = 1; n <= count; n += 1) {
    connection.publish(`${name}.${n % 3}`, JSON.stringify({ n, body: 'x'.repeat(20) }));
    if (n % 500 === 0) await connection.flush();
  }
  const stored = async () => (await manager.streams.info(name)).state.messages;
  await until(`${count} messages are stored`, async () => (await stored()) === count);
}

const page = (input: Partial<InputOf<'message.page'>> & { stream: string }) =>
  lab.call('message.page', {
    seq: 1,
    towards: 'newer',
    filter: null,
    limit: 50,
    columns: [],
    withPreview: false,
    ...input,
  });

const seqs = (rows: { seq: number }[]) => rows.map((row) => row.seq);

async function facts(name: string) {
  const seen = lab.topic('message.facts', { stream: name });
  return until(`${name} is known`, () => seen.value);
}

test('reads pages of a work queue in both directions, past deleted messages, without a consumer', async () => {
  await stream('QUEUE', 300, { retention: 'workqueue' });
  await facts('QUEUE');
  for (const seq of [100, 101, 102, 150]) await manager.streams.deleteMessage('QUEUE', seq);

  const newer = await page({ stream: 'QUEUE', seq: 90, limit: 20, columns: ['$.n', '$.nothing'] });
  const older = await page({ stream: 'QUEUE', seq: 102, towards: 'older', limit: 10 });

  expect(seqs(newer.rows)).toEqual([
    90, 91, 92, 93, 94, 95, 96, 97, 98, 99, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112,
  ]);
  expect(newer).toMatchObject({ from: 90, to: 112, readFrom: { by: 'replica' } });
  expect(newer.rows[0]).toMatchObject({ subject: 'QUEUE.0', size: 38, headers: 0, columns: ['90', null] });
  expect(older.to).toBe(102);
  expect(seqs(older.rows)).toEqual(Array.from({ length: 100 - older.from }, (_, i) => older.from + i));
  expect(older.rows.length).toBeGreaterThan(0);
  expect((await manager.consumers.list('QUEUE').next()).length).toBe(0);
  expect((await manager.streams.info('QUEUE')).state.messages).toBe(296);
});

test('reads pages in both directions through a subject filter, and counts its messages', async () => {
  await stream('FILTERED', 600);
  await facts('FILTERED');

  const newer = await page({ stream: 'FILTERED', filter: 'FILTERED.1', seq: 2, limit: 5 });
  const older = await page({ stream: 'FILTERED', filter: 'FILTERED.1', seq: 599, towards: 'older', limit: 30 });

  expect(seqs(newer.rows)).toEqual([4, 7, 10, 13, 16]);
  expect(seqs(older.rows)).toEqual(
    Array.from({ length: 600 }, (_, i) => i + 1).filter((n) => n % 3 === 1 && n >= older.from && n <= 599),
  );
  expect(await lab.call('message.count', { stream: 'FILTERED', filter: 'FILTERED.1' })).toEqual({ count: 200 });
  expect(await lab.call('message.count', { stream: 'FILTERED', filter: 'FILTERED.none' })).toEqual({ count: 0 });
});

test('finds the first message that was stored at a time', async () => {
  await stream('TIMED', 600);
  const { rows } = await page({ stream: 'TIMED', limit: 500 });
  const time = Date.parse(rows[400]?.time ?? '');

  const at = await lab.call('message.locate', { stream: 'TIMED', time, filter: null });
  const after = await lab.call('message.locate', { stream: 'TIMED', time: Date.now() + 60_000, filter: null });

  // Expect the first message at or after that time, because several can be stored in the same millisecond.
  expect(at.seq).toBe(rows.find((row) => Date.parse(row.time) >= time)?.seq);
  expect(after.seq).toBeNull();
});

test('shows a message with its headers, replicas and decoded payload', async () => {
  await stream('DETAIL', 0);
  const own = headers();
  own.set('Nats-Msg-Id', 'one');
  own.append('Tag', 'a');
  own.append('Tag', 'b');
  await jetstream(connection).publish('DETAIL.x', '{"a":1}', { headers: own });
  const known = lab.topic('message.facts', { stream: 'DETAIL' });
  await until('the leader shows it', () => known.value?.last_seq === 1 && known.value.isLive);

  const detail = await lab.call('message.get', { stream: 'DETAIL', seq: 1 });
  const decoded = await lab.call('payload.decode', {
    source: { at: 'message', stream: 'DETAIL', seq: 1 },
    form: 'auto',
    packing: 'auto',
    indent: 2,
    type: null,
    maxChars: 100,
  });

  expect(detail.headers).toEqual([
    ['Nats-Msg-Id', 'one'],
    ['Tag', 'a'],
    ['Tag', 'b'],
  ]);
  expect(detail.replicas.map((replica) => replica.node).toSorted()).toEqual(['n1', 'n2', 'n3']);
  expect(detail.replicas.filter((replica) => replica.isLeader)).toHaveLength(1);
  expect(decoded).toMatchObject({ form: 'json', text: '{\n  "a": 1\n}' });
});

test('reads a stream without allow_direct from its leader', async () => {
  await stream('SLOW', 60, { allow_direct: false });
  expect(await facts('SLOW')).toMatchObject({ allowDirect: false });
  await manager.streams.deleteMessage('SLOW', 5);

  const newer = await page({ stream: 'SLOW', seq: 3, limit: 6 });
  const older = await page({ stream: 'SLOW', seq: 60, towards: 'older', filter: 'SLOW.0', limit: 4 });

  expect(newer).toMatchObject({ from: 3, readFrom: { by: 'leader' } });
  expect(seqs(newer.rows).slice(0, 3)).toEqual([3, 4, 6]);
  expect(seqs(older.rows).at(-1)).toBe(60);
  expect(seqs(older.rows).every((n) => n % 3 === 0)).toBe(true);
});

test('deletes a message once, and refuses to if the stream has deny_delete', async () => {
  await stream('GOES', 5);
  await stream('STAYS', 2, { deny_delete: true });
  await facts('GOES');
  expect(await facts('STAYS')).toMatchObject({ keeps: 'deny_delete' });

  await lab.call('message.remove', { stream: 'GOES', seq: 2, secure: true });

  expect(seqs((await page({ stream: 'GOES' })).rows)).toEqual([1, 3, 4, 5]);
  const again = lab.call('message.remove', { stream: 'GOES', seq: 2, secure: false });
  await expect(again).rejects.toMatchObject({ code: 'message-not-found' });
  const kept = lab.call('message.remove', { stream: 'STAYS', seq: 1, secure: false });
  await expect(kept).rejects.toMatchObject({ code: 'message-kept' });
  const reported = lab.feed('timeline.live', null).items.filter((event) => event.kind === 'message.remove');
  expect(reported.map((event) => [event.title, event.facts['seq']])).toEqual([
    ['GOES 2 deleted', 2],
    ['Deletion of message 2 of GOES: refused', 2],
    ['Deletion of message 1 of STAYS: refused', 1],
  ]);
  await expect(lab.call('message.get', { stream: 'GOES', seq: 2 })).rejects.toMatchObject({
    code: 'message-not-found',
  });
  await expect(page({ stream: 'NOWHERE' })).rejects.toMatchObject({ code: 'stream-not-found' });
});

test('shows how far each consumer has read and acked a stream', async () => {
  await stream('READ', 30);
  await manager.consumers.add('READ', { durable_name: 'billing', ack_policy: 'explicit', ack_wait: 60e9 });
  const consumer = await jetstream(connection).consumers.get('READ', 'billing');
  for (let i = 0; i < 10; i += 1) {
    const message = await consumer.next();
    if (i < 7) await message?.ackAck();
  }

  const seen = lab.topic('message.facts', { stream: 'READ' });
  // A poll can fall between the last ack and the last delivery, and either can be reported first.
  const isLast = ({ delivered, ackFloor }: ConsumerPosition): boolean => delivered === 10 && ackFloor === 7;
  const positions = await until(
    'the last position is reported',
    () => (seen.value?.positions.some(isLast) ? seen.value.positions : null),
    { lastSeen: () => seen.value?.positions },
  );

  expect(positions).toEqual([{ consumer: 'billing', delivered: 10, ackFloor: 7, ackPending: 3 }]);
});

const anything: SearchQuery = {
  filter: null,
  text: null,
  regex: null,
  jsonPath: null,
  header: null,
  size: null,
  time: null,
};

async function search(name: string, query: Partial<SearchQuery>): Promise<SearchState> {
  const { id } = await lab.call('message.startSearch', { stream: name, query: { ...anything, ...query } });
  return ended(id);
}

async function ended(id: string): Promise<SearchState> {
  const state = lab.topic('message.search', { id });
  return until('the search has ended', () => (state.value && state.value.at !== 'running' ? state.value : null), {
    lastSeen: () => state.value,
  });
}

test('a search looks at every message once and counts exactly', async () => {
  await stream('SOUGHT', 12_000);
  for (const seq of [7, 4_000, 4_001, 9_999]) await manager.streams.deleteMessage('SOUGHT', seq);

  const text = await search('SOUGHT', { text: { value: '"n":77', isCaseSensitive: true } });
  const path = await search('SOUGHT', { jsonPath: { path: '$.n', equals: '5000' } });
  const filtered = await search('SOUGHT', { filter: 'SOUGHT.1', size: { min: 1, max: null } });

  // The 111 matches are messages 77, 770..779 and 7700..7799. None of them was deleted.
  expect(text).toMatchObject({ at: 'done', scanned: 11_996, found: 111, unjudged: 0 });
  expect(seqs(text.rows)).toHaveLength(111);
  expect(path).toMatchObject({ at: 'done', found: 1, rows: [{ seq: 5_000 }] });
  // The filter matches 4,000 messages, of which two were deleted: sequences 7 and 4,000.
  expect(filtered).toMatchObject({ scanned: 3_998, found: 3_998 });
  expect(filtered.rows).toHaveLength(2_000);
});

test('continues a stopped search where it stopped', async () => {
  const { id } = await lab.call('message.startSearch', {
    stream: 'SOUGHT',
    query: { ...anything, regex: { pattern: '"n":\\d*99\\b', isCaseSensitive: true } },
  });
  await lab.call('message.stopSearch', { id });
  const stopped = await ended(id);

  await lab.call('message.resumeSearch', { id });
  const state = lab.topic('message.search', { id });
  await until('the search is done', () => state.value?.at === 'done', { lastSeen: () => state.value });

  expect(['stopped', 'done']).toContain(stopped.at);
  // The 119 matches are messages 99, 199, ... 11,999, without the deleted 9,999.
  expect(state.value).toMatchObject({ scanned: 11_996, found: 119 });
  expect(new Set(state.value?.rows.map((row) => row.seq)).size).toBe(119);
});

test.each([true, false])('a search has the messages of a moment ago (allow_direct %s)', async (allow_direct) => {
  const name = `NEWEST_${allow_direct}`;
  const add = (first_seq: number) => manager.streams.add({ name, subjects: [name], allow_direct, first_seq });
  const afterPublish = async () => {
    await jetstream(connection).publish(name, 'needle');
    return seqs((await search(name, { text: { value: 'needle', isCaseSensitive: true } })).rows);
  };

  await add(100);
  expect(await afterPublish()).toEqual([100]);
  await facts(name);
  expect(await afterPublish()).toEqual([100, 101]);

  await manager.streams.delete(name);
  await add(1);
  expect(await afterPublish()).toEqual([1]);
  expect(await lab.call('message.count', { stream: name, filter: name })).not.toEqual({ count: 0 });
});

test('refuses an invalid search and names the wrong condition', async () => {
  const wrong = search('SOUGHT', { regex: { pattern: '(', isCaseSensitive: true } });

  await expect(wrong).rejects.toMatchObject({ code: 'bad-query', details: { field: 'regex' } });
});

test('without a leader, reads from a replica if possible, and otherwise gives the reason', async () => {
  await stream('ORPHAN', 40, { allow_direct: false });
  await stream('WIDOW', 40);
  const known = await facts('ORPHAN');
  const seen = lab.topic('message.facts', { stream: 'ORPHAN' });
  const widow = lab.topic('message.facts', { stream: 'WIDOW' });
  await until('all is seen', () => seen.value?.last_seq === 40 && widow.value?.last_seq === 40);
  const last = known.replicas.find((node) => node !== known.leader);
  for (const node of known.replicas) if (node !== last) await lab.call('node.kill', { node });
  await until('the leaders are gone', () => seen.value?.leader === null && widow.value?.leader === null, {
    lastSeen: () => [seen.value, widow.value],
  });

  const refused = page({ stream: 'ORPHAN', seq: 11, limit: 5 });
  // Accept either a page or an error, because a replica without a leader may or may not keep answering direct reads.
  const reported = page({ stream: 'WIDOW', seq: 11, limit: 5 }).then(
    ({ rows, readFrom }) => ({ seqs: seqs(rows), readFrom }),
    (error: unknown) => error,
  );

  const noAnswer = { code: expect.stringMatching(/^(no-leader|server-timeout|jetstream-unavailable)$/) as string };
  await expect(refused).rejects.toMatchObject(noAnswer);
  expect([
    { seqs: [11, 12, 13, 14, 15], readFrom: { node: last, by: 'replica' } },
    expect.objectContaining(noAnswer),
  ]).toContainEqual(await reported);
  expect(seen.value).toMatchObject({ isLive: false, last_seq: 40 });
});
