import { expect, test } from 'vitest';
import type { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import { n2n3, sampleInjection } from '#broker/cluster/fault/testing/sample-injection.ts';
import type { LinkSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { sampleLink } from '#broker/cluster/lab/model/testing/samples.ts';
import { markLink } from './link-mark.ts';
import type { LinkTarget } from './link-target.ts';
import { isolationOf, markNode } from './node-mark.ts';

const now = 37_000;
const target: LinkTarget = { at: 'pair', id: 'n2-n3', from: 'n2', to: 'n3' };
const on = (recipe: FaultRecipe) => sampleInjection(recipe, { resolved: ['n2-n3'], nodes: ['n2', 'n3'] });
const delay = (ms: number, direction: 'both' | 'forward' | 'backward' = 'both') =>
  on({ kind: 'link.latency', link: n2n3, direction, ms, jitterMs: 0, seed: 1 });
const link = (id: string, mode: LinkSnapshot['mode']) => sampleLink(id, { mode, rttMs: null });

test('a link without a fault has no mark', () => {
  expect(markLink([], target, now)).toBeNull();
});

test('shows who cut a link and for how long', () => {
  expect(markLink([on({ kind: 'link.cut', link: n2n3 })], target, now)).toMatchObject({
    shape: 'cut',
    label: 'Cut by you, 36 s',
  });
});

test('names the command line in the description of a cut, but not in its label', () => {
  const cut = { ...on({ kind: 'link.cut', link: n2n3 }), by: 'cli' } as const;

  expect(markLink([cut], target, now)).toMatchObject({
    label: 'Cut, 36 s',
    sentence: expect.stringContaining('command line') as string,
  });
});

test('draws a delayed link as a wave, with the added delay', () => {
  expect(markLink([delay(120)], target, now)).toMatchObject({ shape: 'wave', label: '+120 ms' });
});

test('shows the direction of a delay that affects only one', () => {
  expect(markLink([delay(80, 'backward')], target, now)?.label).toBe('n3 → n2 +80 ms');
});

test('shows both delays if the directions differ', () => {
  expect(markLink([delay(80), delay(20, 'backward')], target, now)?.label).toBe('+80 ms · +20 ms');
});

test('shows a delay and a limit of the same link', () => {
  const limit = on({ kind: 'link.bandwidth', link: n2n3, direction: 'both', bytesPerSecond: 64_000 });

  expect(markLink([delay(120), limit], target, now)?.label).toBe('+120 ms, 64 kB/s');
});

test('a cut hides the delay under it', () => {
  expect(markLink([on({ kind: 'link.cut', link: n2n3 }), delay(120)], target, now)?.shape).toBe('cut');
});

test('shows a held direction differently from a black hole', () => {
  const held = on({ kind: 'link.hold', link: n2n3, direction: 'forward' });

  expect(markLink([held], target, now)?.label).toBe('n2 → n3 held, 36 s');
  expect(markLink([on({ kind: 'link.black-hole', link: n2n3 })], target, now)?.label).toBe('Black hole by you, 36 s');
});

const triangle = (n1n2: LinkSnapshot['mode'], n2n3: LinkSnapshot['mode'], n3n1: LinkSnapshot['mode']) => [
  link('n1-n2', n1n2),
  link('n2-n3', n2n3),
  link('n3-n1', n3n1),
];

test('marks a node as isolated if all its links are stopped', () => {
  const links = triangle('pass', 'reset', 'hold');

  expect(['n1', 'n2', 'n3'].map((node) => isolationOf(node, links, []))).toEqual(['none', 'none', 'whole']);
});

test('one cut leaves both its ends partly isolated', () => {
  const links = triangle('pass', 'shape', 'reset');

  expect(['n1', 'n2', 'n3'].map((node) => isolationOf(node, links, []))).toEqual(['partly', 'none', 'partly']);
});

test('does not mark a node as isolated if only the link between the others is cut', () => {
  const links = triangle('pass', 'pass', 'reset');

  expect(isolationOf('n2', links, [])).toBe('none');
});

test('marks a node as soon as the fault is set, before the proxy reports it', () => {
  const cut = sampleInjection({ kind: 'link.cut', link: n2n3 }, { resolved: ['n2-n3'] });

  expect(isolationOf('n2', triangle('pass', 'pass', 'pass'), [cut])).toBe('partly');
});

test('lists the isolation of a node before its other faults', () => {
  const clients = sampleInjection(
    { kind: 'link.cut', link: { client: { by: 'node', node: 'n3' } } },
    { resolved: ['client-n3'] },
  );
  const marks = markNode('n3', [link('n2-n3', 'hold'), link('n3-n1', 'reset')], [clients]);

  expect(marks.map((mark) => mark.word)).toEqual(['Isolated', 'Clients cut']);
  expect(marks[0]?.sentence).toBe('isolated, cut from n1 and n2');
});
