import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { modelHistory, type ModelPlan } from '#broker/experiment/testing/model-history.ts';
import type { Checked } from './checker-process.ts';
import { writeColumnFiles } from './column-files.ts';
import { spread } from './statistics.ts';

const ENTRY = join(import.meta.dirname, 'checker-process.ts');
const PUBLISHERS = 10;
const FLOORS = 100;

/**
 * Measures the time and memory that checking an experiment's history takes. The history is a generated run with three
 * replicas and a killed leader. Each round has its own process.
 */
export async function checker({ rounds, operations }: { rounds: number; operations: number }): Promise<object> {
  const messages = operations / PUBLISHERS;
  const publisher: ModelPlan['publishers'][number] = { messages, everyMs: 1, window: 2_000, ids: 'own' };
  const history = modelHistory({
    seed: 1,
    replicas: 3,
    publishers: Array.from({ length: PUBLISHERS }, () => publisher),
    duplicateWindowMs: 120_000,
    outage: { from: 5_000, until: 9_000 },
    lostAnswers: 0.01,
  });
  const dir = await mkdtemp(join(tmpdir(), 'jetlab-checker-'));
  // Thin out the ack floors: a real run polls its consumers about eight times per second, but the model reports every
  // ack.
  writeColumnFiles(dir, { ...history, floors: history.floors.filter((_, i) => i % FLOORS === 0) });
  const checked: Checked[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const child = fork(ENTRY);
    child.send(dir);
    checked.push(((await once(child, 'message')) as [Checked])[0]);
    await once(child, 'exit');
  }
  await rm(dir, { recursive: true, force: true });
  const megabytes = (bytes: number): number => bytes / 1e6;
  return {
    operations: history.operations.length,
    stored: history.replicas.map(({ stored }) => stored.length),
    deliveries: history.deliveries.length,
    verdict: checked[0]?.word,
    seconds: spread(
      checked.map(({ ms }) => ms / 1_000),
      2,
    ),
    peakMB: spread(
      checked.map(({ peakBytes }) => megabytes(peakBytes)),
      0,
    ),
    heldBeforeMB: spread(
      checked.map(({ heldBytes }) => megabytes(heldBytes)),
      0,
    ),
    wanted: '1,000,000 operations in < 5 s and < 400 MB',
  };
}
