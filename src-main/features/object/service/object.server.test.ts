import { createHash, randomBytes } from 'node:crypto';
import { Objm } from '@nats-io/obj';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { openAccount } from '#core/testing/open-account.ts';
import { newObjectBucketDraft, type ObjectBucketDraft } from '../model/object-bucket.ts';
import { createBucket, replicaNodesOf, sealBucket } from './buckets.ts';
import { findMeta, getObject, resolveObject } from './find-object.ts';
import { findOrphans } from './leftovers.ts';
import { chunkSubject, metaSubject } from './names.ts';
import { countChunks, readVerified } from './read-chunks.ts';
import { removeOrphaned } from './remove-chunks.ts';
import { ObjectUpload, type UploadFigures, type UploadPlan } from './upload.ts';

const lab = forAllTests(() => startTestCluster({ elections: 'quick' }));
const account = openAccount(lab);

test('stores an object that Jetlab and the NATS client read unchanged', async () => {
  await bucket('assets');
  const bytes = randomBytes(1_000_003);

  const entry = await put({ bucket: 'assets', name: 'maps/eu west.bin', metadata: { version: '7' } }, bytes);

  expect(entry).toMatchObject({ size: 1_000_003, chunks: 8, metadata: { version: '7' }, isOddlyNamed: false });
  expect(await read('assets', 'maps/eu west.bin')).toEqual(bytes);
  // Retry, because the official client reads from any replica, and reports a wrong digest if that replica still lacks
  // chunks.
  const store = await new Objm(await lab.connect()).open('assets');
  const official = await until('the official client reads the object', () => store.getBlob('maps/eu west.bin'));
  expect(Buffer.from(official)).toEqual(bytes);
});

test('reads an object that the NATS client stored', async () => {
  await bucket('theirs');
  const bytes = randomBytes(300_000);
  const store = await new Objm(await lab.connect()).open('theirs');
  await store.putBlob({ name: 'photo.jpg', description: 'of a cat' }, bytes);

  expect(await getObject(account, 'theirs', 'photo.jpg')).toMatchObject({ size: 300_000, description: 'of a cat' });
  expect(await read('theirs', 'photo.jpg')).toEqual(bytes);
});

test('stores a name beyond ASCII under its UTF-8 bytes, as the Go client does', async () => {
  await bucket('names');
  const name = 'Übersicht 東京.pdf';

  const entry = await put({ bucket: 'names', name }, Buffer.from('x'));

  // The expected subject is what the Go client computes: base64.URLEncoding of the name's UTF-8 bytes.
  expect(entry.subject).toBe('$O.names.M.w5xiZXJzaWNodCDmnbHkuqwucGRm');
  expect(await read('names', name)).toEqual(Buffer.from('x'));
});

test('finds an object whose name the NATS client stored as Latin-1, and marks it', async () => {
  await bucket('latin');
  const store = await new Objm(await lab.connect()).open('latin');
  await store.putBlob({ name: 'café' }, Buffer.from('crème'));

  expect(await getObject(account, 'latin', 'café')).toMatchObject({ isOddlyNamed: true });
  expect(await read('latin', 'café')).toEqual(Buffer.from('crème'));
  await expect(store.putBlob({ name: '東京' }, Buffer.from('x'))).rejects.toThrow(/character/i);
});

test('stores an empty object and one of a single byte', async () => {
  await bucket('small');

  expect(await put({ bucket: 'small', name: 'empty' }, Buffer.alloc(0))).toMatchObject({ size: 0, chunks: 0 });
  expect(await put({ bucket: 'small', name: 'one' }, Buffer.from('1'))).toMatchObject({ size: 1, chunks: 1 });
  expect(await read('small', 'empty')).toHaveLength(0);
  expect(await read('small', 'one')).toEqual(Buffer.from('1'));
});

test('deletes the chunks of a replaced object, and refuses to replace an old revision', async () => {
  await bucket('over');
  const first = await put({ bucket: 'over', name: 'a' }, randomBytes(400_000));
  const second = await put({ bucket: 'over', name: 'a', replaces: first.revision }, Buffer.from('new'));

  const late = put({ bucket: 'over', name: 'a', replaces: first.revision }, randomBytes(400_000));

  await expect(late).rejects.toMatchObject({
    code: 'object-changed',
    details: { expected: first.revision, found: second.revision },
  });
  expect(await countChunks(account, 'over', first.nuid)).toBe(0);
  expect(await read('over', 'a')).toEqual(Buffer.from('new'));
});

test('a cancelled upload leaves nothing behind', async () => {
  await bucket('cancel');
  const upload = new ObjectUpload(account, plan({ bucket: 'cancel', name: 'big' }));
  await upload.write(randomBytes(3_000_000));

  expect(await upload.abort()).toEqual({ left: 0 });

  expect(await countChunks(account, 'cancel', upload.nuid)).toBe(0);
  expect(await findMeta(account, 'cancel', metaSubject('cancel', 'big'), 'leader')).toBeNull();
});

test('deletes the chunks of an unfinished upload, but never those of a complete object', async () => {
  await bucket('left');
  const bytes = randomBytes(300_000);
  const whole = await put({ bucket: 'left', name: 'whole' }, bytes);
  const half = new ObjectUpload(account, plan({ bucket: 'left', name: 'half' }));
  await half.write(bytes);
  await until('its chunks are stored', async () => (await countChunks(account, 'left', half.nuid)) === 2);

  for (const { nuid, subject } of [whole, half.storedChunks])
    await removeOrphaned(account, { bucket: 'left', nuid, subject });

  expect(await read('left', 'whole')).toEqual(bytes);
  expect(await countChunks(account, 'left', half.nuid)).toBe(0);
});

test('a bucket that is full refuses an upload, and keeps none of its chunks', async () => {
  await bucket('full', { max_bytes: 1_000_000 });

  await expect(put({ bucket: 'full', name: 'big' }, randomBytes(1_500_000))).rejects.toMatchObject({
    details: { serverCode: 10077 },
  });

  const counts = await findOrphans(account, 'full', new Set());
  expect(counts).toEqual([]);
  expect(await put({ bucket: 'full', name: 'small' }, Buffer.from('fits'))).toMatchObject({ size: 4 });
});

test('a damaged chunk is refused', async () => {
  await bucket('damaged');
  const entry = await put({ bucket: 'damaged', name: 'a' }, randomBytes(300_000));
  const connection = await lab.connect();
  const manager = await account.manager('test');
  const last = await manager.streams.getMessage('OBJ_damaged', { last_by_subj: chunkSubject('damaged', entry.nuid) });
  if (!last) throw new Error('no chunk');
  await manager.streams.deleteMessage('OBJ_damaged', last.seq);

  await expect(read('damaged', 'a')).rejects.toMatchObject({ code: 'object-damaged' });

  const forged = Buffer.from(last.data);
  forged[0] = (forged[0] ?? 0) ^ 1;
  await connection.request(chunkSubject('damaged', entry.nuid), forged);
  await expect(read('damaged', 'a')).rejects.toMatchObject({ code: 'object-damaged', message: /digest/ });
});

test('refuses to create a bucket that exists', async () => {
  await bucket('once', { max_age: 3_600e9, metadata: { team: 'maps' } });

  await expect(bucket('once', { max_age: 3_600e9, metadata: { team: 'maps' } })).rejects.toMatchObject({
    code: 'stream-exists',
  });
  await expect(bucket('once')).rejects.toMatchObject({ code: 'stream-exists' });
});

test('reads objects of a sealed bucket, and refuses an upload to it', async () => {
  await bucket('sealed');
  await put({ bucket: 'sealed', name: 'a' }, Buffer.from('kept'));
  await sealBucket(account, 'sealed');

  await expect(put({ bucket: 'sealed', name: 'b' }, Buffer.from('x'))).rejects.toMatchObject({ code: 'bucket-sealed' });
  expect(await read('sealed', 'a')).toEqual(Buffer.from('kept'));
});

test('follows a link to an object of another bucket, and reports a broken link', async () => {
  await bucket('links');
  await bucket('targets');
  await put({ bucket: 'targets', name: 'real' }, Buffer.from('here'));
  const store = await new Objm(await lab.connect()).open('links');
  const target = await (await new Objm(await lab.connect()).open('targets')).info('real');
  if (!target) throw new Error('no target');
  await store.link('current', target);

  expect((await resolveObject(account, 'links', 'current')).entry).toMatchObject({ name: 'real', size: 4 });

  const targets = await new Objm(await lab.connect()).open('targets');
  await targets.delete('real');
  await expect(resolveObject(account, 'links', 'current')).rejects.toMatchObject({ code: 'object-link-broken' });
});

test('continues an upload after the stream leader was killed, with every chunk stored once', async () => {
  await bucket('killed');
  const bytes = randomBytes(24_000_000);
  const seen: UploadFigures[] = [];
  const upload = new ObjectUpload(account, plan({ bucket: 'killed', name: 'firmware.bin' }), (now) => seen.push(now));
  const { leader } = await replicaNodesOf(account, 'killed');
  if (!leader) throw new Error('no leader');

  for (let at = 0; at < bytes.length; at += 1_000_000) {
    await upload.write(bytes.subarray(at, at + 1_000_000));
    if (at === 12_000_000) await lab.kill(leader);
  }
  const entry = await upload.finish();

  expect(entry).toMatchObject({ size: bytes.length, chunks: Math.ceil(bytes.length / (128 * 1024)) });
  expect(seen.at(-1)?.resumed).toBeGreaterThan(0);
  expect(seen.some((figures) => figures.waitsForQuorum)).toBe(true);
  expect(seen.at(-1)?.waitsForQuorum).toBe(false);
  expect(sha(await read('killed', 'firmware.bin'))).toBe(sha(bytes));
});

async function bucket(name: string, change: Partial<ObjectBucketDraft> = {}): Promise<void> {
  await createBucket(account, { ...newObjectBucketDraft(), bucket: name, ...change });
}

function plan(change: Partial<UploadPlan> & { bucket: string; name: string }): UploadPlan {
  const subject = metaSubject(change.bucket, change.name);
  return { subject, replaces: 0, chunkSize: 128 * 1024, description: '', headers: {}, metadata: {}, ...change };
}

async function put(change: Parameters<typeof plan>[0], bytes: Buffer) {
  const upload = new ObjectUpload(account, plan(change));
  try {
    await upload.write(bytes);
    return await upload.finish();
  } catch (error) {
    await upload.abort();
    throw error;
  }
}

async function read(name: string, object: string): Promise<Buffer> {
  const { bucket: at, entry } = await resolveObject(account, name, object);
  const chunks: Uint8Array[] = [];
  for await (const chunk of readVerified({ account, bucket: at, entry })) chunks.push(chunk.data);
  return Buffer.concat(chunks);
}

function sha(bytes: Buffer): string {
  return createHash('sha256').update(bytes).digest('hex');
}

test('the subject of a name in ASCII is what the official client uses', () => {
  expect(metaSubject('b', 'a')).toBe('$O.b.M.YQ==');
});
