import { expect, test } from 'vitest';
import { n2n3, sampleInjection } from '#broker/cluster/fault/testing/sample-injection.ts';
import { faultChanges } from './fault-changes.ts';

const pending = { state: 'pending', evidence: '', at: null, tookMs: null } as const;
const cut = sampleInjection({ kind: 'link.cut', link: n2n3 }, { title: 'n2–n3 cut', proof: pending });

test('announces a new fault', () => {
  expect(faultChanges([], [cut])).toEqual(['Fault set: n2–n3 cut.']);
});

test('announces that a fault is proved, and how long that took', () => {
  const proof = { state: 'proved', evidence: 'no route', at: 1_300, tookMs: 300 } as const;

  expect(faultChanges([cut], [{ ...cut, proof }])).toEqual(['Fault proved after 300 ms: n2–n3 cut.']);
});

test('announces that a fault is not proved, with the evidence', () => {
  const proof = { state: 'unproved', evidence: 'n2 still lists a route to n3.', at: 9_000, tookMs: 8_000 } as const;

  expect(faultChanges([cut], [{ ...cut, proof }])).toEqual([
    'Fault not proved: n2–n3 cut. n2 still lists a route to n3.',
  ]);
});

test('announces the end of a fault, and whether it ended automatically', () => {
  expect(faultChanges([cut], [{ ...cut, endedAt: 61_000, endedBy: 'bound' }])).toEqual([
    'Fault ended automatically: n2–n3 cut.',
  ]);
  expect(faultChanges([cut], [{ ...cut, endedAt: 5_000, endedBy: 'clear-all' }])).toEqual(['Fault ended: n2–n3 cut.']);
});

test('does not announce faults that ended before the window was opened', () => {
  expect(faultChanges([], [{ ...cut, endedAt: 5_000, endedBy: 'you' }])).toEqual([]);
});
