import type { StreamInfo } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { kvStreamConfig, newKvDraft } from '../model/kv-config.ts';
import { KvLab, textOf } from './testing/kv-lab.ts';

const at = forAllTests(() => KvLab.open());

const infoOf = async (stream: string): Promise<StreamInfo> =>
  (await at.app.request(`$JS.API.STREAM.INFO.${stream}`)).json<StreamInfo>();

test('a bucket is made with every option, and the client opens it', async () => {
  const kv = await at.bucket('full', {
    description: 'of the fleet',
    replicas: 3,
    history: 5,
    ttl: 60e9,
    markerTtl: 5e9,
    maxValueSize: 1_000,
    maxBytes: 1_000_000,
    storage: 'memory',
    compression: true,
    republish: { src: '', dest: 'told.>', headersOnly: true },
    metadata: { team: 'blue' },
  });

  const status = await kv.status();

  expect(status).toMatchObject({
    history: 5,
    ttl: 60_000,
    markerTTL: 5_000,
    maxValueSize: 1_000,
    max_bytes: 1_000_000,
  });
  expect(status).toMatchObject({ storage: 'memory', compression: true, replicas: 3, description: 'of the fleet' });
  const { config } = await infoOf('KV_full');
  expect(config).toMatchObject({ discard: 'new', deny_delete: true, allow_direct: true, duplicate_window: 60e9 });
  const listed = at.lab.topic('kv.buckets', null);
  const found = await until('the bucket is listed with its leader', () =>
    listed.value.find((item) => item.config.bucket === 'full' && item.leader !== null),
  );
  expect(found.config).toMatchObject({ history: 5, metadata: { team: 'blue' }, compression: true });
});

test('refuses to create a bucket that exists, and names the different options', async () => {
  await at.bucket('taken', { history: 3 });
  // For comparison: the client library returns the existing bucket and ignores the new options.
  expect((await (await at.kvm.create('taken', { history: 9, ttl: 1_000 })).status()).history).toBe(3);

  const again = at.call('kv.createBucket', newKvDraft({ bucket: 'taken', replicas: 1, history: 9, ttl: 1e9 }));

  await expect(again).rejects.toMatchObject({
    code: 'bucket-exists',
    details: { differences: ['history is 3 per key, not 9 per key', 'ttl is none, not 1 s'] },
  });
  expect((await infoOf('KV_taken')).config.max_msgs_per_subject).toBe(3);
});

test('refuses a history over 64 revisions, which the server accepts but clients do not', async () => {
  const wrong = at.call('kv.createBucket', newKvDraft({ bucket: 'deep', history: 65 }));

  await expect(wrong).rejects.toMatchObject({ code: 'invalid-config', details: { field: 'history' } });
  // For comparison: the client library sends the invalid history, and the server accepts it.
  expect((await (await at.kvm.create('deep', { history: 65 })).status()).history).toBe(65);
});

test('edits a bucket, and refuses options that cannot change, with the reasons', async () => {
  await at.bucket('edited', { history: 2, ttl: 600e9 });
  const edited = newKvDraft({
    bucket: 'edited',
    replicas: 1,
    history: 4,
    ttl: 30e9,
    description: 'short',
    markerTtl: 2e9,
  });

  await at.call('kv.updateBucket', edited);

  const { config } = await infoOf('KV_edited');
  expect(config).toMatchObject({ max_msgs_per_subject: 4, max_age: 30e9, duplicate_window: 30e9, allow_msg_ttl: true });
  const wrong = at.call('kv.updateBucket', { ...edited, storage: 'memory', denyDelete: false });
  await expect(wrong).rejects.toMatchObject({ code: 'edit-refused', details: { reasons: { length: 2 } } });
  const gone = at.call('kv.updateBucket', newKvDraft({ bucket: 'nowhere' }));
  await expect(gone).rejects.toMatchObject({ code: 'bucket-not-found' });
});

test('reports at once that a bucket does not exist', async () => {
  await expect(at.get('nowhere', 'a')).rejects.toMatchObject({ code: 'bucket-not-found' });
  const feed = at.lab.feed('kv.keys', { bucket: 'nowhere' });
  await until('the feed tells it', () => feed.items.some((item) => item.kind === 'problem' && item.isFinal));
});

test('counts keys and messages of a bucket separately', async () => {
  const kv = await at.bucket('counted', { history: 5 });
  for (const value of ['1', '2', '3']) await kv.put('k', value);
  await kv.delete('other');
  expect((await kv.status()).values).toBe(4);

  const listed = at.lab.topic('kv.buckets', null);
  const found = await until('the figures are there', () =>
    listed.value.find((item) => item.config.bucket === 'counted' && item.messages === 4),
  );

  expect(found.subjects).toBe(2);
});

test('reads the keys of a mirror, and refuses to write to it', async () => {
  const kv = await at.bucket('origin');
  await kv.put('a.b', 'one');
  await at.call('kv.createBucket', newKvDraft({ bucket: 'copy', mirror: 'origin' }));

  const entry = await until('the mirror has it', async () => (await at.get('copy', 'a.b')).entry);

  expect(textOf(entry.value)).toBe('one');
  const seen = at.keys('copy');
  await until('it is listed', () => seen.keys.has('a.b'));
  await expect(at.put('copy', 'a.b', 'x')).rejects.toMatchObject({
    code: 'read-only-bucket',
    details: { origin: 'origin' },
  });
});

test('reads the keys of a mirror whose transform renames them', async () => {
  await (await at.bucket('stock')).put('a.b', 'one');
  const config = kvStreamConfig(newKvDraft({ bucket: 'renamed', mirror: 'stock' }));
  const mirror = { name: 'KV_stock', subject_transforms: [{ src: '$KV.stock.>', dest: '$KV.renamed.>' }] };
  await at.app.request('$JS.API.STREAM.CREATE.KV_renamed', JSON.stringify({ ...config, mirror }), { timeout: 30_000 });

  const entry = await until('the mirror has it', async () => (await at.get('renamed', 'a.b')).entry);

  expect(textOf(entry.value)).toBe('one');
  const seen = at.keys('renamed');
  await until('it is listed', () => seen.keys.has('a.b'));
});

test('copies the chosen keys of a source into a bucket', async () => {
  const kv = await at.bucket('source-a');
  await kv.put('eu.one', '1');
  await kv.put('us.two', '2');

  await at.call(
    'kv.createBucket',
    newKvDraft({ bucket: 'gathered', sources: [{ bucket: 'source-a', filter: 'eu.>' }] }),
  );

  const entry = await until('the key has come', async () => (await at.get('gathered', 'eu.one')).entry);
  expect(textOf(entry.value)).toBe('1');
  expect((await at.get('gathered', 'us.two')).entry).toBeNull();
});

test('lists the messages of a bucket in the order of the stream', async () => {
  const kv = await at.bucket('tape', { history: 3 });
  await kv.put('a', '1');
  await kv.put('b', '1');
  await kv.put('a', '2');
  await kv.purge('b');

  const tape = await at.call('kv.tape', { bucket: 'tape' });

  expect(tape).toMatchObject({ firstSeq: 1, lastSeq: 4, stream: 'KV_tape', subjects: ['$KV.tape.>'] });
  expect(
    tape.messages.map(({ seq, key, operation, rollup, isNewest }) => [seq, key, operation, rollup, isNewest]),
  ).toEqual([
    [1, 'a', 'put', false, false],
    [3, 'a', 'put', false, true],
    [4, 'b', 'purge', true, true],
  ]);
  const ofKey = await at.call('kv.tape', { bucket: 'tape', key: 'a' });
  expect(ofKey.messages.map(({ seq }) => seq)).toEqual([1, 3]);
});

test('deletes a bucket after its name was typed, and an undo restores its keys', async () => {
  const kv = await at.bucket('doomed');
  await kv.put('a', '1');
  await kv.put('b', '2');

  const wrong = at.call('kv.removeBucket', { bucket: 'doomed', confirm: 'domed' });
  await expect(wrong).rejects.toMatchObject({ code: 'confirmation-mismatch' });
  const lost = await at.call('kv.removeBucket', { bucket: 'doomed', confirm: 'doomed' });

  expect(lost.messages).toBe(2);
  const undone = await at.call('snapshot.undo', { id: lost.snapshot ?? '', as: null, replace: false });
  expect(undone).toMatchObject({ stream: 'KV_doomed', messages: 2 });
  expect((await (await at.kvm.open('doomed')).get('b'))?.string()).toBe('2');
  await at.call('kv.removeBucket', { bucket: 'doomed', confirm: 'doomed' });
  await expect(at.call('kv.removeBucket', { bucket: 'doomed', confirm: 'doomed' })).rejects.toMatchObject({
    code: 'bucket-not-found',
  });
});
