import { expect, test } from 'vitest';
import type { LabSummary } from '#broker/cluster/lab/model/lab.ts';
import { formatFinding, isTrouble, formatState, formatWork } from './format-work.ts';

const idle: LabSummary = {
  phase: 'ready',
  up: 3,
  nodes: 3,
  faults: 0,
  load: null,
  experiment: null,
  lesson: null,
};

test.each([
  [{}, '3/3 nodes up', false],
  [{ phase: 'degraded', up: 2, faults: 1 }, '2/3 nodes up, 1 fault set', true],
  [{ phase: 'no-quorum', up: 1, faults: 2 }, '1/3 nodes up, no quorum, 2 faults set', true],
  [{ phase: 'off', up: 0 }, 'Cluster stopped', false],
] as const)('the tray says the state: %o', (change, words, trouble) => {
  expect(formatState({ ...idle, ...change })).toBe(words);
  expect(isTrouble({ ...idle, ...change })).toBe(trouble);
});

test('names everything that ends with the cluster', () => {
  expect(formatWork(idle, [])).toEqual([]);
  expect(
    formatWork({ ...idle, load: 'ORDERS', experiment: 'Kill the leader', lesson: 'Quorum' }, ['shop', 'shop', null]),
  ).toEqual([
    'The experiment “Kill the leader” is running.',
    'A load publishes to ORDERS.',
    'The lesson “Quorum” is open.',
    '3 applications are connected (shop).',
  ]);
  expect(formatWork(idle, [null])).toEqual(['1 application is connected.']);
  expect(formatWork(idle, null)).toEqual([expect.stringContaining('does not know which applications')]);
});

test('the tray says one finding in its own words, and counts several', () => {
  const full = { cause: 'ORDERS is full.', cluster: null };

  expect(formatFinding([])).toEqual([]);
  expect(formatFinding([full])).toEqual(['ORDERS is full.']);
  expect(formatFinding([{ ...full, cluster: 'shop' }])).toEqual(['shop: ORDERS is full.']);
  expect(formatFinding([full, full])).toEqual(['2 findings']);
});
