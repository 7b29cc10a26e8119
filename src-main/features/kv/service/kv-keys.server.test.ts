import { jetstream, jetstreamManager, type StreamInfo } from '@nats-io/jetstream';
import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { KvLab, textOf } from './testing/kv-lab.ts';

const at = forAllTests(() => KvLab.open());

const any = { at: 'any' } as const;
const absent = { at: 'absent' } as const;
const still = (revision: number) => ({ at: 'revision', revision }) as const;

test('writes values that the NATS client can read, and reads values that it wrote', async () => {
  const kv = await at.bucket('both');
  const bytes = Buffer.from([0, 255, 10, 128]);

  const { revision } = await at.call('kv.put', {
    bucket: 'both',
    key: 'a/b=c',
    value: bytes.toString('base64'),
    expect: any,
  });
  await kv.put('from.client', 'hello');

  expect(Buffer.from((await kv.get('a/b=c'))?.value ?? [])).toEqual(bytes);
  expect((await kv.get('a/b=c'))?.revision).toBe(revision);
  const { entry } = await at.get('both', 'from.client');
  expect(entry).toMatchObject({ operation: 'put', size: 5, ttl: null });
  expect(textOf(entry?.value)).toBe('hello');
});

test.each(['a..b', '.a', 'a.', 'a b', 'käse', 'a:b', 'a.*', '>'])(
  'the key %s is refused with the reason before it is sent',
  async (key) => {
    await expect(at.put('both', key, 'x')).rejects.toMatchObject({ code: 'key-illegal' });
  },
);

test('the client lets a..b through and then says that JetStream is not enabled', async () => {
  await expect((await at.kvm.open('both')).put('a..b', 'x')).rejects.toThrow('jetstream is not enabled');
});

test('refuses to write over a newer revision than the one that was read', async () => {
  const kv = await at.bucket('guarded', { history: 5 });
  const { revision } = await at.put('guarded', 'k', 'base');
  const theirs = await kv.put('k', 'theirs');

  const mine = at.put('guarded', 'k', 'mine', { expect: still(revision) });

  await expect(mine).rejects.toMatchObject({
    code: 'revision-conflict',
    details: { expected: revision, actual: theirs, serverCode: 10071 },
  });
  expect(textOf((await at.get('guarded', 'k')).entry?.value)).toBe('theirs');
  await at.put('guarded', 'k', 'merged', { expect: still(theirs) });
  expect((await kv.get('k'))?.string()).toBe('merged');
});

test.each([1, 3])('stores a repeated write once in a bucket with %i replicas', async (replicas) => {
  const bucket = `again-${replicas}`;
  await at.bucket(bucket, { replicas });
  const { revision } = await at.put(bucket, 'k', 'one', { expect: absent, writeId: 'attempt-1' });

  const again = await at.put(bucket, 'k', 'one', { expect: absent, writeId: 'attempt-1' });

  expect(again).toEqual({ revision, isRepeat: true });
  const fateOf = (writeId: string) => at.call('kv.fate', { bucket, key: 'k', writeId });
  expect(await fateOf('attempt-1')).toEqual({ stored: true, revision });
  expect(await fateOf('attempt-2')).toEqual({ stored: false, revision: null });
});

test('creates a key only if it does not exist or was deleted', async () => {
  await at.put('guarded', 'new', 'first', { expect: absent });

  await expect(at.put('guarded', 'new', 'second', { expect: absent })).rejects.toMatchObject({
    code: 'revision-conflict',
  });
  await at.call('kv.delete', { bucket: 'guarded', key: 'new', expect: any });
  await at.put('guarded', 'new', 'third', { expect: absent });

  expect(textOf((await at.get('guarded', 'new')).entry?.value)).toBe('third');
});

test('a delete keeps the history of a key, a purge removes it', async () => {
  const kv = await at.bucket('gone', { history: 5 });
  for (const value of ['1', '2', '3']) await kv.put('k', value);

  const deleted = await at.call('kv.delete', { bucket: 'gone', key: 'k', expect: any });

  expect((await at.get('gone', 'k')).entry).toMatchObject({ operation: 'delete', revision: deleted.revision });
  expect((await at.get('gone', 'never')).entry).toBeNull();
  const kept = await at.call('kv.history', { bucket: 'gone', key: 'k' });
  expect(kept.revisions.map(({ operation }) => operation)).toEqual(['delete', 'put', 'put', 'put']);
  const purged = await at.call('kv.purge', { bucket: 'gone', key: 'k', expect: any });
  expect(purged.removed).toBe(4);
  const left = await at.call('kv.history', { bucket: 'gone', key: 'k', from: 'leader' });
  expect(left.revisions).toMatchObject([{ operation: 'purge', revision: purged.revision }]);
  expect(left.source.via).toBe('leader');
});

test('refuses to delete a key that does not exist, and leaves no marker', async () => {
  const kv = await at.bucket('misspelt');

  const wrong = at.call('kv.delete', { bucket: 'misspelt', key: 'typo', expect: any });

  await expect(wrong).rejects.toMatchObject({ code: 'key-not-found' });
  expect((await kv.status()).values).toBe(0);
});

test('undoes a delete in a bucket without history, unless the key was written again', async () => {
  const kv = await at.bucket('undone', { history: 1 });
  await at.put('undone', 'k', 'precious', { headers: { By: ['me'] } });
  const first = await at.call('kv.delete', { bucket: 'undone', key: 'k', expect: any });
  expect((await kv.get('k'))?.operation).toBe('DEL');

  expect(await at.call('kv.undo', { undo: first.undo ?? '' })).toEqual({ restored: 1, changedSince: [], notKept: 0 });

  const { entry } = await at.get('undone', 'k', { from: 'leader' });
  expect([textOf(entry?.value), entry?.headers]).toEqual(['precious', { By: ['me'] }]);
  const second = await at.call('kv.delete', { bucket: 'undone', key: 'k', expect: any });
  await kv.put('k', 'newer');
  expect(await at.call('kv.undo', { undo: second.undo ?? '' })).toEqual({
    restored: 0,
    changedSince: ['k'],
    notKept: 0,
  });
  expect((await kv.get('k'))?.string()).toBe('newer');
  await expect(at.call('kv.undo', { undo: second.undo ?? '' })).rejects.toMatchObject({ code: 'undo-gone' });
});

test('returns nothing for a revision that belongs to another key', async () => {
  const other = await at.put('both', 'other', 'secret');

  const { entry } = await at.get('both', 'from.client', { revision: other.revision });

  expect(entry).toBeNull();
  expect(textOf((await at.get('both', 'other', { revision: other.revision })).entry?.value)).toBe('secret');
});

test('a value beyond the limit of the bucket or of the server is refused with its size', async () => {
  await at.bucket('small', { maxValueSize: 100 });

  await expect(at.put('small', 'k', 'x'.repeat(101))).rejects.toMatchObject({
    code: 'value-too-large',
    details: { bytes: 101 },
  });
  await expect(at.put('both', 'k', 'x'.repeat(1_100_000))).rejects.toMatchObject({
    code: 'value-too-large',
    details: { bytes: 1_100_000, limit: 1_048_576 },
  });
});

test.concurrent('ends a key after its own TTL, and refuses a TTL that the bucket does not allow', async () => {
  const kv = await at.bucket('brief', { markerTtl: 1e9 });
  await at.put('brief', 'long', 'x', { ttl: '1h' });
  const seen = at.keys('brief');
  await until('the first key is listed', () => seen.listed === 1);

  await at.put('brief', 'short', 'x', { ttl: '1s' });

  await until('it is told that the key has expired', () => seen.keys.get('short') === 'x');
  expect((await at.get('brief', 'long')).entry).toMatchObject({ operation: 'put', ttl: '1h' });
  await expect(at.put('both', 'k', 'x', { ttl: '1s' })).rejects.toMatchObject({ code: 'ttl-not-allowed' });
  await expect(at.put('brief', 'k', 'x', { ttl: 'soon' })).rejects.toMatchObject({ code: 'ttl-not-allowed' });
  await until('the marker is gone too', async () => (await kv.get('short')) === null);
});

test.concurrent('tells of keys that end without a marker: by the TTL of the bucket, by their own, or by a purge', async () => {
  await at.bucket('short-lived', { ttl: 1e9 });
  await at.bucket('purged');
  const manager = await jetstreamManager(at.app);
  await manager.streams.add({ name: 'KV_own', subjects: ['$KV.own.>'], allow_msg_ttl: true, max_msgs_per_subject: 1 });
  for (const bucket of ['short-lived', 'purged']) await at.put(bucket, 'k', 'x');
  const own = headers();
  own.set('Nats-TTL', '4s');
  await at.app.request('$KV.own.stays', 'x');
  await at.app.request('$KV.own.k', 'x', { headers: own, timeout: 5_000 });
  const feeds = ['short-lived', 'purged'].map((bucket) => at.lab.feed('kv.keys', { bucket }));
  const seen = at.keys('own');
  await until(
    'all are listed',
    () => seen.listed === 2 && feeds.every(({ items }) => items.some((item) => item.kind === 'listed')),
  );

  await manager.streams.purge('KV_purged');

  for (const { items } of feeds)
    await until('the first revision is gone', () => items.some((item) => item.kind === 'ended' && item.before > 1));
  await until('the key with its own time has ended', () => seen.keys.get('k') === 'x');
  expect(seen.keys.get('stays')).toBe('p');
});

test.concurrent.for(['>', 'a.*'])(
  'the keys %s follow purges of single subjects among other writes',
  async (pattern) => {
    const bucket = pattern === '>' ? 'thinned' : 'thinned-part';
    const kv = await at.bucket(bucket);
    const { streams } = await jetstreamManager(at.app);
    for (const key of ['a.first', 'a.1', 'a.2', 'a.3', 'b.1']) await kv.put(key, 'x');
    await kv.delete('a.3');
    const { items } = at.lab.feed('kv.keys', { bucket, pattern });
    const live = () => {
      const rows = items.flatMap((item) =>
        item.kind === 'rows' ? item.keys.map((key, i) => [key, item.operations[i]] as const) : [],
      );
      return [...new Map(rows)].flatMap(([key, operation]) => (operation === 'p' ? key : [])).toSorted();
    };
    const agrees = async () => {
      const stored = (await Array.fromAsync(await kv.keys(pattern))).toSorted();
      await until('the feed has the keys of the bucket', () => String(live()) === String(stored), { lastSeen: live });
    };
    await agrees();

    for (const key of ['a.1', 'a.3', 'a.2']) {
      await streams.purge(`KV_${bucket}`, { filter: `$KV.${bucket}.${key}` });
      await kv.put(`${key}-next`, 'x');
      await agrees();
    }

    expect(live().filter((key) => key.startsWith('a.'))).toEqual(['a.1-next', 'a.2-next', 'a.3-next', 'a.first']);
    const last = items.filter((item) => item.kind === 'rows').findLast(({ keys }) => keys.includes('a.2'));
    expect(last?.operations[last.keys.lastIndexOf('a.2')], 'gone, not expired').toBe('n');
  },
);

test.concurrent('the server raises a TTL to the marker TTL in a bucket with history', async () => {
  await at.bucket('raised', { markerTtl: 4e9, history: 2 });
  const sentAt = Date.now();
  await at.put('raised', 'k', 'x', { ttl: '1s' });

  await until(
    'the key has expired',
    async () => (await at.get('raised', 'k', { from: 'leader' })).entry?.operation !== 'put',
  );

  expect(Date.now() - sentAt).toBeGreaterThan(3_500);
});

test('a read says which replica answered it, and the leader can be asked instead', async () => {
  await at.bucket('answered', { replicas: 3 });
  await at.put('answered', 'k', 'x');
  const leaderOf = async () =>
    (await at.app.request('$JS.API.STREAM.INFO.KV_answered')).json<StreamInfo>().cluster?.leader;

  const leader = await until('the answer names the leader that the stream has', async () => {
    const { source } = await at.get('answered', 'k', { from: 'leader' });
    return source.leader === (await leaderOf()) && source;
  });
  const direct = await at.get('answered', 'k');

  expect(leader).toMatchObject({ via: 'leader', node: leader.leader });
  expect(direct.source.via).toBe('direct');
  expect(['n1', 'n2', 'n3']).toContain(direct.source.node);
});

test('reads from the leader if the bucket does not allow direct reads, and says so', async () => {
  await at.bucket('direct-off', { allowDirect: false, history: 3 });
  await at.put('direct-off', 'k', '1');
  await at.put('direct-off', 'k', '2');

  const { entry, source } = await at.get('direct-off', 'k');

  expect(textOf(entry?.value)).toBe('2');
  expect(source).toMatchObject({ via: 'leader', because: 'this bucket does not allow direct reads' });
  const { revisions } = await at.call('kv.history', { bucket: 'direct-off', key: 'k' });
  expect(revisions).toHaveLength(2);
});

test('lists all keys with the deleted ones, then reports every change', async () => {
  const kv = await at.bucket('listed', { history: 3 });
  await Promise.all(Array.from({ length: 300 }, (_, i) => kv.put(`truck.t${i}.position`, String(i))));
  await kv.delete('truck.t7.position');

  const all = at.keys('listed');
  const some = at.keys('listed', 'truck.*.position', 't29');
  await until('all are listed', () => all.listed === 300 && some.listed === 11);

  // Wait for the delete: the replica that sends the list may get it a moment late, and then reports it as a change.
  await until('the deleted one is reported', () => all.keys.get('truck.t7.position') === 'd');
  const changesBefore = all.changes;
  expect(all.keys.get('truck.t8.position')).toBe('p');
  await kv.put('truck.t7.position', 'again');
  await kv.purge('truck.t29.position');
  await until('the changes are reported', () => all.changes === changesBefore + 2 && some.changes === 1);
  expect(all.keys.get('truck.t7.position')).toBe('p');
  expect(some.keys.get('truck.t29.position')).toBe('g');
});

test('lists the keys again if the bucket was deleted and created again', async () => {
  const kv = await at.bucket('renewed');
  await kv.put('old', '1');
  const feed = at.lab.feed('kv.keys', { bucket: 'renewed' });
  await until('listed', () => feed.items.some((item) => item.kind === 'listed'));

  await kv.destroy();
  await at.kvm.create('renewed');
  await kv.put('new', '1');

  await until(
    'the new key is reported',
    () => feed.items.some((item) => item.kind === 'rows' && item.keys.includes('new')),
    { lastSeen: () => feed.items },
  );
  const anew = feed.items.findIndex(
    (item) => (item.kind === 'begin' && item.anew) || (item.kind === 'problem' && item.isFinal),
  );
  expect(anew).toBeGreaterThan(0);
});

test('refuses a filter with a wildcard that is only a part of a token', () => {
  expect(() => at.lab.host.follow('kv.keys', { bucket: 'listed', pattern: 'truck*' }, () => {})).toThrow(
    'not a wildcard',
  );
});

test('shows the headers of an application, but not those that NATS adds', async () => {
  await at.bucket('headed');
  const own = headers();
  own.set('Content-Type', 'application/json');
  await jetstream(at.app).publish('$KV.headed.k', '{}', { headers: own, msgID: 'x' });

  const { entry } = await at.get('headed', 'k');

  expect(entry?.headers).toEqual({ 'Content-Type': ['application/json'] });
});

test('two writers lose an update only if they do not check the revision', async () => {
  await at.bucket('race');

  const guarded = await at.call('kv.race', { bucket: 'race', key: 'counter', guarded: true });
  const open = await at.call('kv.race', { bucket: 'race', key: 'counter', guarded: false });

  expect(guarded).toMatchObject({ lostUpdate: false, finalValue: '2' });
  const refused = guarded.steps.filter(({ does }) => does === 'refused');
  expect(refused).toHaveLength(1);
  expect(refused[0]?.words).toContain('wrong last sequence');
  expect(guarded.steps.filter(({ does }) => does === 'stored')).toHaveLength(2);
  expect(open).toMatchObject({ lostUpdate: true, finalValue: '1' });
});
