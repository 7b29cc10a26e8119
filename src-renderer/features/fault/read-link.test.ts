import { expect, test } from 'vitest';
import type { FaultDirection, FaultRecipe, LinkAim } from '#broker/cluster/fault/model/fault.ts';
import { n2n3, sampleInjection } from '#broker/cluster/fault/testing/sample-injection.ts';
import { NAMED_SHAPES, sitesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import { siteTarget, directionNames, directionsOn, type LinkTarget } from './link-target.ts';
import { figureOf, ofKind, readLink, setAt, touching } from './read-link.ts';

const target: LinkTarget = { at: 'pair', id: 'n2-n3', from: 'n2', to: 'n3' };
const latency = (ms: number, direction: FaultDirection = 'both'): FaultRecipe => ({
  kind: 'link.latency',
  link: n2n3,
  direction,
  ms,
  jitterMs: 0,
  seed: 1,
});
const onN2n3 = (recipe: FaultRecipe, over = {}) =>
  sampleInjection(recipe, { resolved: ['n2-n3'], nodes: ['n2', 'n3'], ...over });
const ms = (reading: ReturnType<typeof readLink>, direction: FaultDirection) =>
  figureOf(reading, direction, (way) => way.latency?.ms ?? null);

test('shows no faults for a link without any', () => {
  const reading = readLink([], target);

  expect(ms(reading, 'both')).toBeNull();
  expect(reading.all).toEqual([]);
});

test('shows one figure if a delay affects both directions', () => {
  expect(ms(readLink([onN2n3(latency(120))], target), 'both')).toBe(120);
});

test('shows "mixed" if a delay affects only one direction', () => {
  const reading = readLink([onN2n3(latency(120, 'forward'))], target);

  expect(ms(reading, 'forward')).toBe(120);
  expect(ms(reading, 'backward')).toBeNull();
  expect(ms(reading, 'both')).toBe('mixed');
});

test('shows a delay in the right direction if it was set from the other end', () => {
  const turned: FaultRecipe = {
    kind: 'link.latency',
    link: { from: { by: 'node', node: 'n3' }, to: { by: 'node', node: 'n2' } },
    direction: 'forward',
    ms: 80,
    jitterMs: 0,
    seed: 1,
  };

  expect(ms(readLink([onN2n3(turned)], target), 'backward')).toBe(80);
});

test('shows the newer of two delays in the same direction', () => {
  const reading = readLink([onN2n3(latency(120)), onN2n3(latency(40, 'backward'))], target);

  expect([ms(reading, 'forward'), ms(reading, 'backward')]).toEqual([120, 40]);
  expect(ofKind(reading, target, 'forward', 'link.latency')).toHaveLength(1);
  expect(ofKind(reading, target, 'backward', 'link.latency')).toHaveLength(2);
});

test('faults that have ended, and those of other links, do not count', () => {
  const ended = onN2n3(latency(120), { endedAt: 2_000 });

  expect(readLink([ended, sampleInjection(latency(80))], target).all).toEqual([]);
});

test('shows a cut instead of a hold, in any order', () => {
  const cut = onN2n3({ kind: 'link.cut', link: n2n3 });
  const hold = onN2n3({ kind: 'link.black-hole', link: n2n3 });

  expect(readLink([cut, hold], target).forward.stop?.id).toBe(cut.id);
  expect(readLink([hold, cut], target).backward.stop?.id).toBe(cut.id);
});

test('a split stops every link that it resolved to', () => {
  const split = sampleInjection(
    { kind: 'split', groups: [[{ by: 'node', node: 'n3' }]], how: 'cut' },
    { resolved: ['n3', 'n2-n3', 'n3-n1'] },
  );

  expect(readLink([split], target).forward.stop).toBe(split);
});

test('shows held outgoing data of a node in the right direction on each of its links', () => {
  const hold = sampleInjection(
    { kind: 'link.hold', link: { around: { by: 'leader', group: 'meta' } }, direction: 'forward' },
    { resolved: ['n2-n3', 'n3-n1'], nodes: ['n1', 'n2', 'n3'] },
  );

  expect(directionsOn(hold, { at: 'around', node: 'n3' })).toEqual(['forward']);
  expect(directionsOn(hold, target)).toEqual(['backward']);
  expect(directionsOn(hold, { at: 'pair', id: 'n3-n1', from: 'n3', to: 'n1' })).toEqual(['forward']);
});

const sites = sitesOf(NAMED_SHAPES.regions);
const crossed = (from: string, to: string | null = null) => [...siteTarget(sites, from, to).links];
const outOf = (link: LinkAim, resolved: string[]) =>
  sampleInjection({ kind: 'link.hold', link, direction: 'forward' }, { resolved });

test('shows held data between two regions in the right direction, from whichever end it was set', () => {
  const ofEast = outOf({ site: 'east' }, crossed('east'));
  const ofN1 = outOf({ from: { by: 'node', node: 'n1' }, site: 'west' }, crossed('n1', 'west'));

  expect(directionsOn(ofEast, siteTarget(sites, 'east'))).toEqual(['forward']);
  expect(directionsOn(ofEast, siteTarget(sites, 'west'))).toEqual(['backward']);
  expect(directionsOn(ofEast, siteTarget(sites, 'n1', 'west'))).toEqual(['forward']);
  expect(directionsOn(ofN1, siteTarget(sites, 'n4', 'n1'))).toEqual(['backward']);
});

test('a fault of one node is not a fault of its whole region, but affects some of its connections', () => {
  const ofN1 = outOf({ from: { by: 'node', node: 'n1' }, site: 'west' }, crossed('n1', 'west'));

  expect(readLink([ofN1], siteTarget(sites, 'west')).all).toEqual([]);
  expect(touching([ofN1], crossed('west'))).toEqual([ofN1]);
});

test('separates the faults of client links from those of routes', () => {
  const cut = sampleInjection(
    { kind: 'link.cut', link: { client: { by: 'node', node: 'n3' } } },
    { resolved: ['client-n3'] },
  );

  expect(readLink([cut], { at: 'client', node: 'n3' }).forward.stop).toBe(cut);
  expect(readLink([cut], target).all).toEqual([]);
  expect(directionNames({ at: 'client', node: 'n3' })).toEqual({ forward: 'To n3', backward: 'From n3' });
});

test('shows the faults that were active at a past moment', () => {
  const early = onN2n3(latency(10), { startedAt: 1_000, endedAt: 2_000 });
  const late = onN2n3(latency(20), { startedAt: 3_000 });

  expect(setAt([early, late], 1_500).map((item) => [item.id, item.endedAt])).toEqual([[early.id, null]]);
  expect(setAt([early, late], 2_500)).toEqual([]);
  expect(setAt([early, late], 9_000)).toEqual([late]);
});
