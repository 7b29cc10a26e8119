import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { verifyReport } from '#broker/experiment/index.ts';
import type { ExperimentRun } from '#broker/experiment/model/experiment.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TEST_ENTRIES, TestCore } from '#core/testing/test-core.ts';

const lab = forAllTests(() => TestCore.ready());

const text = `# Half a second without the applications of one node.
name: Cut applications off for a moment
hypothesis: Nobody notices.
stream: { name: CUT, subjects: [cut.>], num_replicas: 3 }
publishers:
  - { name: p1, subjects: [cut.a], rate: 200 }
steps:
  - { do: wait, for: steady, within: 60s }
  - { do: inject, id: cut, fault: { kind: link.cut, link: { client: { by: node, node: n3 } } } }
  - { do: wait, for: { fault: cut, is: proved }, within: 60s }
  - { do: pause, for: { from: 500ms, to: 900ms } }
  - { do: heal, id: cut }
`;

/** Runs an experiment to its end, and returns its final state from `experiment.status`. */
async function run(experiment: string): Promise<ExperimentRun> {
  const status = lab.topic('experiment.status', null);
  const { runId } = await lab.call('experiment.start', { text: experiment });
  return until(
    'the run has ended',
    () => {
      const { value } = status;
      return value.at === 'run' && value.run.runId === runId && value.run.at === 'ended' ? value.run : null;
    },
    { withinMs: 110_000, lastSeen: () => (status.value.at === 'run' ? status.value.run.steps : status.value.at) },
  );
}

test('runs an experiment, saves its report and lists the run', async () => {
  const ended = await run(text);

  expect(ended.failure).toBeNull();
  expect(ended.verdict, ended.verdict?.because).toMatchObject({ word: 'pass' });
  expect(ended.samples.length).toBeGreaterThan(8);
  const verified = verifyReport(readFileSync(ended.report?.json ?? '', 'utf8'), 'report.json');
  expect(verified).toMatchObject({ isSame: true, report: { experiment: text, seed: 1 } });
  expect(existsSync(ended.report?.html ?? '')).toBe(true);
  expect(await lab.call('experiment.run', { runId: ended.runId })).toEqual(ended);
  const page = await lab.call('experiment.report', { runId: ended.runId, as: 'html' });
  expect(page.text).toBe(readFileSync(ended.report?.html ?? '', 'utf8'));
  const [newest] = lab.topic('experiment.runs', null).value;
  expect(newest).toMatchObject({ runId: ended.runId, verdict: { word: 'pass' }, faults: ['client link of n3 cut'] });
});

test('refuses a second experiment during a run, and calls a stopped run inconclusive', async () => {
  const ending = run(text.replace('from: 500ms, to: 900ms', 'from: 10m, to: 11m'));
  const status = lab.topic('experiment.status', null);
  await until(
    'the fault is proved',
    () => {
      const { value } = status;
      return value.at === 'run' && value.run.bands.some((band) => band.until === null && band.proof === 'proved');
    },
    { withinMs: 100_000 },
  );

  await expect(lab.call('experiment.start', { text })).rejects.toMatchObject({ code: 'experiment-running' });
  await lab.call('experiment.stop', null);

  const ended = await ending;
  expect(ended.verdict?.word).toBe('inconclusive');
  expect(ended.steps.map((step) => step.state)).toContain('skipped');
  expect(lab.topic('fault.injections', null).value.filter((item) => item.endedAt === null)).toEqual([]);
});

/** The present configuration file of a node. */
const configOf = (node: string) => readFileSync(join(lab.workspace, 'lab', node, 'nats-server.conf'), 'utf8');

test('users of an experiment exist only for its run, and do not mix with those of the lab', async () => {
  const write = (name: string) =>
    lab.call(
      'access.write',
      Access.parse({ mode: 'open', encryption: 'none', accounts: [{ name: 'LAB', users: [{ name }] }] }),
    );
  await write('ann');
  const users = `users: [{ name: shop }]
${text.replace('name: p1', 'name: p1, user: shop')}`;
  const waits = `steps:
  - { do: wait, for: steady, within: 60s }
  - { do: change, id: password, login: { kind: login.password, user: shop } }
  - { do: wait, for: { publisher: p1, is: silent }, within: 60s }
  - { do: pause, for: 10m }
`;
  const ending = run(users.replace(/steps:[^]*/, waits));
  const status = lab.topic('experiment.status', null);
  await until(
    'the publisher is silent',
    () =>
      status.value.at === 'run' &&
      status.value.run.steps.some((step) => step.kind === 'pause' && step.state === 'running'),
    { withinMs: 100_000 },
  );
  expect(configOf('n1')).toContain('jetlab@experiment/shop');

  // The user changes the lab's users during the experiment, and then ends the run.
  await write('bob');
  expect(configOf('n1')).toContain('jetlab@experiment/shop');
  await lab.call('experiment.stop', null);
  const ended = await ending;

  expect(ended.failure).toBeNull();
  for (const node of ['n1', 'n2', 'n3']) {
    expect(configOf(node)).toContain('bob');
    expect(configOf(node)).not.toMatch(/experiment|ann/);
  }
  await expect(lab.connect(['n1'], { user: 'bob', pass: 'bob' })).resolves.toBeDefined();
});

test('an experiment that needs TLS is refused in a lab without it', async () => {
  const certificate = text.replace(
    /  - { do: inject.*/,
    '  - { do: change, id: cut, login: { kind: login.certificate } }',
  );

  await expect(lab.call('experiment.start', { text: certificate })).rejects.toMatchObject({
    code: 'experiment-needs-logins',
    details: { needs: 'tls' },
  });
});

/**
 * Removes or relaxes an experiment's time limits, which a busy machine cannot meet. `npm test -- long catalogue` checks
 * them.
 */
const timeless = (experiment: string): string =>
  experiment.replaceAll(/^limits: .*$|^ +publishGap: \w+,$/gm, '').replaceAll(/within: \w+/g, 'within: 60s');

// Run only the two shortest experiments. `npm test -- long catalogue` runs all of them.
test.each(['client-cut.yaml', 'consumer-nak.yaml'])('%s of the catalogue gives its expected verdict', async (file) => {
  const ended = await run(timeless(readFileSync(join(TEST_ENTRIES.catalogue, file), 'utf8')));

  expect(ended.verdict, JSON.stringify([ended.steps, ended.failure])).toMatchObject({ word: ended.expected });
});

test('every file of the catalogue is listed, and can be read by its name', async () => {
  const entries = (await lab.loadedTopic('experiment.files', null)).value.filter(({ from }) => from === 'catalogue');
  const names = readdirSync(TEST_ENTRIES.catalogue);

  expect(entries.map(({ file }) => file).sort()).toEqual(names.sort());
  expect(entries.flatMap(({ problems }) => problems)).toEqual([]);
  for (const { file, from } of entries) {
    const read = await lab.call('experiment.read', { file, from });
    expect(read.text).toContain('hypothesis:');
  }
});

test('refuses to start an experiment that cannot run, with the reason', async () => {
  const start = (input: { text: string; confirm?: string }) => lab.call('experiment.start', input);
  const wipe = text.replace(/link\.cut.*n3 } }/, 'storage.wipe, aim: { by: node, node: n1 }');

  await expect(start({ text: text.replace('steady', 'stedy') })).rejects.toMatchObject({
    code: 'experiment-invalid',
    details: { problems: [{ line: 8 }] },
  });
  await expect(start({ text: text.replace('num_replicas: 3', 'num_replicas: 5') })).rejects.toMatchObject({
    code: 'experiment-too-wide',
    details: { replicas: 5, nodes: 3 },
  });
  await expect(start({ text: wipe })).rejects.toMatchObject({ code: 'confirmation-mismatch' });
  await expect(lab.call('experiment.stop', null)).rejects.toMatchObject({ code: 'experiment-not-running' });

  const cut = { kind: 'link.latency', link: { client: { by: 'node', node: 'n1' } }, ms: 5 } as const;
  const { id } = await lab.call('fault.inject', { recipe: cut });
  await expect(start({ text })).rejects.toMatchObject({ code: 'experiment-needs-whole' });
  await lab.call('fault.clear', { id });
});

test('does not change an existing stream that has the name of the experiment’s stream', async () => {
  const draft = { retention: 'limits', storage: 'file', num_replicas: 1, max_age: 0, max_bytes: -1 } as const;
  await lab.call('stream.create', { ...draft, name: 'CUT', subjects: ['mine.>'] });

  const ended = await run(text);

  expect(ended).toMatchObject({ verdict: null, failure: { code: 'stream-exists' } });
  const streams = lab.topic('stream.list', null);
  await until('the stream is listed', () => streams.value?.some((stream) => stream.name === 'CUT'));
});

test('saves and removes the user’s own experiments in the workspace', async () => {
  const files = await lab.loadedTopic('experiment.files', null);

  const problems = await lab.call('experiment.save', { file: 'mine.yaml', text: text.replace('p1', 'p 1') });

  expect(problems).toMatchObject([{ line: 6, field: 'publishers.0.name' }]);
  expect(readFileSync(join(lab.workspace, 'experiments', 'mine.yaml'), 'utf8')).toContain('p 1');
  expect(files.value.at(-1)).toMatchObject({ file: 'mine.yaml', from: 'workspace', name: 'mine.yaml' });
  const outside = lab.call('experiment.save', { file: '../mine.yaml', text });
  await expect(outside).rejects.toMatchObject({ code: 'bad-input' });

  await lab.call('experiment.remove', { file: 'mine.yaml' });
  expect(files.value.every((entry) => entry.from === 'catalogue')).toBe(true);
});
