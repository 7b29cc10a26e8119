import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { judgeCase, parseCase } from '#features/diagnosis/model/case-file.ts';
import { findWorkspace } from '#platform/workspace/paths.ts';
import { describeStreams, EarlierRelease } from './testing/earlier-release.ts';
import { tempFolder } from './testing/temp-folder.ts';
import { TestCore } from './testing/test-core.ts';

/*
 * Tests that this Jetlab still reads the workspace and files of release 3. The tests that need optional features are in
 * version-3-optional.server.test.ts, which is deleted when a feature is taken out.
 */

const release = new EarlierRelease('compat-3');

interface Manifest {
  madeAt: number;
  cases: Record<string, string[]>;
  streams: Record<string, unknown>;
  database: { version: number; labState: string[]; timeline: number };
  events: Record<string, number>;
  deadLetters: object[];
  recordings: string[];
}

test.runIf(process.env['CI'])('the folder of the third release is beside the checkout', () => {
  expect(release.isThere).toBe(true);
});

describe.runIf(release.isThere)('the lab that the third release has stored', () => {
  const ends = new AsyncDisposableStack();
  let lab: TestCore;
  let manifest: Manifest;
  let place: ReturnType<EarlierRelease['unpackProject']>;

  beforeAll(async () => {
    manifest = release.manifest() as Manifest;
    place = release.unpackProject(ends.use(tempFolder()).path);
    lab = ends.use(await TestCore.ready({ workspace: place.workspace, project: place.project, startsLab: false }));
  });

  afterAll(() => ends.disposeAsync());

  test('the workspace is found from the folder of its project', () => {
    const home = join(place.userData, '..');
    const { dir } = findWorkspace({ XDG_DATA_HOME: home }, join(place.folder, 'requests'), { platform: 'linux', home });

    expect(dir).toBe(place.workspace.replace(place.userData, join(home, 'jetlab')));
  });

  test('streams, messages and consumers are whole', async () => {
    const found = await describeStreams(
      lab,
      Object.keys(manifest.streams).length,
      ({ config, state, sha256, consumers }) => ({
        messages: state.messages,
        maxMessages: config.max_msgs,
        sha256,
        consumers: Object.fromEntries(
          consumers.map((consumer) => [
            consumer.name,
            { ackFloor: consumer.ack_floor.stream_seq, maxDeliver: consumer.config.max_deliver },
          ]),
        ),
      }),
    );

    expect(found).toEqual(manifest.streams);
  });

  test('keys and dead letters are read', async () => {
    const { entry } = await lab.call('kv.get', { bucket: 'settings', key: 'currency', from: 'leader' });
    const { letters } = await lab.call('deadLetters.list', { before: null, stream: null, consumer: null, limit: 100 });

    const first = JSON.parse(readFileSync(join(place.folder, 'settings.json'), 'utf8')) as { currency: string };
    expect(atob(entry?.value ?? '')).toBe(first.currency);
    expect(letters).toMatchObject(manifest.deadLetters);
  });

  test('the database has its state and every event', async () => {
    const { events } = await lab.call('timeline.range', { from: 0, to: manifest.madeAt, limit: 5_000 });
    const database = new Database(join(place.workspace, 'jetlab.db'), { readonly: true });
    const keys = database.prepare('SELECT key FROM lab_state').pluck().all();
    const version = database.pragma('user_version', { simple: true });
    database.close();

    const counts = [...Map.groupBy(events, ({ kind }) => kind)].map(([kind, { length }]) => [kind, length]);
    expect(Object.fromEntries(counts)).toEqual(manifest.events);
    expect(events).toHaveLength(manifest.database.timeline);
    expect(keys).toEqual(expect.arrayContaining(manifest.database.labState));
    expect(version).toBeGreaterThanOrEqual(manifest.database.version);
  });

  test('the recordings and the replay play', async () => {
    const listed = lab.topic('recording.list', null).value.filter(({ id }) => manifest.recordings.includes(id));
    const replay = await lab.call('recording.open', { path: release.path('session.jetlab-replay') });

    expect(listed).toHaveLength(manifest.recordings.length);
    for (const { id, from, to } of [...listed, replay]) {
      const moment = await lab.call('recording.at', { recording: id, time: (from + to) / 2 });
      expect(Object.keys(moment.values)).toContain('lab.snapshot');
    }
  });

  test('the case of a diagnosis has the same findings', () => {
    const found = Object.keys(manifest.cases).map((name) => {
      const { findings } = judgeCase(parseCase(release.read(name).toString(), name));
      return [name, findings.map(({ code }) => code)];
    });

    expect(Object.fromEntries(found)).toEqual(manifest.cases);
  });
});
