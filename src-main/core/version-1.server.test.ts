import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { until } from '#broker/testing/index.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { importAsyncApi } from '#features/import/model/formats/asyncapi/asyncapi.ts';
import type { KvImportFormat } from '#features/kv/model/kv-bulk.ts';
import { describeStreams, EarlierRelease } from './testing/earlier-release.ts';
import { TestCore, testWorkspace } from './testing/test-core.ts';

const release = new EarlierRelease('compat');

interface Manifest {
  settings: Record<string, unknown>;
  templates: string[];
  designs: Record<string, string>;
  lessons: { own: string[]; profiles: { name: string; started: number; done: number }[] };
  experiments: { own: string[]; runs: number; verdict: string };
  labStates: { name: string; note: string }[];
  recordings: { id: string; marks: string[] }[];
  undo: string[];
  streams: Record<
    string,
    {
      messages: number;
      firstSeq: number;
      lastSeq: number;
      replicas: number;
      subjects: string[];
      sha256: string;
      consumers: Record<string, { delivered: number; ackFloor: number; pending: number; ackPending: number }>;
    }
  >;
}

test.runIf(process.env['CI'])('the folder with format version 1 is beside the checkout', () => {
  expect(release.isThere).toBe(true);
});

describe.runIf(release.isThere)('everything that version 1 has stored', () => {
  let lab: TestCore;
  let manifest: Manifest;
  const place = testWorkspace();
  const read = (name: string) => release.read(name);

  beforeAll(async () => {
    manifest = release.manifest() as Manifest;
    lab = await TestCore.ready({ workspace: release.unpack(join(place.path, '..')), startsLab: false });
  });

  afterAll(async () => {
    await lab?.[Symbol.asyncDispose]();
    place.remove();
  });

  test('streams, messages and consumers are whole', async () => {
    const found = await describeStreams(
      lab,
      Object.keys(manifest.streams).length,
      ({ config, state, sha256, consumers }) => ({
        messages: state.messages,
        firstSeq: state.first_seq,
        lastSeq: state.last_seq,
        replicas: config.num_replicas,
        subjects: config.subjects ?? [],
        sha256,
        consumers: Object.fromEntries(
          consumers.map((consumer) => [
            consumer.name,
            {
              delivered: consumer.delivered.stream_seq,
              ackFloor: consumer.ack_floor.stream_seq,
              pending: consumer.num_pending,
              ackPending: consumer.num_ack_pending,
            },
          ]),
        ),
      }),
    );

    expect(found).toEqual(manifest.streams);
  });

  test('settings, templates, designs, lessons, experiments, lab states and recordings are there', async () => {
    expect(lab.topic('settings.value', null).value).toMatchObject(manifest.settings);
    expect(lab.topic('template.list', null).value.map(({ name }) => name)).toEqual(manifest.templates);
    for (const [id, sha256] of Object.entries(manifest.designs)) {
      const { text } = await lab.call('design.read', { id });
      expect(createHash('sha256').update(text).digest('hex')).toBe(sha256);
    }
    const lessons = (await lab.loadedTopic('lesson.list', null)).value;
    expect(lessons.filter(({ from }) => from === 'workspace').map(({ id }) => id)).toEqual(manifest.lessons.own);
    const profiles = lab.topic('lesson.profiles', null).value.profiles;
    expect(profiles.map(({ name }) => name).toSorted()).toEqual(
      manifest.lessons.profiles.map(({ name }) => name).toSorted(),
    );
    const runs = lab.topic('experiment.runs', null).value;
    expect(runs.map(({ verdict }) => verdict?.word)).toEqual([manifest.experiments.verdict]);
    const recordings = lab.topic('recording.list', null).value;
    expect(recordings).toEqual(
      expect.arrayContaining(
        manifest.recordings.map(({ id, marks }) =>
          expect.objectContaining({ id, marks: marks.map((name) => expect.objectContaining({ name }) as unknown) }),
        ),
      ),
    );
    for (const { id, from, to } of recordings.filter((recording) =>
      manifest.recordings.some((known) => known.id === recording.id),
    )) {
      const moment = await lab.call('recording.at', { recording: id, time: (from + to) / 2 });
      expect(Object.keys(moment.values)).toContain('lab.snapshot');
    }
    expect(lab.topic('labState.list', null).value.states).toMatchObject(manifest.labStates);
  });

  test('files are read: replay, report, designs, experiment', async () => {
    const named = { 'session.jetlab-replay': 'a replay', 'report.json': 'a report' };
    for (const name of Object.keys(named)) {
      const upload = name.replaceAll(/[^a-z]/g, '');
      await lab.call('recording.upload', { upload, offset: 0, base64: read(name).toString('base64') });
      const opened = await lab.call('recording.open', { upload, name });
      expect(opened.to).toBeGreaterThan(opened.from);
    }
    expect(await lab.call('experiment.check', { text: read('experiment.yaml').toString() })).toEqual([]);
    expect(parseDesign(read('shop.design.yaml').toString())).toMatchObject({ design: { name: 'shop' }, problems: [] });
    const { design } = importAsyncApi(parse(read('shop.asyncapi.yaml').toString()));
    expect(design.subjects?.length).toBeGreaterThan(0);
  });

  test.each(['settings.json', 'settings.ndjson', 'settings.yaml', 'settings.env', 'settings-history.ndjson'])(
    'keys are read from %s',
    async (name) => {
      const { upload } = await lab.call('kv.uploadBegin', null);
      await lab.call('kv.uploadPart', { upload, text: read(name).toString() });
      const format = name.split('.').at(-1) as KvImportFormat;
      const plan = await lab.call('kv.planImport', { upload, bucket: 'settings', format, existing: 'overwrite' });
      expect(plan.counts.refused).toBe(0);
      expect(plan.counts.same + plan.counts.create + plan.counts.overwrite).toBeGreaterThan(0);
    },
  );

  test('a stream is restored from a backup, and gets its messages from a file', async () => {
    const known = manifest.streams['ORDERS'];
    const jobs = lab.topic('transfer.jobs', null);
    const transfers = lab.topic('stream.transfers', null);
    await lab.call('stream.remove', { name: 'ORDERS', confirm: 'ORDERS' });
    const { id } = await lab.call('stream.restore', { folder: release.path('backup-ORDERS'), name: null });
    const restored = await until('the restore has ended', () =>
      transfers.value.find((item) => item.id === id && item.state.at !== 'running'),
    );
    expect(restored.state).toEqual({ at: 'done', messages: known?.messages });

    await lab.call('transfer.upload', {
      file: 'ORDERS.ndjson',
      offset: 0,
      base64: read('ORDERS.ndjson').toString('base64'),
    });
    const started = await lab.call('transfer.import', {
      file: 'ORDERS.ndjson',
      stream: 'ORDERS',
      leaveOutActing: false,
      messageIds: false,
    });
    const job = await until('the import has ended', () =>
      jobs.value.find((item) => item.id === started.id && item.at !== 'running'),
    );
    expect(job).toMatchObject({ at: 'done', problemCount: 0, counts: { acked: known?.messages } });
  });

  test('a saved state of the lab is restored', async () => {
    const state = lab.topic('labState.list', null).value.states[0];
    if (state === undefined) throw new Error('there is no saved state');
    await lab.call('labState.restore', { id: state.id, keepsBefore: false, confirm: state.name });
    const streams = lab.topic('stream.list', null);
    const names = state.streams.map(({ name }) => name).toSorted();
    await until(
      'its streams are there',
      () =>
        streams.value
          .map(({ name }) => name)
          .toSorted()
          .join() === names.join(),
    );
  });
});
