import { createHash, randomBytes } from 'node:crypto';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { headers } from '@nats-io/nats-core';
import { Objm } from '@nats-io/obj';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newObjectBucketDraft } from '../model/object-bucket.ts';
import type { ObjectEntry, ObjectListItem, Transfer } from '../model/object.ts';
import { metaSubject } from './names.ts';

const core = forAllTests(() => TestCore.ready({ elections: 'quick' }));
const app = forAllTests(() => core.connect());
let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'jetlab-objects-'));
  await core.call('object.createBucket', { ...newObjectBucketDraft(), bucket: 'assets' });
  await core.call('object.createBucket', { ...newObjectBucketDraft(), bucket: 'other' });
});

afterAll(() => rm(folder, { recursive: true, force: true }));

test('updates only the fields of a bucket that can change', async () => {
  const draft = { ...newObjectBucketDraft(), bucket: 'edited', metadata: { team: 'maps' } };
  await core.call('object.createBucket', draft);

  await core.call('object.updateBucket', { ...draft, description: 'maps of all regions', max_bytes: 10_000_000 });

  await expect(core.call('object.updateBucket', { ...draft, storage: 'memory' })).rejects.toMatchObject({
    code: 'field-not-editable',
    details: { fields: ['storage'] },
  });
  expect((await (await new Objm(app).open('edited')).status()).streamInfo.config).toMatchObject({
    description: 'maps of all regions',
    max_bytes: 10_000_000,
    storage: 'file',
    metadata: { team: 'maps' },
  });
});

test('uploads an object in pieces, lists it and reads a range from its middle', async () => {
  const list = core.feed('object.list', { bucket: 'assets' });
  const bytes = randomBytes(3_000_000);

  const entry = await put('assets', 'maps/eu.bin', bytes);

  expect(entry.size).toBe(bytes.length);
  await until('the object is listed', () => names(list.items).includes('maps/eu.bin'));
  const middle = await core.call('object.range', {
    bucket: 'assets',
    name: 'maps/eu.bin',
    offset: 2_500_000,
    length: 1_000,
  });
  expect(Buffer.from(middle.base64, 'base64')).toEqual(bytes.subarray(2_500_000, 2_501_000));
  const chunks = await core.call('object.chunks', { bucket: 'assets', name: 'maps/eu.bin' });
  expect(chunks).toMatchObject({ total: 23, nodes: expect.arrayContaining(['n1', 'n2', 'n3']) as string[] });
  expect(chunks.chunks.reduce((sum, chunk) => sum + chunk.size, 0)).toBe(bytes.length);
});

test('refuses a chunk size over the limit of the server before it sends anything', async () => {
  const wanted = core.call('object.putBegin', { ...begin('assets', 'big.bin'), chunkSize: 2_000_000 });

  await expect(wanted).rejects.toMatchObject({ code: 'invalid-config', details: { field: 'chunkSize' } });
});

test('saves an object under a new name instead of overwriting a file', async () => {
  await put('assets', '../../evil.txt', Buffer.from('harmless'));
  await writeFile(join(folder, 'evil.txt'), 'mine');

  const saved = await ended(await save('assets', '../../evil.txt'));

  expect(saved).toMatchObject({ state: 'done', path: join(folder, 'evil (2).txt') });
  expect(await readFile(join(folder, 'evil.txt'), 'utf8')).toBe('mine');
  expect(await readFile(join(folder, 'evil (2).txt'), 'utf8')).toBe('harmless');
});

test('a damaged object is refused on saving, and no file is left', async () => {
  const entry = await put('assets', 'broken.bin', randomBytes(400_000));
  const account = core.core.host;
  await damage(entry);

  const saved = await ended(await save('assets', 'broken.bin'));

  expect(saved).toMatchObject({ state: 'failed', error: { code: 'object-damaged' } });
  expect((await readdir(folder)).filter((file) => file.includes('broken') || file.endsWith('.part'))).toEqual([]);
  const checked = await ended((await account.call('object.verifyBucket', { bucket: 'assets' })).transfer);
  expect(checked.faults.map((fault) => fault.name)).toEqual(['broken.bin']);
});

test('deletes an object, and an undo restores it unchanged', async () => {
  const bytes = randomBytes(200_000);
  const entry = await put('assets', 'manual.pdf', bytes);
  const list = core.feed('object.list', { bucket: 'assets' });
  await until('the object is listed', () => names(list.items).includes('manual.pdf'));

  const removed = await core.call('object.remove', { bucket: 'assets', name: 'manual.pdf', revision: entry.revision });
  await until('it is gone', () => !names(list.items).includes('manual.pdf'));
  await expect(core.call('object.get', { bucket: 'assets', name: 'manual.pdf' })).rejects.toMatchObject({
    code: 'object-not-found',
  });
  await core.call('object.undoRemove', { id: removed.id });

  await until('it is back', () => names(list.items).includes('manual.pdf'));
  const saved = await ended(await save('assets', 'manual.pdf'));
  expect(saved.state).toBe('done');
  expect(sha(await readFile(saved.path ?? ''))).toBe(sha(bytes));
});

describe('the name of a deleted object can be used again', () => {
  const bucket = 'other';
  const acts = {
    upload: (name: string) => put(bucket, name, Buffer.from('new')),
    link: (name: string) => core.call('object.link', { bucket, name, to: { bucket: 'assets', name: 'any' } }),
    async copy(name: string) {
      await put('assets', `original of ${name}`, Buffer.from('new'));
      const from = { bucket: 'assets', name: `original of ${name}` };
      const { transfer } = await core.call('object.copy', { from, to: { bucket, name }, replaces: 0 });
      expect(await ended(transfer)).toMatchObject({ state: 'done' });
    },
    async rename(name: string) {
      const { revision } = await put(bucket, `old ${name}`, Buffer.from('new'));
      const kept = { description: '', headers: {}, metadata: {} };
      await core.call('object.edit', { bucket, name: `old ${name}`, revision, to: name, ...kept });
    },
  };
  /** The ways in which an object can be removed, so that its name is free again. */
  const ends = {
    async 'deleted here'(name: string) {
      const { revision } = await put(bucket, name, Buffer.from('old'));
      await core.call('object.remove', { bucket, name, revision });
    },
    async 'deleted here, and its chunks too'(name: string) {
      const { revision } = await put(bucket, name, Buffer.from('old'));
      const { id } = await core.call('object.remove', { bucket, name, revision });
      await core.call('object.purgeRemoved', { id });
    },
    async 'deleted by another client'(name: string) {
      await put(bucket, name, Buffer.from('old'));
      await (await new Objm(app).open(bucket)).delete(name);
    },
    /** Simulates an expiry by publishing the marker that the server leaves with `subject_delete_marker_ttl`. */
    async 'ended by its age'(name: string) {
      const marker = headers();
      marker.set('Nats-Marker-Reason', 'MaxAge');
      await app.request(metaSubject(bucket, name), '', { headers: marker, timeout: 5_000 });
    },
  };

  for (const [act, use] of Object.entries(acts)) {
    for (const [end, free] of Object.entries(ends)) {
      test(`${act}, ${end}`, async () => {
        const name = `${act}, ${end}`;
        await free(name);

        await use(name);

        expect(await core.call('object.get', { bucket, name })).toMatchObject({ name });
        await expect(use(name)).rejects.toBeDefined();
      });
    }
  }
});

test('replaces an object whose name another client encoded differently, so that this client reads the new one', async () => {
  const theirs = await new Objm(app).open('other');
  await theirs.putBlob({ name: 'café' }, Buffer.from('old'));
  const { revision } = await core.call('object.get', { bucket: 'other', name: 'café' });

  await put('other', 'café', Buffer.from('new'), revision);

  expect(Buffer.from((await theirs.getBlob('café')) ?? []).toString()).toBe('new');
});

test('deletes the chunks of a removed object for good', async () => {
  const entry = await put('other', 'x', randomBytes(300_000));
  const { id } = await core.call('object.remove', { bucket: 'other', name: 'x', revision: entry.revision });
  await core.call('object.purgeRemoved', { id });

  await expect(core.call('object.undoRemove', { id })).rejects.toMatchObject({ code: 'transfer-unknown' });
  expect(await core.call('object.orphans', { bucket: 'other' })).toEqual([]);
});

test('a deleted object whose chunks were purged is not restored', async () => {
  const { revision, nuid } = await put('other', 'purged.txt', Buffer.from('words'));
  const { id } = await core.call('object.remove', { bucket: 'other', name: 'purged.txt', revision });
  const purge = JSON.stringify({ filter: `$O.other.C.${nuid}` });
  await (await core.connect()).request('$JS.API.STREAM.PURGE.OBJ_other', purge, { timeout: 20_000 });

  await expect(core.call('object.undoRemove', { id })).rejects.toMatchObject({ code: 'object-purged' });

  await expect(core.call('object.get', { bucket: 'other', name: 'purged.txt' })).rejects.toMatchObject({
    code: 'object-not-found',
  });
});

test('renaming keeps the bytes, and an old revision is refused', async () => {
  const entry = await put('other', 'draft.txt', Buffer.from('words'));
  const change = { bucket: 'other', description: '', headers: {}, metadata: { by: 'me' } };

  const renamed = await core.call('object.edit', {
    ...change,
    name: 'draft.txt',
    revision: entry.revision,
    to: 'final.txt',
  });

  expect(renamed).toMatchObject({ name: 'final.txt', nuid: entry.nuid, metadata: { by: 'me' } });
  const again = core.call('object.edit', { ...change, name: 'final.txt', revision: 1, to: 'other.txt' });
  await expect(again).rejects.toMatchObject({ code: 'object-changed' });
  await expect(core.call('object.get', { bucket: 'other', name: 'draft.txt' })).rejects.toMatchObject({
    code: 'object-not-found',
  });
});

test('the list loses the old name of an object that Jetlab or another client renames', async () => {
  const bucket = 'assets';
  const { revision } = await put(bucket, 'note 1', Buffer.from('words'));
  const list = core.feed('object.list', { bucket });
  const notes = async (name: string) => {
    await until(`${name} is listed`, () => names(list.items).includes(name));
    return names(list.items).filter((item) => item.startsWith('note '));
  };
  await until('the whole list', () => list.items.some(({ kind }) => kind === 'listed'));

  const kept = { description: '', headers: {}, metadata: {} };
  await core.call('object.edit', { bucket, name: 'note 1', revision, to: 'note 2', ...kept });
  expect(await notes('note 2')).toEqual(['note 2']);

  await (await new Objm(app).open(bucket)).update('note 2', { name: 'note 3' });
  expect(await notes('note 3')).toEqual(['note 3']);
});

test('copies an object to another bucket with its own chunks', async () => {
  await put('assets', 'logo.png', randomBytes(150_000));

  const { transfer } = await core.call('object.copy', {
    from: { bucket: 'assets', name: 'logo.png' },
    to: { bucket: 'other', name: 'brand/logo.png' },
    replaces: 0,
  });

  expect(await ended(transfer)).toMatchObject({ state: 'done', kind: 'copy' });
  const [from, to] = await Promise.all([
    core.call('object.get', { bucket: 'assets', name: 'logo.png' }),
    core.call('object.get', { bucket: 'other', name: 'brand/logo.png' }),
  ]);
  expect(to.digest).toBe(from.digest);
  expect(to.nuid).not.toBe(from.nuid);
});

test('exports a bucket to a folder, and writes no file outside of it', async () => {
  const { transfer } = await core.call('object.exportBucket', { bucket: 'assets', directory: folder });

  const exported = await ended(transfer);

  expect(exported).toMatchObject({ state: 'done', path: join(folder, 'assets') });
  expect(exported.faults.map((fault) => fault.name)).toEqual(['broken.bin']);
  expect(await readdir(join(folder, 'assets', 'maps'))).toEqual(['eu.bin']);
  expect(await readFile(join(folder, 'assets', '_', '_', 'evil.txt'), 'utf8')).toBe('harmless');
});

test('deletes the chunks of a cancelled upload, and finds chunks that belong to no object', async () => {
  const { transfer } = await core.call('object.putBegin', begin('other', 'half.bin'));
  await core.call('object.putPiece', { transfer, base64: randomBytes(400_000).toString('base64') });
  await core.call('object.cancel', { transfer });

  expect(await ended(transfer)).toMatchObject({ state: 'cancelled' });
  expect(await core.call('object.orphans', { bucket: 'other' })).toEqual([]);

  await app.request('$O.other.C.LEFTBEHIND', 'chunk');
  expect(await core.call('object.orphans', { bucket: 'other' })).toEqual([{ nuid: 'LEFTBEHIND', chunks: 1 }]);
  expect(await core.call('object.removeOrphans', { bucket: 'other', nuids: ['LEFTBEHIND'] })).toEqual({ chunks: 1 });
});

test('pauses and resumes an upload', async () => {
  const { transfer } = await core.call('object.putBegin', begin('other', 'slow.bin'));
  await core.call('object.pause', { transfer });
  const piece = core.call('object.putPiece', { transfer, base64: Buffer.from('abc').toString('base64') });
  expect(transferOf(transfer).state).toBe('paused');

  await core.call('object.resume', { transfer });
  await piece;

  expect(await core.call('object.putEnd', { transfer })).toMatchObject({ size: 3 });
});

test('reads an object through a link, and reports a link whose target was deleted', async () => {
  const target = await put('assets', 'v2', Buffer.from('two'));
  await core.call('object.link', { bucket: 'other', name: 'current', to: { bucket: 'assets', name: 'v2' } });

  const read = await core.call('object.range', { bucket: 'other', name: 'current', offset: 0, length: 10 });
  expect(Buffer.from(read.base64, 'base64').toString()).toBe('two');

  await core.call('object.remove', { bucket: 'assets', name: 'v2', revision: target.revision });
  await expect(
    core.call('object.range', { bucket: 'other', name: 'current', offset: 0, length: 10 }),
  ).rejects.toMatchObject({ code: 'object-link-broken' });
});

function begin(bucket: string, name: string) {
  return { bucket, name, size: null, replaces: 0, chunkSize: null, description: '', headers: {}, metadata: {} };
}

async function put(bucket: string, name: string, bytes: Buffer, replaces = 0): Promise<ObjectEntry> {
  const { transfer } = await core.call('object.putBegin', { ...begin(bucket, name), size: bytes.length, replaces });
  for (let at = 0; at < bytes.length; at += 400_000) {
    const base64 = bytes.subarray(at, at + 400_000).toString('base64');
    await core.call('object.putPiece', { transfer, base64 });
  }
  return core.call('object.putEnd', { transfer });
}

async function save(bucket: string, name: string): Promise<string> {
  const input = { bucket, name, directory: folder, fileName: null };
  return (await core.call('object.save', input)).transfer;
}

function transferOf(id: string): Transfer {
  const found = core.topic('object.transfers', null).value.find((item) => item.id === id);
  if (!found) throw new Error(`no transfer ${id}`);
  return found;
}

function ended(id: string): Promise<Transfer> {
  const list = core.topic('object.transfers', null);
  return until(
    'the transfer has ended',
    () => list.value.find((item) => item.id === id && item.endedAt !== null) ?? null,
    { lastSeen: () => list.value.find((item) => item.id === id) },
  );
}

function names(items: readonly ObjectListItem[]): string[] {
  const known = new Set<string>();
  for (const item of items) {
    if (item.kind !== 'entries') continue;
    for (const entry of item.entries) known.add(entry.name);
    for (const name of item.gone) known.delete(name);
  }
  return [...known];
}

/** Deletes one chunk, as if a client had purged too much. */
async function damage(entry: ObjectEntry): Promise<void> {
  const { chunks } = await core.call('object.chunks', { bucket: 'assets', name: entry.name });
  const body = JSON.stringify({ seq: chunks[1]?.seq });
  await app.request('$JS.API.STREAM.MSG.DELETE.OBJ_assets', body);
}

function sha(bytes: Buffer): string {
  return createHash('sha256').update(bytes).digest('hex');
}
