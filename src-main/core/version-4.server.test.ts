import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Objm } from '@nats-io/obj';
import { describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { findFirstPortForListeners } from '#broker/testing/free-block.ts';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { judgeCase, parseCase } from '#features/diagnosis/model/case-file.ts';
import { readProject } from '#features/project/service/read-project.ts';
import { parseLesson } from '#features/teaching/service/lesson/file/parse-lesson.ts';
import { describeStreams, EarlierRelease } from './testing/earlier-release.ts';
import { expectTimelineAndRecordings } from './testing/stored-timeline.ts';
import { tempFolder } from './testing/temp-folder.ts';
import { TestCore } from './testing/test-core.ts';

const release = new EarlierRelease('compat-4');

type Streams = Record<string, { sha256: string }>;

interface Manifest {
  madeAt: number;
  setup: {
    clientPorts: object;
    limits: object;
    limitOrigins: Record<string, string>;
    listeners: object;
    serverLines: string;
  };
  differences: string[];
  streams: Streams;
  objects: string[];
  schedules: object[];
  savedState: { name: string; clientPorts: object; streams: Streams };
  events: Record<string, number>;
  recordings: string[];
  replay: { from: number; to: number };
  applied: string[];
  requestRuns: Record<string, boolean>;
  cases: Record<string, string[]>;
  caseFiles: Record<string, object>;
  design: { services: Record<string, object>; places: object; schedule: string };
  userFiles: Record<string, string>;
}

test.runIf(process.env['CI'])('the folder of the fourth release is beside the checkout', () => {
  expect(release.isThere).toBe(true);
});

describe.runIf(release.isThere)('what the fourth release has stored', () => {
  const stored = forAllTests(async () => {
    const ends = new AsyncDisposableStack();
    const { workspace, project, folder } = release.unpackProject(ends.use(tempFolder()).path);
    const lab = ends.use(await open(workspace, project));
    return { lab, folder, manifest: release.manifest() as Manifest, [Symbol.asyncDispose]: () => ends.disposeAsync() };
  });

  test('the lab has its members, limits, listeners and server lines', () => {
    const {
      lab,
      manifest: { setup },
    } = stored;
    const origins = Object.fromEntries(Object.entries(setup.limitOrigins).map(([name, from]) => [name, { from }]));

    expect(clientPortsOf(lab)).toEqual(setup.clientPorts);
    expect(lab.topic('limits.state', null).value).toMatchObject({ values: setup.limits, origins });
    expect(lab.topic('listener.state', null).value).toMatchObject(setup.listeners);
    expect(lab.topic('lab.ownConfig', null).value).toBe(setup.serverLines);
  });

  test('streams, consumers, objects and schedules are whole', async () => {
    const { lab, manifest } = stored;

    expect(await streamsOf(lab, manifest.streams)).toEqual(manifest.streams);
    const objects = await (await new Objm(await lab.connect(['n3'])).open('images')).list();
    expect(objects.map(({ name }) => name).toSorted()).toEqual(manifest.objects);
    expect((await lab.call('schedule.list', { stream: 'REMINDERS' })).schedules).toMatchObject(manifest.schedules);
  });

  test('the projects are valid, and the lab differs only by the limit that was set by hand', async () => {
    const { lab, manifest } = stored;

    const { made, failures, changes } = await lab.call('project.setUp', null);

    expect([...made, ...failures]).toEqual([]);
    expect(changes.map(({ name }) => name)).toEqual(manifest.differences);
    expect(lab.topic('project.value', null).value).toMatchObject({ problems: [], remarks: [] });
    expect(readProject(release.path('office/jetlab.yaml')).remarks).toEqual([]);
  });

  test('the design has its services, places, schedule and apply', () => {
    const { lab, manifest } = stored;
    const { services, places, schedule } = manifest.design;

    const { design, problems } = parseDesign(release.read('shop/design.yaml').toString());

    expect(problems).toEqual([]);
    expect(Object.fromEntries((design?.services ?? []).map((service) => [service.name, service]))).toMatchObject(
      services,
    );
    expect(design?.map?.places).toEqual(places);
    expect(design?.subjects).toContainEqual(expect.objectContaining({ schedule }));
    expect(lab.topic('applied.list', null).value.map(({ title }) => title)).toEqual(manifest.applied);
  });

  test('the timeline has every event, and the recordings and the replay play', async () => {
    await expectTimelineAndRecordings(stored.lab, stored.manifest, release.path('members.jetlab-replay'));
  });

  test('the experiment, its report, the lesson, the diagnoses and the audit are read', async () => {
    const { lab, manifest } = stored;
    const runId = lab.topic('experiment.runs', null).value[0]?.runId ?? '';
    await using cli = await CliLab.make();

    expect(await lab.call('experiment.check', { text: release.read('experiment.yaml').toString() })).toEqual([]);
    expect((await lab.call('experiment.report', { runId, as: 'json' })).text).toContain('jetlab-experiment-report');
    expect(parseLesson(release.read('lesson.yaml').toString()).problems).toEqual([]);
    for (const [name, [code]] of Object.entries(manifest.cases))
      expect(judgeCase(parseCase(release.read(name).toString(), name)).findings[0]).toMatchObject({ code });
    expect(await cli.run('audit', '--from', release.path('audit.json'))).toMatchObject({ code: 0, err: '' });
  });

  test('the requests have their history, and the same results again', async () => {
    const { lab, manifest } = stored;
    for (const [path, isMet] of Object.entries(manifest.requestRuns))
      expect(lab.topic('request.outcomes', { path }).value[0]).toMatchObject({ isMet });

    await lab.call('mock.start', { name: 'prices.yaml' });
    const { sent } = await lab.call('request.runFolder', { folder: '', environment: 'local' });

    expect(Object.fromEntries(sent.map(({ file, outcome }) => [file, outcome.isMet]))).toEqual(manifest.requestRuns);
  });

  test('the case opens with its files and messages', async () => {
    const { lab, manifest } = stored;
    const path = release.path('whole.jetlab');

    const { files, failures, masks } = await lab.call('case.read', { path });
    const { folder, workspace } = await lab.call('case.open', { path });
    await using opened = await open(workspace, join(folder, 'jetlab.yaml'));
    const project = opened.topic('project.value', null);
    const arrival = await until('the data has arrived', () => project.value?.arrival?.isOver && project.value.arrival);

    const [filePaths, failed] = [files, failures].map((all) => all.map((item) => item.path).toSorted());
    expect({ files: filePaths, failures: failed, masks }).toEqual(manifest.caseFiles['whole.jetlab']);
    expect(arrival.problems).toEqual([]);
    const found = await streamsOf(opened, manifest.streams);
    for (const [name, { sha256 }] of Object.entries(manifest.streams))
      expect(found[name], name).toMatchObject({ sha256 });
  });

  test('the saved state brings back its members and streams', async () => {
    const {
      lab,
      manifest: { savedState },
    } = stored;
    const { id = '' } =
      lab.topic('labState.list', null).value.states.find(({ name }) => name === savedState.name) ?? {};

    await lab.call('labState.restore', { id, keepsBefore: false, confirm: savedState.name });

    expect(clientPortsOf(lab)).toEqual(savedState.clientPorts);
    expect(await streamsOf(lab, savedState.streams)).toEqual(savedState.streams);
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

async function open(workspace: string, project: string): Promise<TestCore> {
  return TestCore.ready({ workspace, project, startsLab: false, firstPort: await findFirstPortForListeners() });
}

/** The client port of each node, as it would be in a lab that begins at 4222. */
function clientPortsOf(lab: TestCore): Record<string, number> {
  const { nodes, ports } = lab.topic('lab.snapshot', null).value;
  return Object.fromEntries(nodes.map((node) => [node.name, node.ports.client - ports.base + 4222]));
}

function streamsOf(lab: TestCore, expected: Streams) {
  return describeStreams(lab, Object.keys(expected).length, ({ config, state, cluster, sha256, consumers }) => ({
    messages: state.messages,
    maxBytes: config.max_bytes,
    nodes: [cluster?.leader ?? '', ...(cluster?.replicas ?? []).map(({ name }) => name)].toSorted(),
    sha256,
    consumers: Object.fromEntries(
      consumers.map((one) => [one.name, { ackFloor: one.ack_floor.stream_seq, maxDeliver: one.config.max_deliver }]),
    ),
  }));
}
