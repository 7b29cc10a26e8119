import { mkdtemp, readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream } from '@nats-io/jetstream';
import { describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { StreamConfig } from '#features/config/model/stream/index.ts';

const lab = forAllTests(() => TestCore.ready({ elections: 'quick' }));
const app = forAllTests(() => lab.connect());

const create = (config: StreamConfig) => lab.call('stream.create', { num_replicas: 3, ...config });

/** Publishes to JetStream. Retries on "no responders", because the client's node may not know a new stream yet. */
const store = (subject: string, payload: string | Uint8Array) =>
  jetstream(app).publish(subject, payload, { timeout: 20_000, retries: 5 });

async function publish(subject: (i: number) => string, count: number): Promise<void> {
  for (let i = 0; i < count; i += 1) await store(subject(i), `message ${i}`);
}

describe('a stream that was deleted', () => {
  test('comes back with its messages, sequences and consumers, and its snapshot is used up', async () => {
    await create({ name: 'KEPT', subjects: ['kept.>'] });
    await publish((i) => `kept.${i % 3}`, 40);
    await lab.call('consumer.create', { stream: 'KEPT', config: { durable_name: 'reader', ack_policy: 'explicit' } });
    const list = lab.topic('snapshot.list', null);

    const losses = await lab.call('stream.losses', { name: 'KEPT', what: { kind: 'remove' } });
    expect(losses).toMatchObject({ messages: 40, consumers: 1, undo: { can: 'undo', days: 7 } });
    const lost = await lab.call('stream.remove', { name: 'KEPT', confirm: 'KEPT' });

    expect(lost.messages).toBe(40);
    expect(list.value.snapshots).toMatchObject([
      { id: lost.snapshot, stream: 'KEPT', before: 'deleted', messages: 40, consumers: 1 },
    ]);
    await expect(lab.call('stream.get', { name: 'KEPT' })).rejects.toMatchObject({ code: 'stream-not-found' });

    const undone = await lab.call('snapshot.undo', { id: lost.snapshot ?? '', as: null, replace: false });

    expect(undone).toEqual({ stream: 'KEPT', messages: 40 });
    const back = await lab.call('stream.get', { name: 'KEPT' });
    expect(back).toMatchObject({
      state: { messages: 40, first_seq: 1, last_seq: 40, consumers: 1 },
      config: { subjects: ['kept.>'] },
    });
    expect(list.value.snapshots).toEqual([]);
    await expect(
      lab.call('snapshot.undo', { id: lost.snapshot ?? '', as: null, replace: false }),
    ).rejects.toMatchObject({ code: 'snapshot-gone' });
  });

  test('without messages comes back with its configuration and its consumers', async () => {
    await create({ name: 'BARE', subjects: ['bare'], description: 'made with care' });
    await lab.call('consumer.create', { stream: 'BARE', config: { durable_name: 'c', ack_policy: 'explicit' } });

    const { snapshot } = await lab.call('stream.remove', { name: 'BARE', confirm: 'BARE' });
    await lab.call('snapshot.undo', { id: snapshot ?? '', as: null, replace: false });

    expect(await lab.call('stream.get', { name: 'BARE' })).toMatchObject({
      state: { messages: 0, consumers: 1 },
      config: { description: 'made with care' },
    });
    expect(await lab.call('stream.purge', { name: 'BARE', confirm: 'BARE', purge: {} })).toEqual({
      messages: 0,
      snapshot: null,
    });
  });

  test('can be restored if it was in memory, and Jetlab says so before', async () => {
    await create({ name: 'FLEETING', subjects: ['fleeting'], storage: 'memory', num_replicas: 1 });
    await publish(() => 'fleeting', 3);

    const losses = await lab.call('stream.losses', { name: 'FLEETING', what: { kind: 'remove' } });
    const lost = await lab.call('stream.remove', { name: 'FLEETING', confirm: 'FLEETING' });

    expect(losses.undo).toMatchObject({ can: 'undo' });
    await lab.call('snapshot.undo', { id: lost.snapshot ?? '', as: null, replace: false });
    const restored = await lab.call('stream.get', { name: 'FLEETING' });
    expect(restored).toMatchObject({ config: { storage: 'memory' }, state: { messages: 3 } });
  });

  test('is deleted only if its exact name is typed', async () => {
    await expect(lab.call('stream.remove', { name: 'KEPT', confirm: 'kept' })).rejects.toMatchObject({
      code: 'confirmation-mismatch',
    });
  });
});

describe('a purge', () => {
  test.each([
    ['all messages', {}, 30],
    ['one subject', { subject: 'thin.1' }, 10],
    ['a wildcard', { subject: 'thin.*' }, 30],
    ['messages below a sequence', { before: 11 }, 10],
    ['all but the newest messages', { keep: 4 }, 26],
    ['all but the newest messages of a subject', { subject: 'thin.2', keep: 3 }, 7],
  ])('of %s deletes as many messages as the preview said', async (_, purge, count) => {
    await create({ name: 'THIN', subjects: ['thin.*'], num_replicas: 1, storage: 'memory' });
    await publish((i) => `thin.${i % 3}`, 30);

    const losses = await lab.call('stream.losses', { name: 'THIN', what: { kind: 'purge', purge } });
    const purged = await lab.call('stream.purge', { name: 'THIN', confirm: 'THIN', purge });

    expect(losses.messages).toBe(count);
    expect(purged).toMatchObject({ messages: count });
    const removed = await lab.call('stream.remove', { name: 'THIN', confirm: 'THIN' });
    for (const { snapshot } of [purged, removed]) await lab.call('snapshot.forget', { id: snapshot ?? '' });
  });

  test('counts each consumer that has not acked the messages', async () => {
    await create({ name: 'UNREAD', subjects: ['unread'], num_replicas: 1 });
    for (const durable_name of ['first', 'second'])
      await lab.call('consumer.create', { stream: 'UNREAD', config: { durable_name, ack_policy: 'explicit' } });
    await publish(() => 'unread', 1);

    await until('both consumers are counted', async () => {
      const { unprocessed } = await lab.call('stream.losses', { name: 'UNREAD', what: { kind: 'purge', purge: {} } });
      return unprocessed?.others === 1;
    });
  });

  test('whose snapshot is damaged keeps the present messages when its undo fails', async () => {
    await create({ name: 'TORN', subjects: ['torn'] });
    await publish(() => 'torn', 30);
    const id = (await lab.call('stream.purge', { name: 'TORN', confirm: 'TORN', purge: {} })).snapshot ?? '';
    await publish(() => 'torn', 2);
    await truncate(join(lab.workspace, 'snapshots', id, 'stream.tar.s2'), 300);

    await expect(lab.call('snapshot.undo', { id, as: null, replace: true })).rejects.toMatchObject({
      code: 'replacement-failed',
      details: { isBack: true },
    });

    expect((await lab.call('stream.get', { name: 'TORN' })).state).toMatchObject({ messages: 2, last_seq: 32 });
    const list = lab.topic('snapshot.list', null);
    for (const snapshot of (await until('the snapshots are read', () => list.value ?? null)).snapshots)
      await lab.call('snapshot.forget', { id: snapshot.id });
  });

  test('of a file stream can be undone, and the undo keeps the messages that arrived since', async () => {
    await create({ name: 'WASHED', subjects: ['washed'] });
    await publish(() => 'washed', 12);
    const { snapshot } = await lab.call('stream.purge', { name: 'WASHED', confirm: 'WASHED', purge: {} });
    await publish(() => 'washed', 2);

    const refused = lab.call('snapshot.undo', { id: snapshot ?? '', as: null, replace: false });
    await expect(refused).rejects.toMatchObject({ code: 'stream-exists' });
    await lab.call('snapshot.undo', { id: snapshot ?? '', as: null, replace: true });

    expect((await lab.call('stream.get', { name: 'WASHED' })).state).toMatchObject({ messages: 12, last_seq: 12 });
    const list = lab.topic('snapshot.list', null);
    const { snapshots } = await until('the snapshots are read', () => list.value ?? null);
    expect(snapshots).toMatchObject([{ stream: 'WASHED', messages: 2 }]);
    await lab.call('snapshot.forget', { id: snapshots[0]?.id ?? '' });
  });

  test('of a missing or sealed stream is refused', async () => {
    await expect(lab.call('stream.purge', { name: 'NOWHERE', confirm: 'NOWHERE', purge: {} })).rejects.toMatchObject({
      code: 'stream-not-found',
    });
    await create({ name: 'SEALED', subjects: ['sealed'], num_replicas: 1 });
    await lab.call('stream.seal', { name: 'SEALED', confirm: 'SEALED' });
    await expect(lab.call('stream.purge', { name: 'SEALED', confirm: 'SEALED', purge: {} })).rejects.toMatchObject({
      code: 'server-refused',
    });
  });
});

describe('a backup', () => {
  const ended = (id: string) =>
    until('the transfer has ended', () => {
      const one = lab.topic('stream.transfers', null).value.find((transfer) => transfer.id === id);
      return one !== undefined && one.state.at !== 'running' ? one : null;
    });

  test('is written in the layout of the nats CLI and restored under its own and another name', async () => {
    await create({ name: 'SAVED', subjects: ['saved.>'], num_replicas: 1 });
    await publish((i) => `saved.${i}`, 25);
    await lab.call('consumer.create', { stream: 'SAVED', config: { durable_name: 'c', ack_policy: 'explicit' } });

    const begun = await lab.call('stream.backup', { name: 'SAVED', folder: null, consumers: true });
    expect(await ended(begun.id)).toMatchObject({ kind: 'backup', state: { at: 'done', messages: 25 } });

    const file = JSON.parse(await readFile(join(begun.folder, 'backup.json'), 'utf8')) as object;
    expect(file).toMatchObject({ config: { name: 'SAVED' }, state: { messages: 25 } });
    expect((await readFile(join(begun.folder, 'stream.tar.s2'))).length).toBeGreaterThan(100);
    expect(await lab.call('stream.backups', null)).toMatchObject([{ stream: 'SAVED', messages: 25, consumers: 1 }]);

    const copy = await lab.call('stream.restore', { folder: begun.folder, name: 'COPY_OF_SAVED' });
    expect(await ended(copy.id)).toMatchObject({ kind: 'restore', state: { at: 'done' } });
    const restored = await lab.call('stream.get', { name: 'COPY_OF_SAVED' });
    // The original stream has the subjects, so the copy stores messages with its own name as subject.
    expect(restored).toMatchObject({ state: { messages: 25, consumers: 1 }, config: { subjects: ['COPY_OF_SAVED'] } });

    const onto = await lab.call('stream.restore', { folder: begun.folder, name: 'COPY_OF_SAVED' });
    expect((await ended(onto.id)).state).toMatchObject({
      at: 'failed',
      message: expect.stringContaining('COPY_OF_SAVED'),
    });
    expect((await lab.call('stream.get', { name: 'COPY_OF_SAVED' })).state.messages).toBe(25);

    await lab.call('stream.remove', { name: 'SAVED', confirm: 'SAVED' });
    const back = await lab.call('stream.restore', { folder: begun.folder, name: null });
    await ended(back.id);
    expect((await lab.call('stream.get', { name: 'SAVED' })).config.subjects).toEqual(['saved.>']);
  });

  test('that is cancelled leaves no file behind', async () => {
    await create({ name: 'LONG', subjects: ['long'], num_replicas: 1 });
    for (let i = 0; i < 40; i += 1) await store('long', new Uint8Array(200_000).fill(i));
    const begun = await lab.call('stream.backup', { name: 'LONG', folder: null, consumers: false });

    await lab.call('stream.cancelTransfer', { id: begun.id });

    expect((await ended(begun.id)).state.at).toBe('cancelled');
    await expect(readFile(join(begun.folder, 'stream.tar.s2'))).rejects.toMatchObject({ code: 'ENOENT' });
    await expect(lab.call('stream.cancelTransfer', { id: begun.id })).rejects.toMatchObject({ code: 'nothing-there' });

    const whole = await lab.call('stream.backup', { name: 'LONG', folder: null, consumers: false });
    expect((await ended(whole.id)).state.at).toBe('done');
    const restoring = await lab.call('stream.restore', { folder: whole.folder, name: 'HALF' });
    await lab.call('stream.cancelTransfer', { id: restoring.id });
    expect((await ended(restoring.id)).state.at).toBe('cancelled');
    await expect(lab.call('stream.get', { name: 'HALF' })).rejects.toMatchObject({ code: 'stream-not-found' });
  });

  test('into a folder of the user keeps the other files there and replaces no other backup', async () => {
    await create({ name: 'GUEST', subjects: ['guest'], num_replicas: 1 });
    for (let i = 0; i < 40; i += 1) await store('guest', new Uint8Array(200_000).fill(i));
    const folder = await mkdtemp(join(tmpdir(), 'jetlab-backup-'));
    await writeFile(join(folder, 'thesis.txt'), 'years of work');
    const backup = (name: string, to = folder) => lab.call('stream.backup', { name, folder: to, consumers: false });

    await expect(backup('NOWHERE')).rejects.toMatchObject({ code: 'stream-not-found' });
    await expect(backup('GUEST', 'backups/guest')).rejects.toMatchObject({ code: 'path-not-full' });
    const cancelled = await backup('GUEST');
    await lab.call('stream.cancelTransfer', { id: cancelled.id });
    expect((await ended(cancelled.id)).state.at).toBe('cancelled');
    expect(await readdir(folder)).toEqual(['thesis.txt']);

    const inner = await backup('GUEST', join(folder, 'made', 'for', 'it'));
    await lab.call('stream.cancelTransfer', { id: inner.id });
    expect((await ended(inner.id)).state.at).toBe('cancelled');
    expect(await readdir(folder)).toEqual(['thesis.txt']);

    expect((await ended((await backup('GUEST')).id)).state.at).toBe('done');
    const kept = await readFile(join(folder, 'backup.json'), 'utf8');
    await expect(backup('GUEST')).rejects.toMatchObject({ code: 'file-unwritable' });
    expect(await readFile(join(folder, 'backup.json'), 'utf8')).toBe(kept);
    expect((await readdir(folder)).toSorted()).toEqual(['backup.json', 'stream.tar.s2', 'thesis.txt']);
    await rm(folder, { recursive: true });
  });

  test('restores no stream if it is invalid or damaged', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'jetlab-backup-'));
    const restore = (name: string | null = null) => lab.call('stream.restore', { folder, name });

    await expect(restore()).rejects.toMatchObject({ code: 'backup-unreadable' });
    await writeFile(join(folder, 'stream.tar.s2'), 'not a snapshot at all');
    await writeFile(join(folder, 'backup.json'), '{"__proto__": {}, "config": 5}');
    await expect(restore()).rejects.toMatchObject({ code: 'backup-unreadable' });
    const state = { messages: 1, bytes: 1, consumer_count: 0 };
    await writeFile(
      join(folder, 'backup.json'),
      JSON.stringify({ config: { name: 'BROKEN', subjects: ['broken'] }, state }),
    );
    await expect(restore('../../up')).rejects.toMatchObject({ code: 'invalid-config' });
    await expect(restore()).rejects.toMatchObject({ code: 'backup-unreadable' });
    await writeFile(join(folder, 'stream.tar.s2'), '\u00FF\u0006\0\0S2sTwO and no more', 'latin1');
    const begun = await restore();
    expect((await ended(begun.id)).state.at).toBe('failed');
    await expect(lab.call('stream.get', { name: 'BROKEN' })).rejects.toMatchObject({ code: 'stream-not-found' });
    await rm(folder, { recursive: true });
  });
});
