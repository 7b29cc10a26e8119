import { createHash } from 'node:crypto';
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import { until } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import type { OutputOf } from '#features/contracts.ts';
import { readReplay, writeReplay } from './replay-file.ts';
import { TestRecording } from './testing/test-recording.ts';

const running = (acked: number, history: number[]): LoadStatus => ({
  at: 'running',
  runId: 'r1',
  plan: { stream: 'ORDERS', subjects: ['orders.new'], rate: 100, size: 10 },
  startedAt: 1,
  endedAt: null,
  figures: {
    acked,
    duplicates: 0,
    failed: 0,
    indeterminate: 0,
    inFlight: 0,
    retries: 0,
    ackedPerSecond: 100,
    p50Ms: 1,
    p99Ms: 2,
    node: 'n1',
    lastError: null,
  },
  gaps: [],
  longestGapMs: 0,
  history: history.map((at) => ({ at, ackedPerSecond: at % 7, p99Ms: null })),
  failure: null,
});

test('returns the values of every recorded moment, during the recording and after it', async () => {
  using folder = tempFolder();
  await using session = new TestRecording(folder.path, { chunkMs: 40 });
  session.lab('ready');
  const reported: { time: number; load: LoadStatus }[] = [];
  for (let step = 1; step <= 30; step += 1) {
    const load = running(
      step,
      Array.from({ length: 20 }, (_, i) => step + i),
    );
    session.sources['load.status'].set(load);
    reported.push({ time: await session.written('load.status', load), load });
  }

  for (const { time, load } of reported) expect((await session.at(time)).values['load.status']).toEqual(load);
  session.lab('off');
  const ended = await session.ended();
  expect(ended.state).toBe('ended');
  for (const { time, load } of reported) expect((await session.at(time)).values['load.status']).toEqual(load);
  await expect(session.at(ended.from - 1)).rejects.toMatchObject({ code: 'moment-not-recorded' });
  await expect(session.at(ended.to + 1)).rejects.toMatchObject({ code: 'moment-not-recorded' });
});

test('a list that is open over a restart of the lab gets the new recording with its first frame', async () => {
  using folder = tempFolder();
  await using session = new TestRecording(folder.path);
  let states: string[] = [];
  const stop = session.host.watch('recording.list', null, (list) => (states = list.map(({ state }) => state)));
  session.lab('ready');
  session.lab('off');
  await until('the first recording has ended', () => states.join() === 'ended');

  session.lab('ready');
  await session.written('load.status', { at: 'idle' });

  expect(session.list.map(({ state }) => state)).toEqual(['recording', 'ended']);
  stop();
});

test('a change is recorded at its own time, although the host is too busy to write it then', async () => {
  using folder = tempFolder();
  await using session = new TestRecording(folder.path);
  session.lab('ready');
  const load = running(7, [1]);

  session.sources['load.status'].set(load);
  const changedAt = Date.now();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  await session.written('load.status', load);

  expect((await session.at(changedAt + 100)).values['load.status']).toEqual(load);
});

test('a moment that was read stays as it was, although a change was overdue then', async () => {
  using folder = tempFolder();
  await using session = new TestRecording(folder.path);
  session.lab('ready');
  const [before, after] = [running(1, [1]), running(2, [1])];
  session.sources['load.status'].set(before);
  await session.written('load.status', before);

  session.sources['load.status'].set(after);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  const time = Date.now();
  const read = await session.at(time);
  await session.written('load.status', after);

  expect((await session.at(time)).values).toEqual(read.values);
});

test('after the app was killed, keeps its recording up to the last complete line', async () => {
  using folder = tempFolder();
  const killed = new TestRecording(folder.path);
  killed.lab('ready');
  killed.sources['load.status'].set(running(7, [1]));
  await killed.written('load.status', running(7, [1]));
  const dir = join(folder.path, readdirSync(folder.path)[0] ?? '');
  const open = readdirSync(dir).find((name) => name.endsWith('.jsonl')) ?? '';
  // Simulate a kill in the middle of a write: leave the chunk open, with an incomplete last line.
  killed.abandon();
  appendFileSync(join(dir, open), '{"t":9999999999999,"d":{"load.sta');

  await using session = new TestRecording(folder.path);

  const [found] = session.list;
  expect(found).toMatchObject({ state: 'cut', origin: 'live' });
  expect((await session.at(found?.to ?? 0)).values['load.status']).toEqual(running(7, [1]));
  expect(readdirSync(dir).filter((name) => name.endsWith('.jsonl'))).toEqual([]);
});

test('deletes the oldest parts of a recording over the size limit, and says so', async () => {
  using folder = tempFolder();
  await using session = new TestRecording(folder.path, { chunkMs: 1, sessionBytes: 6_000 });
  session.lab('ready');
  for (let step = 1; step <= 60; step += 1) {
    const load = running(
      step,
      Array.from({ length: 40 }, (_, i) => (step * 7919 + i * 104_729) % 1_000_000),
    );
    session.sources['load.status'].set(load);
    await session.written('load.status', load);
  }
  session.lab('off');

  const { bytes, dropped, from } = await session.ended();
  expect(bytes).toBeLessThan(10_000);
  expect(dropped?.bytes).toBeGreaterThan(0);
  expect(dropped?.before).toBe(from);
});

test('deletes the oldest recordings over the limit, except those that the user keeps', async () => {
  using folder = tempFolder();
  const ids: string[] = [];
  for (let i = 0; i < 4; i += 1) {
    await using session = new TestRecording(folder.path, { totalCount: 2 });
    session.lab('ready');
    await session.written('lab.snapshot', session.sources['lab.snapshot'].value);
    session.lab('off');
    const { id } = await session.ended();
    ids.push(id);
    if (i === 0) await session.host.call('recording.keep', { recording: id, kept: true });
  }
  await using last = new TestRecording(folder.path, { totalCount: 2 });
  last.lab('ready');

  const there = last.list.map((item) => item.id);
  expect(there).toContain(ids[0]);
  expect(there).not.toContain(ids[1]);
  expect(there).toContain(ids[3]);
});

test('adds, renames and removes marks, and keeps them over a restart', async () => {
  using folder = tempFolder();
  await using session = new TestRecording(folder.path);
  session.lab('ready');
  const at = await session.written('lab.snapshot', session.sources['lab.snapshot'].value);
  const mark = await session.host.call('recording.mark', { recording: null, at, name: ' the kill ' });
  const { id } = session.list[0]!;
  await session.host.call('recording.renameMark', { recording: id, mark: mark.id, name: 'n1 killed' });
  await expect(session.host.call('recording.mark', { recording: null, at: 1, name: 'x' })).rejects.toMatchObject({
    code: 'moment-not-recorded',
  });
  await expect(session.host.call('recording.remove', { recording: id })).rejects.toMatchObject({
    code: 'recording-under-way',
  });
  session.lab('off');
  await session.ended();

  await using again = new TestRecording(folder.path);
  expect(again.list[0]?.marks).toEqual([{ id: mark.id, at, name: 'n1 killed' }]);
  await again.host.call('recording.removeMark', { recording: id, mark: mark.id });
  expect(again.list[0]?.marks).toEqual([]);
  await again.host.call('recording.remove', { recording: id });
  expect(again.list).toEqual([]);
});

test('a recording saved in one workspace opens in another with the same values', async () => {
  using folder = tempFolder();
  await using here = new TestRecording(join(folder.path, 'here'), { chunkMs: 20 });
  here.lab('ready');
  const moments: { time: number; values: OutputOf<'recording.at'>['values'] }[] = [];
  for (let step = 1; step <= 12; step += 1) {
    here.sources['load.status'].set(running(step, [step]));
    const time = await here.written('load.status', running(step, [step]));
    moments.push({ time, values: (await here.at(time)).values });
  }
  const path = join(folder.path, 'kill.jetlab-replay');
  const { id } = here.list[0]!;
  const saved = await here.host.call('recording.save', { recording: id, path });
  await expect(here.host.call('recording.save', { recording: id, path })).rejects.toMatchObject({
    code: 'file-unwritable',
  });

  await using there = new TestRecording(join(folder.path, 'there'));
  const opened = await there.host.call('recording.open', { path: saved.path });

  expect(opened).toMatchObject({ origin: 'imported', state: 'ended', kept: true });
  for (const { time, values } of moments) {
    const reported = await there.host.call('recording.at', { recording: opened.id, time });
    expect(reported.values).toEqual(values);
  }
});

const validChunk = (line: unknown): Uint8Array => gzipSync(`${JSON.stringify(line)}\n`);
const content = (packed: Uint8Array) => ({
  name: 'x',
  origin: 'live' as const,
  dropped: null,
  marks: [],
  events: [],
  chunks: [{ from: 1_000, until: 2_000, packed }],
});

test.each([
  ['a chunk that is very large when unpacked', gzipSync(Buffer.alloc(80_000_000, 32)), 'too large'],
  ['an invalid value', validChunk({ t: 1_500, k: { 'load.status': { at: 'flying' } } }), 'load.status is not valid'],
  [
    'a topic that is not recorded',
    validChunk({ t: 1_500, k: { 'settings.value': {} } }),
    'which Jetlab does not record',
  ],
  ['a moment outside its chunk', validChunk({ t: 9_999, k: {} }), 'outside'],
  ['a line that is not JSON', gzipSync('nonsense\n'), 'line 1'],
  ['no start values', validChunk({ t: 1_500, d: {} }), 'no start values'],
  ['an uncompressed chunk', Buffer.from('plain'), 'cannot unpack'],
])('a file with %s is refused', async (_, packed, reason) => {
  const file = writeReplay(content(packed), 'test');

  await expect(readReplay(file, 'bad.jetlab-replay')).rejects.toMatchObject({
    code: 'replay-unreadable',
    details: { name: 'bad.jetlab-replay', reason: expect.stringContaining(reason) as string },
  });
});

test('a file that was cut off or changed in any place is refused, and nothing is kept of it', async () => {
  using folder = tempFolder();
  const whole = writeReplay(content(validChunk({ t: 1_500, k: { 'load.status': { at: 'idle' } } })), 'test');
  await expect(readReplay(whole, 'x')).resolves.toMatchObject({ name: 'x' });
  await using session = new TestRecording(join(folder.path, 'w'));
  const path = join(folder.path, 'x.jetlab-replay');

  for (let at = 0; at < whole.length; at += 7) {
    await expect(readReplay(whole.subarray(0, at), 'x')).rejects.toMatchObject({ code: 'replay-unreadable' });
    const changed = Buffer.from(whole);
    changed[at] = (changed[at] ?? 0) ^ 0x01;
    await expect(readReplay(changed, 'x')).rejects.toMatchObject({ code: 'replay-unreadable' });
  }
  await expect(readReplay(Buffer.concat([whole, Buffer.from('more')]), 'x')).rejects.toMatchObject({
    code: 'replay-unreadable',
  });
  writeFileSync(path, whole.subarray(0, -3));
  await expect(session.host.call('recording.open', { path })).rejects.toMatchObject({ code: 'replay-unreadable' });
  expect(session.list).toEqual([]);
});

test('damaged events of an opened recording are an error, and are not replaced by those of this workspace', async () => {
  using folder = tempFolder();
  const [path, recordings] = [join(folder.path, 'x.jetlab-replay'), join(folder.path, 'w')];
  writeFileSync(path, writeReplay(content(validChunk({ t: 1_500, k: { 'load.status': { at: 'idle' } } })), 'test'));
  await using session = new TestRecording(recordings);
  const { id } = await session.host.call('recording.open', { path });
  const events = () => session.host.call('recording.events', { recording: id, limit: 10 });
  await expect(events()).resolves.toEqual({ events: [], total: 0 });

  writeFileSync(join(recordings, id, 'events.json.gz'), 'not gzip');

  await expect(events()).rejects.toMatchObject({ code: 'recording-events-damaged' });
});

test('accepts the pieces of an uploaded file only in their order', async () => {
  using folder = tempFolder();
  await using session = new TestRecording(folder.path);
  const whole = writeReplay(content(validChunk({ t: 1_500, k: { 'load.status': { at: 'idle' } } })), 'test');
  const half = Math.floor(whole.length / 2);
  const send = (offset: number, bytes: Buffer) =>
    session.host.call('recording.upload', { upload: 'u1', offset, base64: bytes.toString('base64') });

  await send(0, whole.subarray(0, half));
  await expect(send(half + 1, whole.subarray(half))).rejects.toMatchObject({ code: 'replay-unreadable' });
  expect(await send(half, whole.subarray(half))).toEqual({ size: whole.length });
  const opened = await session.host.call('recording.open', { upload: 'u1', name: 'x.jetlab-replay' });

  expect(opened).toMatchObject({ from: 1_000, to: 2_000 });
  expect(createHash('sha256').update(whole).digest('hex')).toHaveLength(64);
});

test('returns the log lines of a moment, and counts the lines over the limit', async () => {
  using folder = tempFolder();
  await using session = new TestRecording(folder.path, { logLines: 20 });
  session.lab('ready');
  const at = await session.written('stream.list', []);
  const line = (seq: number) => ({ node: 'n1', seq, at: at + seq, level: 'INF' as const, text: `line ${seq}` });
  session.logs.emit(Array.from({ length: 50 }, (_, seq) => line(seq)));
  const seen = await until('the lines are written', async () => {
    const log = await session.host.call('recording.log', {
      recording: null,
      until: Date.now(),
      nodes: ['n1'],
      limit: 100,
    });
    return log.lines.length === 20 ? log : null;
  });

  expect(seen.lines.map((line) => line.seq)).toEqual(Array.from({ length: 20 }, (_, i) => 30 + i));
  expect(seen.dropped).toBe(30);
  const early = { recording: null, until: at + 40, nodes: ['n1'], limit: 5 };
  const { lines } = await session.host.call('recording.log', early);
  expect(lines.map((line) => line.seq)).toEqual([36, 37, 38, 39, 40]);
  expect(readFileSync(join(folder.path, readdirSync(folder.path)[0] ?? '', 'about.json'), 'utf8')).toContain(
    'Session of',
  );
});
