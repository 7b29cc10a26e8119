import { expect, test } from 'vitest';
import { startTestCluster } from '#broker/testing/index.ts';
import { compareTies } from './testing/compare-ties.ts';

test('ties each result of a generated system with twenty handlers to its input', async () => {
  await using lab = await startTestCluster({ servers: 1 });

  const { ties, missed, wrong } = await compareTies(lab, { ids: 'uuid', handlers: 20, killsLeader: false }, 7, 60);

  expect(wrong).toEqual([]);
  expect(ties).toBeGreaterThanOrEqual(60);
  expect(missed).toBe(0);
});
