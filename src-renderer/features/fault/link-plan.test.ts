import { expect, test } from 'vitest';
import { n2n3, sampleInjection } from '#broker/cluster/fault/testing/sample-injection.ts';
import { planReset, planShape } from './link-plan.ts';
import type { LinkTarget } from './link-target.ts';
import { readLink } from './read-link.ts';

const target: LinkTarget = { at: 'pair', id: 'n2-n3', from: 'n2', to: 'n3' };
const bothDirections = sampleInjection(
  { kind: 'link.latency', link: n2n3, direction: 'both', ms: 120, jitterMs: 10, seed: 1 },
  { resolved: ['n2-n3'] },
);

test('injects one fault for a changed link, in the chosen direction', () => {
  expect(planShape(target, 'backward', { kind: 'link.bandwidth', bytesPerSecond: 64_000 })).toEqual([
    { does: 'inject', recipe: { kind: 'link.bandwidth', link: n2n3, direction: 'backward', bytesPerSecond: 64_000 } },
  ]);
});

test('clears the delay of both directions', () => {
  const faults = readLink([bothDirections], target);

  expect(planReset(faults, target, 'both', 'link.latency')).toEqual([{ does: 'clear', id: bothDirections.id }]);
});

test('to clear one direction, first sets the delay for the other one alone', () => {
  const faults = readLink([bothDirections], target);

  expect(planReset(faults, target, 'forward', 'link.latency')).toMatchObject([
    { does: 'inject', recipe: { kind: 'link.latency', direction: 'backward', ms: 120, jitterMs: 10 } },
    { does: 'clear', id: bothDirections.id },
  ]);
});

test('faults of other kinds are left alone', () => {
  const faults = readLink([bothDirections], target);

  expect(planReset(faults, target, 'both', 'link.slice')).toEqual([]);
});
