import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstream, jetstreamManager, RetentionPolicy } from '@nats-io/jetstream';
import { headers, Match } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { TransferJob } from '../../model/transfer.ts';

const lab = forAllTests(() => TestCore.ready({ elections: 'quick' }));
const app = forAllTests(() => lab.connect());
const manager = forAllTests(() => jetstreamManager(app));
const jobs = forAllTests(() => lab.topic('transfer.jobs', null));

async function ended({ id }: { id: string }): Promise<TransferJob> {
  return until('the job ends', () => jobs.value.find((job) => job.id === id && job.at !== 'running') ?? null, {
    lastSeen: () => jobs.value.find((job) => job.id === id),
  });
}

async function fill(stream: string, prefix: string, count: number, more: object = {}) {
  await manager.streams.add({ name: stream, subjects: [`${prefix}.>`], num_replicas: 3, ...more });
  const js = jetstream(app);
  const odd = headers();
  odd.append('X-Order', '2', Match.Exact);
  odd.append('X-Order', '1', Match.Exact);
  odd.append('x-order', 'ü', Match.Exact);
  const all = Array.from({ length: count }, (_, i) => {
    const payload = i % 3 === 0 ? new Uint8Array([i % 256, 0, 255, 254]) : `{"i":${i},"ü":"😀"}`;
    return js.publish(`${prefix}.${i % 7}`, payload, { timeout: 60_000, ...(i % 5 === 0 && { headers: odd }) });
  });
  await Promise.all(all);
}

const path = (file: string) => join(lab.workspace, 'transfers', file);
const transfers = { from: null, to: null, subject: null };

async function contents(stream: string) {
  const { state } = await manager.streams.info(stream);
  const found = [];
  for (let seq = state.first_seq; seq <= state.last_seq; seq++) {
    const message = await manager.streams.getMessage(stream, { seq }).catch(() => null);
    if (message)
      found.push([message.subject.split('.').slice(1), [...message.data], [...message.header].map(([k, v]) => [k, v])]);
  }
  return found;
}

test.each([
  ['direct reads', { allow_direct: true }],
  ['reads from the leader of a work queue', { allow_direct: false, retention: RetentionPolicy.Workqueue }],
])('exports a stream by %s, and an import stores the same messages', async (_, config) => {
  const name = config.allow_direct ? 'DIRECT' : 'QUEUE';
  await fill(name, `${name}x`, 300, config);
  await manager.streams.deleteMessage(name, 7);
  for (let seq = 100; seq < 170; seq++) await manager.streams.deleteMessage(name, seq);
  const whole = await ended(await lab.call('transfer.export', { stream: name, format: 'ndjson', ...transfers }));
  expect(whole).toMatchObject({ at: 'done', done: 229, total: 229, error: null });
  const text = await readFile(path(whole.file), 'utf8');
  await writeFile(path('moved.ndjson'), text.replaceAll(`"${name}x.`, `"${name}y.`));
  await manager.streams.add({ name: `${name}2`, subjects: [`${name}y.>`], num_replicas: 3 });

  const target = { file: 'moved.ndjson', stream: `${name}2` };
  const check = await ended(await lab.call('transfer.check', target));
  const done = await ended(await lab.call('transfer.import', { ...target, leaveOutActing: true, messageIds: false }));

  expect(check.report).toMatchObject({ lines: 229, messages: 229, notTaken: 0, distinctSubjects: 7, acting: [] });
  expect(done).toMatchObject({ at: 'done', done: 229, counts: { acked: 229, refused: 0, skipped: 0 } });
  expect(await contents(`${name}2`)).toEqual(await contents(name));
});

test('exports the messages of a subject and a range of sequences as CSV', async () => {
  await fill('PART', 'part', 50, { allow_direct: true });

  const some = await ended(
    await lab.call('transfer.export', { stream: 'PART', format: 'csv', subject: 'part.3', from: 10, to: 40 }),
  );

  const lines = (await readFile(path(some.file), 'utf8')).trimEnd().split('\n');
  expect(lines[0]).toBe('\uFEFFseq,time,subject,bytes,headers,payload,encoding');
  expect(lines.slice(1).map((line) => line.split(',')[0])).toEqual(['11', '18', '25', '32', '39']);
});

test('two exports that start at once have a file each', async () => {
  await fill('TWICE', 'twice', 14);
  const range = { stream: 'TWICE', format: 'csv' as const, from: null, to: null };
  const [one, other] = await Promise.all(
    ['twice.1', 'twice.>'].map((subject) => lab.call('transfer.export', { ...range, subject })),
  );

  if (!one || !other) throw new Error('no jobs');
  await Promise.all([ended(one), ended(other)]);
  const lines = async ({ file }: { file: string }) =>
    (await readFile(path(file), 'utf8')).trim().split('\n').length - 1;
  expect([await lines(one), await lines(other)]).toEqual([2, 14]);
});

test('a dry run reports invalid lines and headers with an effect, and an import skips them', async () => {
  await fill('TARGET', 'target', 1);
  const line = (value: object) => JSON.stringify(value);
  const file = [
    line({
      subject: 'target.a',
      text: 'one',
      headers: [
        ['Nats-Expected-Last-Sequence', '999'],
        ['X', '1'],
      ],
    }),
    'not json',
    line({ subject: 'elsewhere.a', text: 'two' }),
    '',
    line({ subject: 'target.b', data: 'AP8=' }),
    line({ subject: 'target.*' }),
  ].join('\r\n');
  const bytes = Buffer.from(file);
  await lab.call('transfer.upload', {
    file: 'hand.ndjson',
    offset: 0,
    base64: bytes.subarray(0, 40).toString('base64'),
  });
  await lab.call('transfer.upload', { file: 'hand.ndjson', offset: 40, base64: bytes.subarray(40).toString('base64') });

  const target = { file: 'hand.ndjson', stream: 'TARGET' };
  const check = await ended(await lab.call('transfer.check', target));
  const plain = await ended(await lab.call('transfer.import', { ...target, leaveOutActing: false, messageIds: true }));
  const safe = await ended(await lab.call('transfer.import', { ...target, leaveOutActing: true, messageIds: true }));

  expect(check.report).toMatchObject({
    lines: 5,
    messages: 3,
    notTaken: 1,
    acting: [{ header: 'Nats-Expected-Last-Sequence', messages: 1 }],
  });
  expect(check.problems.map((problem) => problem.line)).toEqual([2, 3, 6]);
  expect(plain.counts).toEqual({ acked: 1, duplicates: 0, refused: 1, indeterminate: 0, skipped: 3 });
  expect(safe.counts).toEqual({ acked: 2, duplicates: 1, refused: 0, indeterminate: 0, skipped: 3 });
  const again = await ended(await lab.call('transfer.import', { ...target, leaveOutActing: true, messageIds: true }));
  expect(again.counts).toMatchObject({ acked: 2, duplicates: 2 });

  for (const text of ['price 10', 'price 99']) {
    const base64 = Buffer.from(line({ subject: 'target.a', text })).toString('base64');
    await lab.call('transfer.upload', { file: target.file, offset: 0, base64 });
    const other = await ended(await lab.call('transfer.import', { ...target, leaveOutActing: true, messageIds: true }));
    expect(other.counts, 'another file of that name and size').toMatchObject({ acked: 1, duplicates: 0 });
  }
});

test('refuses an upload with a gap and a path outside the folder, and reads files in pieces', async () => {
  await lab.call('transfer.upload', { file: 'a b.ndjson', offset: 0, base64: 'AAEC' });

  await expect(lab.call('transfer.upload', { file: 'a b.ndjson', offset: 9, base64: 'AA==' })).rejects.toMatchObject({
    code: 'transfer-file',
  });
  await expect(lab.call('transfer.read', { file: '../jetlab.db', offset: 0, length: 9 })).rejects.toMatchObject({
    code: 'bad-input',
  });
  await expect(lab.call('transfer.check', { file: 'none', stream: 'TARGET' })).rejects.toMatchObject({
    code: 'transfer-file',
  });
  expect(await lab.call('transfer.read', { file: 'a b.ndjson', offset: 1, length: 99 })).toEqual({
    base64: 'AQI=',
    size: 3,
  });
  await expect(lab.call('transfer.export', { stream: 'NONE', format: 'csv', ...transfers })).rejects.toMatchObject({
    code: 'stream-not-found',
  });
});

test('deletes the file of a cancelled export', async () => {
  await fill('LONG', 'long', 4_000, { allow_direct: true });
  const begun = await lab.call('transfer.export', { stream: 'LONG', format: 'ndjson', ...transfers });
  await lab.call('transfer.cancel', { id: begun.id });

  expect(await ended(begun)).toMatchObject({ at: 'cancelled' });
  await expect(readFile(path(begun.file))).rejects.toThrow('ENOENT');
});

test('counts the messages that a cancelled import has stored', async () => {
  await manager.streams.add({ name: 'STOPPED', subjects: ['stopped'], num_replicas: 3 });
  const line = JSON.stringify({ subject: 'stopped', text: 'x'.repeat(200) });
  await mkdir(join(lab.workspace, 'transfers'), { recursive: true });
  await writeFile(path('long.ndjson'), `${line}\n`.repeat(60_000));
  const begun = await lab.call('transfer.import', {
    file: 'long.ndjson',
    stream: 'STOPPED',
    leaveOutActing: true,
    messageIds: false,
  });

  await lab.call('transfer.cancel', { id: begun.id });

  const job = await ended(begun);
  const { state } = await manager.streams.info('STOPPED');
  expect(job).toMatchObject({ at: 'cancelled', error: null, counts: { refused: 0, indeterminate: 0, skipped: 0 } });
  expect(job.counts?.acked).toBe(state.messages);
  expect(state.messages).toBeLessThan(60_000);
});

// This test runs last, because the others need every node.
test('an export goes on after the leader is killed, and has every message', async () => {
  await fill('KILLED', 'killed', 10_000, { allow_direct: false });
  const { cluster } = await manager.streams.info('KILLED');
  const begun = await lab.call('transfer.export', { stream: 'KILLED', format: 'ndjson', ...transfers });
  await until('the export runs', () => jobs.value.some(({ id, done }) => id === begun.id && done > 0));

  await lab.call('node.kill', { node: cluster?.leader ?? '' });

  expect(await ended(begun)).toMatchObject({ at: 'done', done: 10_000 });
});
