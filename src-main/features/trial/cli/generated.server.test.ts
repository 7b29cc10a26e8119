import { afterAll, beforeAll, expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';
import { tryGenerated } from './testing/generated-trial.ts';
import type { Parts } from './testing/parts.ts';

/* Tests `jetlab try` on a few generated programs. To run many more: `npm test -- long generated`. */

let lab: CliLab;
beforeAll(async () => void (lab = await CliLab.up('--ephemeral')));
afterAll(() => lab[Symbol.asyncDispose]());

const RIGHT: Omit<Parts, 'name'> = {
  takes: 'consume',
  fedBy: 'sibling',
  order: 'work-first',
  ids: 'same',
  onError: 'retries',
  workMs: 40,
  concurrency: 4,
  results: 'stamped',
};

test.each([
  { name: 'right', parts: { takes: 'push' }, situation: 'redelivery', outcome: 'pass' },
  { name: 'early', parts: { order: 'ack-first' }, situation: 'crash', outcome: 'fail' },
  { name: 'job', parts: { takes: 'job', ids: 'none' }, situation: 'ack-lost', outcome: 'fail' },
  { name: 'table', parts: { fedBy: 'jetlab', results: 'unique-table' }, situation: 'redelivery', outcome: 'pass' },
] as const)('the report on the program $name agrees with its own log', async ({ name, parts, situation, outcome }) => {
  const comparison = await tryGenerated(lab, { ...RIGHT, ...parts, name }, [situation]);

  expect(comparison, comparison.story).toMatchObject({ outcome, contradictions: [] });
});
