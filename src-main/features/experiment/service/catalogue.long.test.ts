import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { DEFAULT_SIZE, NAMED_SHAPES } from '#broker/cluster/lab/model/lab-shape.ts';
import type { ExperimentFile } from '#broker/experiment/model/experiment-file.ts';
import type { ExperimentRun } from '#broker/experiment/model/experiment.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { findFirstPortForAnyShape, until } from '#broker/testing/index.ts';
import { TEST_ENTRIES, TestCore } from '#core/testing/test-core.ts';
import { needsOf } from './experiment-files.ts';
import { parseExperiment } from './file/parse-experiment.ts';

/*
 * Runs every built-in experiment on a real cluster and checks its verdict. `leader-kill.yaml` runs 20 times. The whole
 * file takes about 15 minutes: `npm test -- long catalogue`. Add `-t leader-kill.yaml` to run one experiment.
 */
const LEADER_KILLS = 20;
/** The longest election timeout of nats-server. */
const ONE_ELECTION_MS = 9_000;
const dir = TEST_ENTRIES.catalogue;
const catalogue = readdirSync(dir).map((name) => {
  const text = readFileSync(join(dir, name), 'utf8');
  const { file } = parseExperiment(text);
  if (file === null) throw new Error(`${name} cannot be run`);
  return { name, text, file };
});
const leaderKill = catalogue.find(({ name }) => name === 'leader-kill.yaml')!;

/** The results of the leader kills, printed at the end. */
const kills: { acked: number; lost: number | null; unavailableMs: number }[] = [];

const lab = forAllTests(async () => TestCore.ready({ firstPort: await findFirstPortForAnyShape() }));
afterAll(() => {
  const acked = kills.reduce((sum, kill) => sum + kill.acked, 0);
  const gaps = kills.map((kill) => Math.round(kill.unavailableMs)).sort((a, b) => a - b);
  const lost = kills.reduce((sum, kill) => sum + (kill.lost ?? 0), 0);
  console.log(`${kills.length} leader kills: ${acked} acked, ${lost} lost, gaps ${gaps.join(' ')} ms`);
});

async function run(
  experiment: { text: string; file: ExperimentFile },
  seed = experiment.file.seed,
): Promise<ExperimentRun> {
  const { lab: shape, stream } = experiment.file;
  const size = shape ? NAMED_SHAPES[shape] : stream.num_replicas > DEFAULT_SIZE ? 5 : DEFAULT_SIZE;
  await lab.call('lab.resize', { size });
  const encryption = needsOf(experiment.file).includes('tls') ? 'tls' : 'none';
  if (lab.topic('access.state', null).value.encryption !== encryption) {
    await lab.call('access.write', Access.parse({ mode: 'open', encryption, accounts: [{ name: 'LAB' }] }));
  }
  const isReady = 'every node is ready';
  await lab.waitForLab(isReady, ({ nodes }) => nodes.every((node) => node.state.at === 'ready'));
  const { runId } = await lab.call('experiment.start', { text: experiment.text, seed, confirm: experiment.file.name });
  const status = lab.topic('experiment.status', null);
  const ownRun = () => (status.value.at === 'run' && status.value.run.runId === runId ? status.value.run : null);
  const ended = () => (ownRun()?.at === 'ended' ? ownRun() : null);
  try {
    return await until('the run has ended', ended, { withinMs: 280_000, everyMs: 100 });
  } catch (cause) {
    // A run that stays open would make the lab refuse every later experiment.
    const stuck = ownRun();
    await lab.call('experiment.stop', null);
    throw new Error(`The run is still ${stuck?.at}: ${stuck && describeRun(stuck)}`, { cause });
  }
}

/** Formats a run's failure, steps, and violated or unknown findings, as the message of a failed assertion. */
function describeRun({ steps, findings, failure }: ExperimentRun): string {
  return JSON.stringify(
    { failure, steps, findings: findings.filter(({ state }) => state === 'violated' || state === 'unknown') },
    null,
    2,
  );
}

test.each(catalogue)('$name gives its expected verdict', async (experiment) => {
  const ended = await run(experiment);

  if (experiment === leaderKill) kills.push(ended.figures);
  const { expect: expected } = experiment.file;
  const violated = ended.findings.filter(({ state }) => state === 'violated').map(({ id }) => id);
  // A new leader of 2.10 can store a retry again (nats-server pull request 6486). The run is then right to fail.
  const isServersDuplicate = experiment.file.servers === '2.10' && String(violated) === 'no-duplicates';
  expect(ended.verdict?.word, describeRun(ended)).toBe(isServersDuplicate ? 'fail' : expected.verdict);
  expect(violated, describeRun(ended)).toEqual(expect.arrayContaining(expected.violated));
});

describe(`the leader is killed ${LEADER_KILLS - 1} times more`, () => {
  const seeds = Array.from({ length: LEADER_KILLS - 1 }, (_, i) => ({ seed: i + 1 }));

  test.each(seeds)('seed $seed: no acked message is lost', async ({ seed }) => {
    const ended = await run(leaderKill, seed);
    kills.push(ended.figures);

    // Occasionally an election needs a second round. Accept a failed experiment then, but only if it failed for nothing
    // but the longer gap in acks or the slower recovery.
    const election = ended.steps.find(({ title }) => title.includes('another leader'));
    const excused = (election?.tookMs ?? 0) > ONE_ELECTION_MS ? ['publish-gap', 'recovery'] : [];
    const open = ended.findings.filter(({ state }) => state === 'violated' || state === 'unknown').map(({ id }) => id);
    const isExcused = ended.verdict?.word === 'fail' && open.every((id) => excused.includes(id));
    expect(isExcused ? 'pass' : ended.verdict?.word, describeRun(ended)).toBe('pass');
    expect(ended.figures).toMatchObject({ lost: 0, duplicated: 0 });
  });
});
