import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { judgeCase, parseCase } from '#features/diagnosis/model/case-file.ts';
import { readProject } from '#features/project/service/read-project.ts';
import { parseLesson } from '#features/teaching/service/lesson/file/parse-lesson.ts';
import { readSavedTraces, SAVED_TRACES } from '#features/trace/service/saved-traces.ts';
import { describeStreams, EarlierRelease } from './testing/earlier-release.ts';
import { expectTimelineAndRecordings } from './testing/stored-timeline.ts';
import { tempFolder } from './testing/temp-folder.ts';
import { TestCore } from './testing/test-core.ts';

const release = new EarlierRelease('compat-5');

interface Manifest {
  madeAt: number;
  settings: object;
  programs: Record<string, [state: string, processes: number]>;
  printed: string;
  streams: Record<string, object>;
  events: Record<string, number>;
  recordings: string[];
  replay: { from: number; to: number };
  progress: Record<string, string>;
  sheet: string[];
  cases: Record<string, string[]>;
  designs: Record<string, string[]>;
  lintErrors: Record<string, string[]>;
  role: string[];
  caseFile: { masks: string[]; traces: object[] };
  userFiles: Record<string, string>;
}

test.runIf(process.env['CI'])('the folder of the fifth release is beside the checkout', () => {
  expect(release.isThere).toBe(true);
});

describe.runIf(release.isThere)('what the fifth release has stored', () => {
  const stored = forAllTests(async () => {
    const ends = new AsyncDisposableStack();
    const { path } = ends.use(tempFolder());
    const { workspace, project, folder } = release.unpackProject(path);
    mkdirSync(join(path, 'node_modules'));
    symlinkSync(
      join(import.meta.dirname, '../../node_modules/@nats-io'),
      join(path, 'node_modules/@nats-io'),
      'junction',
    );
    const lab = ends.use(await TestCore.ready({ workspace, project, startsLab: false }));
    return { lab, folder, manifest: release.manifest() as Manifest, [Symbol.asyncDispose]: () => ends.disposeAsync() };
  });

  test('the settings, streams and consumers are whole', async () => {
    const { lab, manifest } = stored;

    const streams = await describeStreams(
      lab,
      Object.keys(manifest.streams).length,
      ({ state, sha256, consumers }) => ({
        messages: state.messages,
        sha256,
        consumers: Object.fromEntries(consumers.map((one) => [one.name, { ackFloor: one.ack_floor.stream_seq }])),
      }),
    );

    expect(streams).toEqual(manifest.streams);
    expect(lab.topic('settings.value', null).value).toMatchObject(manifest.settings);
  });

  test('the timeline has every event, and the recording and the replay play', async () => {
    await expectTimelineAndRecordings(stored.lab, stored.manifest, release.path('debug.jetlab-replay'));
  });

  test('the learner has her progress, in the workspace and in her file', async () => {
    const { lab, manifest } = stored;
    const file = { name: 'ada.json', text: release.read('ada.jetlab-progress.json').toString() };
    const lessons = lab.topic('lesson.list', null);

    const begun = await until(
      'the lessons are listed',
      () => lessons.value.length > 0 && lessons.value.filter(({ progress }) => progress.at !== 'not-started'),
    );

    expect(Object.fromEntries(begun.map(({ id, progress }) => [id, progress.at]))).toEqual(manifest.progress);
    for (const files of [[], [file]]) {
      const { text } = await lab.call('lesson.sheet', { format: 'csv', files });
      for (const row of manifest.sheet) expect(text).toContain(`\n${row}`);
    }
  });

  test('the designs keep their parts, and have only the errors that they had', async () => {
    const { manifest } = stored;
    await using cli = await CliLab.make();

    for (const [name, parts] of Object.entries(manifest.designs)) {
      const { design, problems } = parseDesign(release.read(name).toString());
      const { out } = await cli.run('design', 'lint', release.path(name), '--json');
      const { findings } = JSON.parse(out) as { findings: { rule: string; severity: string }[] };
      const errors = findings.filter(({ severity }) => severity === 'error');

      expect(problems, name).toEqual([]);
      for (const part of parts) expect(design && printDesign(design), name).toContain(part);
      expect([...new Set(errors.map(({ rule }) => rule))], name).toEqual(manifest.lintErrors[name] ?? []);
    }
    const { design } = parseDesign(release.read('roles.yaml').toString());
    expect(design?.roles?.[0]?.publish?.allow).toEqual(expect.arrayContaining(manifest.role));
  });

  test('the lesson, the diagnoses, the audit and the second project are read', async () => {
    const { manifest } = stored;
    await using cli = await CliLab.make();

    expect(parseLesson(release.read('lesson.yaml').toString()).problems).toEqual([]);
    for (const [name, [code]] of Object.entries(manifest.cases))
      expect(judgeCase(parseCase(release.read(name).toString(), name)).findings[0]).toMatchObject({ code });
    expect(await cli.run('audit', '--from', release.path('audit.json'))).toMatchObject({ code: 0, err: '' });
    expect(readProject(release.path('office/jetlab.yaml')).remarks).toEqual([]);
  });

  test('the case has its masks and traces', async () => {
    const { lab, manifest } = stored;
    const path = release.path('traces.jetlab');

    const { masks } = await lab.call('case.read', { path });
    const { workspace } = await lab.call('case.open', { path });

    const traces = readSavedTraces(join(workspace, SAVED_TRACES)).map(({ title, spans }) => ({
      title,
      spans: spans.map(({ program, target, outcome, parent }) => [program, target, outcome, parent]),
    }));
    expect({ masks, traces }).toEqual(manifest.caseFile);
  });

  test('the programs start as they did, without the one that the user runs', async () => {
    const { lab, manifest } = stored;
    const programs = lab.topic('runner.list', null);

    const shown = await until(
      'the programs are listed',
      () => programs.value.length > 0 && programs.value.map(({ line }) => line),
    );
    await lab.call('runner.start', { names: null, what: 'missing', shown });

    const lines = () => lab.call('runner.lines', { programs: ['api'], limit: 10 });
    await until('the program has printed', async () => (await lines()).some(({ text }) => text === manifest.printed));
    const states = () =>
      Object.fromEntries(programs.value.map(({ name, state, processes }) => [name, [state, processes.length]]));
    await expect.poll(states).toEqual(manifest.programs);
  });

  test('nothing of this has changed a file of the project', () => {
    for (const [path, hash] of Object.entries(stored.manifest.userFiles))
      expect(
        createHash('sha256')
          .update(readFileSync(join(stored.folder, path)))
          .digest('hex'),
        path,
      ).toBe(hash);
  });
});
