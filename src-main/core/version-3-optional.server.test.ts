import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { inEnvironment } from '#features/design/model/environment.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import type { ChosenColumns } from '#features/import/model/formats/table/column-uses.ts';
import { importDesign } from '#features/import/model/index.ts';
import { outcomeOf, type TrialReport } from '#features/trial/model/report.ts';
import { describeStreams, EarlierRelease } from './testing/earlier-release.ts';
import { tempFolder } from './testing/temp-folder.ts';
import { TestCore } from './testing/test-core.ts';

const release = new EarlierRelease('compat-3');

interface Manifest {
  caseFiles: Record<string, { files: string[]; failures: string[]; masks: string[] }>;
  streams: Record<string, { messages: number; sha256: string }>;
  applied: string[];
  requestRuns: Record<string, boolean[]>;
  trial: { outcome: string; situations: Record<string, string> };
  design: { maxMessagesIn: Record<string, number>; places: object; groups: string[] };
  userFiles: Record<string, string>;
}

describe.runIf(release.isThere)('the project and the files that the third release has stored', () => {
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

  test('the project opens without a problem, and its lab lacks nothing', async () => {
    await describeStreams(lab, Object.keys(manifest.streams).length, () => null);

    expect(lab.topic('project.value', null).value).toMatchObject({
      name: 'parcels',
      design: 'parcels',
      problems: [],
      remarks: [],
    });
    expect(await lab.call('project.setUp', null)).toMatchObject({ made: [], differs: [], failures: [] });
  });

  test('the design has its environments and its map, and its apply can be read', async () => {
    const { design, problems } = parseDesign((await lab.call('design.read', { id: 'parcels' })).text);
    const applied = lab.topic('applied.list', null).value;

    expect(problems).toEqual([]);
    for (const [name, most] of Object.entries(manifest.design.maxMessagesIn))
      expect(design && inEnvironment(design, name).streams).toMatchObject([{ max_msgs: most }]);
    expect(design?.map?.places).toEqual(manifest.design.places);
    expect(Object.keys(design?.map?.groups ?? {})).toEqual(manifest.design.groups);
    expect(applied.map(({ title }) => title)).toEqual(manifest.applied);
    for (const { id } of applied) expect(JSON.stringify(await lab.call('applied.plan', { id }))).toContain('PARCELS');
  });

  test('the run of the experiment has its report', async () => {
    const runs = lab.topic('experiment.runs', null).value;

    expect(runs).toHaveLength(1);
    for (const { runId } of runs) {
      const { text } = await lab.call('experiment.report', { runId, as: 'json' });
      expect(JSON.parse(text)).toMatchObject({ format: 'jetlab-experiment-report' });
      expect(await lab.call('experiment.run', { runId })).toMatchObject({ runId });
    }
  });

  test('the requests have their history, and the mock answers them as before', async () => {
    expect(runsOf(lab, manifest)).toEqual(manifest.requestRuns);
    for (const path of Object.keys(manifest.requestRuns))
      expect((await lab.call('request.check', await lab.call('request.read', { path }))).problems).toEqual([]);

    await lab.call('mock.start', { name: 'prices.yaml' });

    for (const path of ['refused.yaml', 'wrong.yaml']) {
      const { text } = await lab.call('request.read', { path });
      const { isMet } = await lab.call('request.run', { path, text, environment: 'local' });
      expect(isMet).toBe(manifest.requestRuns[path]?.[0]);
    }
  });

  test('the workspace without a project has its request and its mock', async () => {
    await using plain = await TestCore.open({ workspace: place.userData, startsLab: false });

    expect(
      (await plain.call('request.check', await plain.call('request.read', { path: 'parcel.yaml' }))).problems,
    ).toEqual([]);
    expect(plain.topic('mock.files', null).value.files).toMatchObject([{ path: 'prices.yaml', problem: null }]);
    expect(await plain.call('project.known', null)).toContainEqual(expect.objectContaining({ folder: place.folder }));
  });

  test.each(['whole.jetlab', 'masked.jetlab'])('the case %s opens with its files, data and history', async (name) => {
    const path = release.path(name);
    const { files, failures, masks } = await lab.call('case.read', { path });
    const { folder, workspace } = await lab.call('case.open', { path });
    await using opened = await TestCore.ready({ workspace, project: join(folder, 'jetlab.yaml'), startsLab: false });
    const project = opened.topic('project.value', null);
    const arrival = await until('the data has arrived', () => project.value?.arrival?.isOver && project.value.arrival);

    const [filePaths, failed] = [files, failures].map((all) => all.map((item) => item.path));
    expect({ files: filePaths, failures: failed, masks }).toEqual(manifest.caseFiles[name]);
    expect(arrival).toMatchObject({ problems: [], ...(masks.length === 0 && { recording: expect.any(String) }) });
    expect(hashesIn(folder, manifest)).toEqual(manifest.userFiles);
    expect(runsOf(opened, manifest)).toEqual(manifest.requestRuns);
    const streams = await describeStreams(opened, Object.keys(manifest.streams).length, ({ state, sha256 }) => ({
      messages: state.messages,
      ...(masks.length === 0 && { sha256 }),
    }));
    // A case file with masks lacks one key of `KV_settings`: its value is not JSON and so cannot be masked.
    const lacking = masks.length === 0 ? {} : { KV_settings: { messages: 2 } };
    expect(Object.keys(streams).toSorted()).toEqual(Object.keys(manifest.streams));
    expect({ ...manifest.streams, ...lacking }).toMatchObject(streams);
  });

  test('the choice of columns still reads its table', () => {
    const storage = JSON.parse(release.read('browser-storage.json').toString()) as Record<string, string>;
    const [columns] = Object.values(
      JSON.parse(storage['jetlab.import-columns'] ?? '') as Record<string, ChosenColumns>,
    );

    const { imported } = importDesign(release.read('channels.csv').toString(), 'channels', null, columns);

    expect(imported?.design.subjects).toEqual([
      { subject: 'parcels.sorted', publishers: ['sorter'], subscribers: ['desk'] },
    ]);
  });

  test('the report of a trial has the same outcome', () => {
    const report = JSON.parse(release.read('try.json').toString()) as TrialReport;

    expect(outcomeOf(report.situations)).toBe(manifest.trial.outcome);
    expect(Object.fromEntries(report.situations.map((situation) => [situation.id, outcomeOf([situation])]))).toEqual(
      manifest.trial.situations,
    );
  });

  test('nothing of this has changed a file of the project', () => {
    expect(hashesIn(place.folder, manifest)).toEqual(manifest.userFiles);
  });
});

/** Returns, for each request file in the manifest, one flag per recorded run: whether its expectations were met. */
function runsOf(lab: TestCore, { requestRuns }: Manifest): Manifest['requestRuns'] {
  const runs = (path: string) => lab.topic('request.outcomes', { path }).value.map(({ isMet }) => isMet);
  return Object.fromEntries(Object.keys(requestRuns).map((path) => [path, runs(path)]));
}

function hashesIn(folder: string, { userFiles }: Manifest): Manifest['userFiles'] {
  const hash = (path: string) =>
    createHash('sha256')
      .update(readFileSync(join(folder, path)))
      .digest('hex');
  return Object.fromEntries(Object.keys(userFiles).map((path) => [path, hash(path)]));
}
