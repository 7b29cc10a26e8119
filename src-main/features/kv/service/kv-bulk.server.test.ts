import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import type { InputOf, ItemOf, ParamsOf } from '#features/contracts.ts';
import type { KvJob } from '../model/kv-bulk.ts';
import { KvLab } from './testing/kv-lab.ts';

const at = forAllTests(() => KvLab.open());
const jobs = forAllTests(() => at.lab.topic('kv.jobs', null));

async function uploaded(text: string): Promise<string> {
  const { upload } = await at.call('kv.uploadBegin', null);
  for (let from = 0; from < text.length; from += 300_000)
    await at.call('kv.uploadPart', { upload, text: text.slice(from, from + 300_000) });
  return upload;
}

async function plan(
  bucket: string,
  format: 'json' | 'ndjson' | 'yaml' | 'env',
  text: string,
  more: Partial<InputOf<'kv.planImport'>> = {},
) {
  const upload = await uploaded(text);
  return at.call('kv.planImport', { upload, bucket, format, existing: 'overwrite', ...more });
}

const over = (id: string) =>
  until(
    'the job is over',
    () => jobs.value.find((job) => job.id === id && (job.at === 'done' || job.at === 'cancelled')),
    { lastSeen: () => jobs.value },
  );

async function carryOut(upload: string): Promise<KvJob> {
  const { job } = await at.call('kv.import', { upload });
  return over(job);
}

async function exported(query: ParamsOf<'kv.export'>): Promise<{ text: string; last: ItemOf<'kv.export'> }> {
  const feed = at.lab.feed('kv.export', query);
  const last = await until('the export is done', () => feed.items.find((item) => item.done));
  return { text: feed.items.map((item) => item.text).join(''), last };
}

test('plans an import without writing, and the import then does what was planned', async () => {
  const kv = await at.bucket('plan', { history: 5 });
  await kv.put('same', '1');
  await kv.put('other', 'old');
  const lines = ['same', 'other', 'new', 'a..b', 'has space'].map((key) => JSON.stringify({ key, value: '1' }));
  const text = [...lines, 'no json', '{"nokey":1}'].join('\n');

  const planned = await plan('plan', 'ndjson', text);

  expect(planned.counts).toEqual({ create: 1, overwrite: 1, same: 1, keep: 0, refused: 4 });
  expect(planned.keys.filter(({ action }) => action === 'refused').map(({ line }) => line)).toEqual([4, 5, 6, 7]);
  expect(planned.keys.find(({ key }) => key === 'a..b')?.reason).toContain('Token 2 is empty');
  expect((await kv.status()).values).toBe(2);
  const job = await carryOut(planned.upload);
  expect(job).toMatchObject({ at: 'done', total: 7, stored: 2, skipped: 1, failed: 4, unknown: 0, untried: 0 });
  expect(job.failures.map(({ key }) => key).toSorted()).toEqual(['a..b', 'has space', 'line 6', 'line 7']);
  expect((await kv.get('other'))?.string()).toBe('1');
  expect((await kv.status()).values).toBe(4);
});

test.each([
  ['keep', { stored: 1, skipped: 1, failed: 0 }, 'old'],
  ['fail', { stored: 1, skipped: 0, failed: 1 }, 'old'],
  ['overwrite', { stored: 2, skipped: 0, failed: 0 }, 'new'],
] as const)('imports a key that already exists with the choice "%s"', async (existing, counts, left) => {
  const kv = await at.bucket(`there-${existing}`);
  await kv.put('k', 'old');

  const planned = await plan(`there-${existing}`, 'json', '{"k":"new","fresh":"new"}', { existing });
  const job = await carryOut(planned.upload);

  expect(planned.counts.refused).toBe(counts.failed);
  expect(job).toMatchObject(counts);
  expect((await kv.get('k'))?.string()).toBe(left);
});

test.each(['yaml', 'json', 'env'] as const)('imports no key from an empty %s file', async (format) => {
  await at.bucket(`empty-${format}`);

  const planned = await plan(`empty-${format}`, format, '\n');

  expect(planned.remarks).toEqual(['The file is empty.']);
  expect(await carryOut(planned.upload)).toMatchObject({ total: 0, stored: 0, failed: 0 });
});

test('bytes come back from YAML, also as earlier versions wrote them', async () => {
  const kv = await at.bucket('bytes-out');
  const bytes = Uint8Array.from({ length: 256 }, (_, i) => i);
  await kv.put('app.icon', bytes);
  const back = await at.bucket('bytes-back');

  const { text } = await exported({ bucket: 'bytes-out', format: 'yaml' });
  await carryOut((await plan('bytes-back', 'yaml', text)).upload);
  const earlier = `old:\n  type: "Buffer"\n  data:\n${[...bytes].map((byte) => `    - ${byte}\n`).join('')}`;
  await carryOut((await plan('bytes-back', 'yaml', earlier)).upload);

  expect((await back.get('app.icon'))?.value).toEqual(bytes);
  expect((await back.get('old'))?.value).toEqual(bytes);
});

test('exports bytes, delete markers, history and TTL as NDJSON, and imports them unchanged', async () => {
  const kv = await at.bucket('whole', { history: 5, markerTtl: 3_600e9 });
  const bytes = Uint8Array.from({ length: 256 }, (_, i) => i);
  await kv.put('bytes', bytes);
  await kv.put('text', 'line\nnext “quoted” \u{1F69A}');
  await kv.put('text', 'again');
  await kv.put('empty', '');
  await kv.put('gone', 'x');
  await kv.delete('gone');
  await at.call('kv.put', {
    bucket: 'whole',
    key: 'brief',
    value: btoa('x'),
    expect: { at: 'any' },
    ttl: '7200',
    headers: { 'Content-Type': ['text/plain'], By: ['one', 'two'] },
  });

  const { text, last } = await exported({ bucket: 'whole', format: 'ndjson', history: true });
  await at.bucket('back', { history: 5, markerTtl: 3_600e9 });
  const planned = await plan('back', 'ndjson', text);
  const job = await carryOut(planned.upload);

  expect(last).toMatchObject({ keys: 7, leftOut: [], error: null });
  expect(job).toMatchObject({ stored: 5, failed: 0 });
  const back = await at.kvm.open('back');
  expect((await back.get('bytes'))?.value).toEqual(bytes);
  expect((await back.get('empty'))?.length).toBe(0);
  expect((await back.get('gone'))?.operation).toBe('DEL');
  const { revisions } = await at.call('kv.history', { bucket: 'back', key: 'text' });
  expect(revisions).toHaveLength(2);
  const { entry } = await at.call('kv.get', { bucket: 'back', key: 'brief' });
  expect(entry).toMatchObject({ ttl: '7200', headers: { 'Content-Type': ['text/plain'], By: ['one', 'two'] } });
  const strip = (lines: string) =>
    lines
      .replaceAll(/"(revision|created)":("[^"]*"|\d+),?/g, '')
      .split('\n')
      .toSorted();
  const second = await exported({ bucket: 'back', format: 'ndjson', history: true });
  expect(strip(second.text)).toEqual(strip(text));
});

test('refuses to import a header that NATS uses itself, such as Nats-Rollup', async () => {
  const kv = await at.bucket('guest');
  await kv.put('there', 'before');
  const line = JSON.stringify({ key: 'k', value: 'x', headers: { 'Nats-Rollup': ['all'] } });

  const planned = await plan('guest', 'ndjson', line);

  expect(planned.keys).toMatchObject([
    { key: 'k', action: 'refused', reason: expect.stringContaining('NATS uses itself') },
  ]);
  expect(await carryOut(planned.upload)).toMatchObject({ stored: 0, failed: 1 });
  expect((await kv.get('there'))?.string()).toBe('before');
});

test('exports values as JSON, YAML and .env, imports them unchanged, and names left out keys', async () => {
  const kv = await at.bucket('config');
  const values: Record<string, string> = {
    'app.name': 'jet lab',
    'app.multi': 'one\ntwo "quoted" $HOME \\ back',
    'app.number': '12',
    'app.truth': 'true',
    'app.path/with=odd': 'x',
  };
  for (const [key, value] of Object.entries(values)) await kv.put(key, value);

  for (const format of ['json', 'yaml', 'env'] as const) {
    const { text, last } = await exported({ bucket: 'config', format });
    await at.bucket(`config-${format}`);
    const job = await carryOut((await plan(`config-${format}`, format, text)).upload);
    const back = await at.kvm.open(`config-${format}`);
    const left = format === 'env' ? ['app.path/with=odd'] : [];
    expect(last.leftOut.map(({ key }) => key)).toEqual(left);
    expect(job).toMatchObject({ stored: 5 - left.length, failed: 0 });
    for (const [key, value] of Object.entries(values)) {
      if (!left.includes(key)) expect((await back.get(key))?.string(), `${format} ${key}`).toBe(value);
    }
  }
});

test('proposes a valid name for an invalid key, and imports the key under that name', async () => {
  const kv = await at.bucket('names');
  const text = '{"order:42":"a","user@example.com":"b","größe":"c","app:name":"d","app.name":"e"}';

  const refused = await plan('names', 'json', text);
  const replaced = await plan('names', 'json', text, { oddNames: 'replace' });
  const job = await carryOut(replaced.upload);

  expect(refused.counts).toMatchObject({ create: 1, refused: 4 });
  expect(refused.keys.find(({ key }) => key === 'order:42')).toMatchObject({ proposal: 'order.42', value: 'a' });
  expect(replaced.keys).toContainEqual(
    expect.objectContaining({ key: 'user-example.com', was: 'user@example.com', action: 'create', value: 'b' }),
  );
  expect(replaced.keys.find(({ key }) => key === 'app.name')?.reason).toBe(
    'app:name and app.name would get the same name.',
  );
  expect(job).toMatchObject({ stored: 3, failed: 1 });
  expect((await kv.get('grosse'))?.string()).toBe('c');
});

test('an import that does not fit into the bucket is refused before it writes, with the limit', async () => {
  const kv = await at.bucket('small', { maxBytes: 2_000 });
  const text = JSON.stringify(Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`k${i}`, 'x'.repeat(150)])));

  await expect(plan('small', 'json', text)).rejects.toMatchObject({
    code: 'bucket-full',
    details: { limit: 2_000 },
    help: expect.stringContaining('raise its maximum size') as string,
  });
  expect((await kv.status()).values).toBe(0);
  await kv.put('there', 'x'.repeat(1_800));
  await expect(at.put('small', 'more', 'x'.repeat(150))).rejects.toMatchObject({ code: 'bucket-full' });
});

test('an import that ends the TTL of a key says so before it writes', async () => {
  await at.bucket('lives', { markerTtl: 3_600e9 });
  await at.put('lives', 'session', 'old', { ttl: '2h' });
  await at.put('lives', 'stays', 'old');

  const { remarks } = await plan('lives', 'ndjson', '{"key":"session","value":"new"}\n{"key":"stays","value":"new"}');
  const kept = await plan('lives', 'ndjson', '{"key":"session","value":"new","ttl":"2h"}');

  expect(remarks.join()).toContain('ends the TTL of 1 key');
  expect(kept.remarks).toEqual([]);
});

test('nested objects become keys joined by the delimiter', async () => {
  const kv = await at.bucket('nested');

  const planned = await plan('nested', 'yaml', 'db:\n  host: here\n  ports: [1, 2]\nflag: true\n', { prefix: 'app.' });
  await carryOut(planned.upload);

  expect((await kv.get('app.db.host'))?.string()).toBe('here');
  expect((await kv.get('app.db.ports'))?.string()).toBe('[1,2]');
  expect((await kv.get('app.flag'))?.string()).toBe('true');
});

test.each([
  ['json', '{"a":', 'JSON'],
  ['json', '12', 'must contain an object or a list'],
  ['yaml', 'a: [', 'YAML'],
  ['yaml', '- a\n- b', 'must be a mapping'],
  [
    'yaml',
    `a: &a [x,x,x,x,x,x,x,x,x]\n${'bcdefgh'.replaceAll(/./g, (name) => `${name}: &${name} [${Array.from({ length: 9 }, () => `*${String.fromCharCode(name.charCodeAt(0) - 1)}`).join(',')}]\n`)}`,
    'alias',
  ],
] as const)('refuses invalid %s with the reason', async (format, text, words) => {
  await expect(plan('nested', format, text)).rejects.toMatchObject({
    code: 'import-invalid',
    message: expect.stringContaining(words),
  });
});

test('moves keys to another bucket, except for those that it already has', async () => {
  const kv = await at.bucket('from', { history: 3 });
  const to = await at.bucket('to');
  for (const key of ['truck.a', 'truck.b', 'van.c']) await kv.put(key, key);
  const headers = { 'Content-Type': ['text/plain'] };
  await at.call('kv.put', {
    bucket: 'from',
    key: 'truck.b',
    value: btoa('truck.b'),
    expect: { at: 'any' },
    headers,
  });
  await to.put('old.a', 'there');
  const copy = {
    from: 'from',
    to: 'to',
    chosen: { patterns: ['truck.>'] },
    strip: 'truck.',
    prefix: 'old.',
    existing: 'keep' as const,
  };

  const planned = await at.call('kv.planCopy', { ...copy, move: false });
  const { job } = await at.call('kv.copy', { ...copy, move: true });
  const done = await over(job);

  expect(planned.counts).toMatchObject({ create: 1, keep: 1 });
  expect(done).toMatchObject({ kind: 'move', stored: 1, skipped: 1 });
  expect((await to.get('old.a'))?.string()).toBe('there');
  const { entry } = await at.call('kv.get', { bucket: 'to', key: 'old.b', from: 'leader' });
  expect(entry).toMatchObject({ value: btoa('truck.b'), headers });
  expect((await kv.get('truck.b'))?.operation).toBe('DEL');
  expect((await kv.get('truck.a'))?.operation).toBe('PUT');
});

test('refuses to move a second key to the same name, and keeps it in its bucket', async () => {
  const kv = await at.bucket('double');
  await kv.put('a.x', 'one');
  await kv.put('x', 'two');
  const chosen = { keys: ['a.x', 'x'] };
  const copy = { from: 'double', to: 'to', chosen, strip: 'a.', prefix: 'd.', existing: 'overwrite' as const };

  const done = await over((await at.call('kv.copy', { ...copy, move: true })).job);

  expect(done).toMatchObject({ stored: 1, failed: 1 });
  expect((await kv.get('x'))?.string()).toBe('two');
});

test('deletes keys with an undo, and purges keys without one', async () => {
  const kv = await at.bucket('branch', { history: 1 });
  for (let i = 0; i < 20; i += 1) await kv.put(`a.k${i}`, String(i));
  await kv.put('b', 'stays');

  const deleted = await over(
    (await at.call('kv.removeKeys', { bucket: 'branch', chosen: { patterns: ['a.>'] }, how: 'delete' })).job,
  );

  expect(deleted).toMatchObject({ total: 20, stored: 20, failed: 0 });
  expect((await kv.get('a.k3'))?.operation).toBe('DEL');
  expect(await at.call('kv.undo', { undo: deleted.undo ?? '' })).toEqual({
    restored: 20,
    changedSince: [],
    notKept: 0,
  });
  expect((await kv.get('a.k3'))?.string()).toBe('3');
  const purged = await over(
    (await at.call('kv.removeKeys', { bucket: 'branch', chosen: { keys: ['a.k1', 'nowhere'] }, how: 'purge' })).job,
  );
  expect(purged).toMatchObject({ total: 1, stored: 1, undo: null });
  expect((await kv.get('a.k1'))?.operation).toBe('PURGE');
  expect((await kv.get('b'))?.string()).toBe('stays');
});

test('counts and purges the markers of deleted keys, but not of keys that were written again', async () => {
  const kv = await at.bucket('markers', { history: 3 });
  for (const key of ['a', 'b', 'c']) await kv.put(key, '1');
  await kv.delete('a');
  await kv.purge('b');
  await kv.delete('c');
  await kv.put('c', 'back');

  expect(await at.call('kv.purgeMarkers', { bucket: 'markers', olderThanMs: 600_000, dryRun: true })).toMatchObject({
    markers: 0,
  });
  const { markers, job } = await at.call('kv.purgeMarkers', { bucket: 'markers', olderThanMs: 0, dryRun: false });
  const done = await over(job ?? '');

  expect(markers).toBe(2);
  expect(done).toMatchObject({ stored: 2, failed: 0 });
  // The marker is gone too, so a watcher that was disconnected does not learn about the deletion.
  expect(await kv.get('a')).toBeNull();
  expect((await kv.get('c'))?.string()).toBe('back');
  expect((await kv.status()).values).toBe(3);
});

test('counts the keys that a cancelled import did not write, and a retry writes them', async () => {
  const kv = await at.bucket('cancelled', { replicas: 3 });
  const text = Array.from({ length: 600 }, (_, i) => JSON.stringify({ key: `k${i}`, value: String(i) })).join('\n');
  const planned = await plan('cancelled', 'ndjson', text);
  const { job } = await at.call('kv.import', { upload: planned.upload });

  await at.call('kv.cancelJob', { job });
  const cancelled = await over(job);

  expect(cancelled.at).toBe('cancelled');
  expect(cancelled.untried).toBeGreaterThan(0);
  expect(cancelled.stored + cancelled.untried + cancelled.unknown + cancelled.failed).toBe(600);
  await at.call('kv.retryJob', { job });
  const done = await until(
    'the retry is over',
    () => jobs.value.find((item) => item.id === job && item.at === 'done'),
    {
      lastSeen: () => jobs.value,
    },
  );
  expect(done).toMatchObject({ stored: 600, untried: 0, failed: 0 });
  // Each value is stored once: there are as many messages as keys.
  await until('all messages are there', async () => (await kv.status()).streamInfo.state.last_seq === 600);
});

test.each([
  ['that the quick reader knows', 'many', (i: number) => `app.s${i % 100}.k${i}: "value ${i}"`, 100_000],
  [
    'that only the full parser knows',
    'odd',
    (i: number) => `app.s${i % 100}.k${i}: ${i < 50 ? '*v' : `"value ${i}"`}`,
    40_000,
  ],
])('answers others while it reads the many keys of a YAML file %s', async (_, bucket, line, count) => {
  await at.bucket(bucket);
  const text = [
    `first: ${bucket === 'odd' ? '&v ' : ''}one`,
    ...Array.from({ length: count }, (_one, i) => line(i)),
  ].join('\n');
  const upload = await uploaded(text);

  let isOver = false;
  const planned = at
    .call('kv.planImport', { upload, bucket, format: 'yaml', existing: 'overwrite' })
    .finally(() => (isOver = true));
  let answers = 0;
  for (; !isOver; answers += 1) await at.get(bucket, 'any');

  expect((await planned).counts).toMatchObject({ create: count + 1, refused: 0 });
  expect(answers).toBeGreaterThan(20);
});

test('forgets a text that it refused, and an import that nobody wants any more', async () => {
  await at.bucket('forgotten');
  const bad = await uploaded('a: "');
  const good = await uploaded('a: 1');
  const asked = { bucket: 'forgotten', format: 'yaml', existing: 'overwrite' } as const;

  await expect(at.call('kv.planImport', { upload: bad, ...asked })).rejects.toMatchObject({ code: 'import-invalid' });
  await at.call('kv.planImport', { upload: good, ...asked });
  await at.call('kv.uploadForget', { upload: good });

  for (const upload of [bad, good])
    await expect(at.call('kv.import', { upload })).rejects.toMatchObject({ code: 'upload-unknown' });
});

test('shows the start of a long value in the plan, wherever the cut falls in a character', async () => {
  await at.bucket('long');
  const values = ['', 'a', 'ab', 'abc'].map((start) => start + '€'.repeat(500));
  const lines = values.map((value, i) => JSON.stringify({ key: `k${i}`, value }));

  const { keys } = await plan('long', 'ndjson', lines.join('\n'));

  expect(keys.map(({ value }) => value)).toEqual(values.map((value) => `${value.slice(0, 200)}…`));
});

test('reports an unknown upload or job', async () => {
  await expect(at.call('kv.import', { upload: 'nowhere' })).rejects.toMatchObject({ code: 'upload-unknown' });
  await expect(at.call('kv.cancelJob', { job: 'nowhere' })).rejects.toMatchObject({ code: 'job-unknown' });
});

test('stores a value that was uploaded in parts', async () => {
  const kv = await at.bucket('large');
  const value = Buffer.alloc(900_000, 'x');
  const text = value.toString('base64');
  const { upload } = await at.call('kv.uploadBegin', null);
  for (let from = 0; from < text.length; from += 400_000)
    await at.call('kv.uploadPart', { upload, text: text.slice(from, from + 400_000) });

  await at.call('kv.put', { bucket: 'large', key: 'k', upload, expect: { at: 'any' } });

  expect((await kv.get('k'))?.length).toBe(900_000);
});
