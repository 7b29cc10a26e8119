import { expect, test } from 'vitest';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { emptyDesign } from '#features/design/model/document.ts';
import { planApply } from '../../model/apply/apply-plan.ts';
import { stepsToConfirm } from '../../model/apply/permanent-steps.ts';
import { withIrreversible, type StreamSnapshots } from './kept-assets.ts';

const STREAM = { name: 'A', subjects: ['a'], num_replicas: 3 };
const LIVE: LiveAssets = {
  streams: [STREAM],
  consumers: [],
  mappings: [],
  roles: [],
  silent: [],
  messages: { A: 10 },
  contents: { A: { messages: 10, bytes: 400, consumers: 0, subjects: 1, first_ts: new Date().toISOString() } },
};
const NO_SNAPSHOTS = {
  undoFor: async () => ({ can: 'no-undo', reason: 'The stream is too large.' }),
} as unknown as StreamSnapshots;

test.each([
  [{ max_msgs: 9 }, ['A']],
  [{ max_msgs: 10 }, []],
  [{ max_age: 86_400e9 }, []],
  [{ num_replicas: 1 }, []],
  [{ deny_purge: true }, ['A']],
  [{ deny_purge: true, storage: 'memory' as const }, []],
])('without a snapshot, the update %j asks for %j', async (fields, names) => {
  const planned = planApply({ ...emptyDesign('plan'), streams: [{ ...STREAM, ...fields }] }, LIVE, new Set());

  const steps = await withIrreversible(planned, LIVE, NO_SNAPSHOTS);

  expect(steps).toHaveLength(1);
  expect(stepsToConfirm(steps).map(({ name }) => name)).toEqual(names);
});
