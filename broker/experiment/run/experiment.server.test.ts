import { setTimeout as delay } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import { beforeAll, describe, expect, test } from 'vitest';
import { builtEntry } from '../../testing/built-entry.ts';
import { forAllTests } from '../../testing/for-all-tests.ts';
import { check } from '../check/check.ts';
import { Evidence } from '../check/evidence.ts';
import type { History } from '../history/history.ts';
import type { ExperimentFile, ExperimentStep, PublisherSpec } from '../model/experiment-file.ts';
import { reportPage } from '../report/html/page.ts';
import { reportOf, verifyReport } from '../report/report-file.ts';
import { scheduleOf } from '../schedule/schedule.ts';
import { openTestContext } from '../testing/open-test-context.ts';
import { ExperimentRunner } from './experiment-runner.ts';
import { RunTracker } from './run-tracker.ts';

const ENTRY = builtEntry('experiment-clients');

const bench = forAllTests(openTestContext);

/** On a busy machine an election takes up to 20 s, and there may be a second one. */
const TIMEOUT_MS = 60_000;

const publisher: PublisherSpec = {
  name: 'p1',
  stays: false,
  subjects: ['exp.a', 'exp.b'],
  rate: 400,
  size: 128,
  window: 100,
  ids: 'own',
  retries: 'until-acked',
  attempt: 1_000,
  patience: TIMEOUT_MS,
};

function fileOf(replicas: number, steps: ExperimentStep[], more: Partial<ExperimentFile> = {}): ExperimentFile {
  return {
    name: 'An experiment',
    hypothesis: 'Nothing is lost.',
    explanation: '',
    seed: 1,
    expect: { verdict: 'pass', violated: [] },
    users: [],
    stream: {
      name: 'EXP',
      subjects: ['exp.>'],
      num_replicas: replicas,
      storage: 'file',
      duplicate_window: 120_000,
    },
    publishers: [publisher],
    consumers: [],
    steps,
    limits: { publishGap: TIMEOUT_MS, recovery: TIMEOUT_MS, whole: TIMEOUT_MS },
    ...more,
  };
}

const steady: ExperimentStep = { do: 'wait', for: 'steady', within: TIMEOUT_MS };
const killLeader: ExperimentStep = {
  do: 'inject',
  id: 'kill',
  fault: { kind: 'node.kill', aim: { by: 'leader', group: 'stream/EXP' } },
};

async function run(
  file: ExperimentFile,
  signal = new AbortController().signal,
): Promise<{ history: History; tracker: RunTracker }> {
  const schedule = scheduleOf(file);
  const tracker = new RunTracker({ runId: 'test', number: 1, file, schedule, onChange: () => undefined });
  const runner = new ExperimentRunner({
    runId: `t${Date.now().toString(36)}`,
    file,
    schedule,
    context: bench.context,
    entry: ENTRY,
    tracker,
    signal,
  });
  return { history: await runner.run(), tracker };
}

/**
 * Publishes one message after the other with a client that is independent of the run, to cross-check the run's
 * measurements. Returns the longest time between two acks (`gapMs`), and how late this process's timers fired at worst
 * (`lateMs`).
 */
async function probe(signal: AbortSignal): Promise<{ gapMs: number; lateMs: number }> {
  const connection = await bench.faults.lab.connect();
  const js = jetstream(connection, { timeout: 80 });
  let lastAck = performance.now();
  let [gapMs, lateMs] = [0, 0];
  while (!signal.aborted) {
    const isAcked = await js.publish('exp.probe', 'probe').then(
      () => true,
      () => false,
    );
    if (isAcked) {
      gapMs = Math.max(gapMs, performance.now() - lastAck);
      lastAck = performance.now();
    }
    const asleepAt = performance.now();
    await delay(10);
    lateMs = Math.max(lateMs, performance.now() - asleepAt - 10);
  }
  return { gapMs, lateMs };
}

describe('the stream leader is killed under load, R3', () => {
  let outcome: { history: History; tracker: RunTracker };
  beforeAll(async () => {
    outcome = await run(
      fileOf(
        3,
        [
          steady,
          killLeader,
          { do: 'wait', for: 'new-leader', within: TIMEOUT_MS },
          { do: 'wait', for: 'publishing', within: TIMEOUT_MS },
          { do: 'heal', id: 'kill' },
        ],
        {
          publishers: [publisher, { ...publisher, name: 'p2', window: 1, rate: 50 }],
          consumers: [{ name: 'worker', stays: false, ack_wait: 3_000, max_deliver: -1, max_ack_pending: 200 }],
        },
      ),
    );
  });

  test('no acked message is lost, and the verdict is pass', () => {
    const verdict = check(outcome.history);

    expect(verdict.findings.filter(({ state }) => state === 'violated' || state === 'unknown')).toEqual([]);
    expect(verdict).toMatchObject({ word: 'pass', figures: { lost: 0, duplicated: 0 } });
    expect(verdict.figures.acked).toBeGreaterThan(0);
  });

  test('the board explains why publishing stopped during the election', () => {
    const { why, bands, verdict } = outcome.tracker.run;

    expect(why?.lengthMs).toBeGreaterThan(2_500);
    expect(why?.parts.find((part) => part.what === 'waiting')?.ms).toBeGreaterThan(2_500);
    expect(bands.map((band) => band.kind).sort()).toEqual(['fault', 'no-leader']);
    expect(verdict?.word).toBe('pass');
  });

  test('the report has the same verdict offline, and its page loads no other files', () => {
    const report = reportOf({
      made: { jetlab: '0', natsServer: '2', platform: 'test', cores: 1, node: '24' },
      experiment: '# text',
      ...outcome,
      run: outcome.tracker.run,
    });

    const { isSame, verdict } = verifyReport(JSON.stringify(report), 'report.json');
    const page = reportPage(report);

    expect(isSame).toBe(true);
    expect(verdict.word).toBe('pass');
    expect(page).toContain('<svg');
    expect(page).not.toMatch(/<script|src=|href=|@import|url\(http/);
  });

  test('a report with the texts of another version has the same verdict', () => {
    const made = { jetlab: '0', natsServer: '2', platform: 'test', cores: 1, node: '24' };
    const report = reportOf({ made, experiment: '', history: outcome.history, run: outcome.tracker.run });
    const findings = report.verdict.findings.map((result) => ({ ...result, title: 'Other words', text: 'Others' }));

    const older = { ...report, verdict: { ...report.verdict, because: 'Other words.', findings, cannotSay: [] } };

    expect(verifyReport(JSON.stringify(older), 'report.json').isSame).toBe(true);
  });

  test('a report with a changed history fails the verification', () => {
    const { history, tracker } = outcome;
    const made = { jetlab: '0', natsServer: '2', platform: 'test', cores: 1, node: '24' };
    const report = reportOf({ made, experiment: '', history, run: tracker.run });
    const [served] = report.history.replicas;
    const stored = structuredClone(served?.stored as Record<string, number[]>);
    stored['hash']![0] = 1;

    const changed = { ...report, history: { ...report.history, replicas: [{ ...served!, stored }] } };
    const { isSame, verdict } = verifyReport(JSON.stringify(changed), 'report.json');

    expect(isSame).toBe(false);
    expect(verdict.word).toBe('fail');
  });

  test('the run deletes its stream and leaves every node up', async () => {
    const info = bench.context.request('$JS.API.STREAM.INFO.EXP', {}, 'information');

    await expect(info).rejects.toMatchObject({ code: 'stream-not-found' });
    await bench.faults.whole();
  });
});

test('an assertion of acks waits for the next message of a slow publisher', async () => {
  const hasAcks: ExperimentStep = { do: 'assert', that: { publisher: 'p1', is: 'publishing' } };

  const { tracker } = await run(fileOf(1, [steady, hasAcks, hasAcks], { publishers: [{ ...publisher, rate: 2 }] }));

  expect(tracker.run.steps.filter(({ kind }) => kind === 'assert').map(({ state }) => state)).toEqual(['done', 'done']);
});

test('an R1 stream has no leader until its killed node returns, and the verdict is fail', async () => {
  const { history, tracker } = await run(
    fileOf(1, [steady, killLeader, { do: 'wait', for: 'publishing', within: 3_000 }], {
      limits: { publishGap: 2_000 },
    }),
  );

  const verdict = check(history);
  const violated = verdict.findings.filter(({ state }) => state === 'violated').map(({ id }) => id);
  expect(violated).toEqual(['publish-gap', 'assertions']);
  expect(verdict).toMatchObject({ word: 'fail', figures: { lost: 0 } });
  expect(tracker.run.steps.find((step) => step.title === 'Wait until every publisher has acks')?.state).toBe('failed');
  const leaderless = tracker.run.bands.find((band) => band.kind === 'no-leader');
  expect(leaderless?.title).toMatch(/^no leader until n\d leads again$/);
  expect(leaderless?.until).toBeLessThan(tracker.run.samples.at(-1)?.at ?? 0);
});

test('the checker and an independent client measure the same gap within 100 ms', async () => {
  const file = fileOf(3, [
    steady,
    { do: 'inject', id: 'kill', fault: { kind: 'cluster.kill-all' } },
    { do: 'pause', for: 500 },
    { do: 'heal', id: 'kill' },
    { do: 'wait', for: 'publishing', within: TIMEOUT_MS },
  ]);
  // The run and the probe should measure the same gap between acks. On a busy machine one of them is sometimes late, so
  // the test tries up to three times. A real error in the run's measurement would show in every try.
  const differences: number[] = [];
  while (differences.length < 3 && !differences.some((ms) => ms < 100)) {
    const over = new AbortController();
    const running = run({ ...file, limits: {} });
    const measured = probe(over.signal);

    const { history } = await running.finally(() => over.abort());

    const longest = Math.max(...new Evidence(history).gaps.map((gap) => gap.lengthMs));
    const { gapMs, lateMs } = await measured;
    differences.push(Math.max(0, Math.abs(longest - gapMs) - lateMs));
  }
  expect(Math.min(...differences)).toBeLessThan(100);
});

test('a run that is ended early clears its faults and is inconclusive', async () => {
  const stop = new AbortController();
  const file = fileOf(3, [
    steady,
    {
      do: 'inject',
      id: 'cut',
      fault: { kind: 'link.cut', link: { from: { by: 'node', node: 'n1' }, to: { by: 'node', node: 'n2' } } },
    },
    { do: 'pause', for: 60_000 },
  ]);
  const begun = run(file, stop.signal);
  const off = bench.context.faults.onChange((injection) => injection.proof.state === 'proved' && stop.abort());

  const { history, tracker } = await begun;

  off();
  expect(bench.faults.injector.set).toEqual([]);
  expect(history.faults).toMatchObject([{ proof: { state: 'proved' } }]);
  expect(history.faults[0]?.endedAt).not.toBeNull();
  expect(history.brokenOff).toEqual(['Wait 1 min 00 s']);
  expect(tracker.run).toMatchObject({ at: 'ended', verdict: { word: 'inconclusive' } });
});
