import { expect, test } from 'vitest';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { sampleInjection } from '#broker/cluster/fault/testing/sample-injection.ts';
import { NAMED_SHAPES, nodesOf, sitesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import type { LinkSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import { KILLED, sampleLab, sampleLink, sampleNode } from '#broker/cluster/lab/model/testing/samples.ts';
import { siteTarget, type LinkMark } from '#renderer/features/fault/index.ts';
import { formatApart, viewJoin, viewLink } from './link-view.ts';

const now = 1_000_000;
const up: NodeState = { at: 'ready', since: 0, pid: 1 };
const allUp = [sampleNode('n1', up), sampleNode('n2', up)];
const link = (over: Partial<LinkSnapshot> = {}): LinkSnapshot =>
  sampleLink('n1-n2', { rttMs: 0.31, since: now - 36_000, ...over });

test('a healthy link shows its round trip', () => {
  expect(viewLink(link(), allUp, now)).toMatchObject({ shape: 'whole', label: '0.3 ms', figure: true });
});

test('a link whose round trip is not known says connected, not zero', () => {
  expect(viewLink(link({ rttMs: null }), allUp, now).label).toBe('Connected');
});

test('shows a very short round trip as "< 0.1 ms", not as zero', () => {
  expect(viewLink(link({ rttMs: 0.02 }), allUp, now).label).toBe('< 0.1 ms');
});

test('draws a link to a paused node as dotted, although a server still lists the route', () => {
  const paused: NodeState = { at: 'paused', since: 0, pid: 1, by: 'app' };

  expect(viewLink(link({ route: 'half' }), [sampleNode('n1', paused), sampleNode('n2', up)], now)).toMatchObject({
    shape: 'dotted',
    label: 'n1 paused',
  });
});

test('a link to a node that is down has no route and names the node', () => {
  const view = viewLink(link({ route: 'none' }), [sampleNode('n1', KILLED), sampleNode('n2', up)], now);

  expect(view).toMatchObject({ shape: 'dotted', label: 'No route' });
  expect(view.sentence).toBe('n1 and n2 have no route: n1 is down.');
});

test('shows no route to a killed node at once, although the servers still list it', () => {
  expect(viewLink(link({ route: 'connected' }), [sampleNode('n1', KILLED), sampleNode('n2', up)], now).label).toBe(
    'No route',
  );
});

test('a link that is cut at the proxy says so, even while a node is down', () => {
  const view = viewLink(link({ mode: 'reset', route: 'none' }), [sampleNode('n1', KILLED), sampleNode('n2', up)], now);

  expect(view).toMatchObject({ shape: 'cut', tone: 'cut', label: 'Cut, 36 s' });
});

test('shows a held link as held, not as cut', () => {
  expect(viewLink(link({ mode: 'hold' }), allUp, now).label).toBe('Held, 36 s');
});

test('shows a handshake while only one end reports the route', () => {
  expect(viewLink(link({ route: 'half' }), allUp, now).label).toBe('Handshake');
});

test('shows a route as unknown if neither node can report it', () => {
  expect(viewLink(link({ route: 'unknown' }), allUp, now).label).toBe('Not known');
});

const free = { latency: null, bytesPerSecond: null, slice: null, stop: null };
const mark = (over: Partial<LinkMark>): LinkMark => ({
  shape: 'cut',
  label: 'Cut by you, 36 s',
  sentence: 'Cut by you since 36 s: connections are reset.',
  faults: { forward: free, backward: free, slowCloseMs: null, all: [] },
  ...over,
});

test('shows who cut a link, and that the servers still list the route', () => {
  const view = viewLink(link({ mode: 'reset' }), allUp, now, mark({}));

  expect(view).toMatchObject({ shape: 'cut', tone: 'cut', label: 'Cut by you, 36 s' });
  expect(view.sentence).toContain('The servers still list the route.');
});

test('draws a delayed link as a wave, with the added delay and the measured round trip', () => {
  const delay = mark({ shape: 'wave', label: '+120 ms', sentence: 'Bytes pass changed by a fault: n1 → n2 +120 ms.' });
  const view = viewLink(link({ mode: 'shape', rttMs: 241 }), allUp, now, delay);

  expect(view).toMatchObject({ shape: 'wave', tone: 'fault', label: '+120 ms' });
  expect(view.sentence).toContain('Round trip 241 ms.');
});

test('shows that a delayed link has no route', () => {
  const delay = mark({ shape: 'wave', label: '+5 s' });

  expect(viewLink(link({ mode: 'shape', route: 'none' }), allUp, now, delay).label).toBe('+5 s, no route');
});

test('connections between regions tell a fault of one node, and which node is not connected', () => {
  const sites = sitesOf(NAMED_SHAPES.regions);
  const nodes = nodesOf(NAMED_SHAPES.regions).map((name) => sampleNode(name, up));
  const connections = ['n2-n4', 'n3-n4', 'n4-n2', 'n5-n3', 'n6-n3'].map((id) => {
    const [from = '', to = ''] = id.split('-');
    return { from, to, rttMs: 0.4 };
  });
  const join = { ...link(), from: 'west', to: 'east', route: 'half', kind: 'gateway', connections } as const;
  const cluster = (faults: Injection[]) => ({ nodes, faults, now, lab: { ...sampleLab(), sites } });
  const resolved = [...siteTarget(sites, 'n1', 'west').links];
  const recipe = { kind: 'link.cut', link: { from: { by: 'node', node: 'n1' }, site: 'west' } } as const;
  const parted = sampleInjection(recipe, { title: 'n1–west cut', resolved });

  expect(viewJoin(join, cluster([]))).toMatchObject({ shape: 'whole', label: 'n1 not connected' });
  expect(viewJoin(join, cluster([parted]))).toMatchObject({ shape: 'whole', tone: 'cut', label: 'n1–west cut' });
  expect(viewJoin(join, cluster([parted])).sentence).toContain('Not connected with the other site: n1.');
});

test('says which nodes have no route to each other', () => {
  const pair = (from: string, to: string) => ({ from, to });

  expect(formatApart([])).toBe('');
  expect(formatApart([pair('n3', 'n1')])).toBe('n1 and n3 have no route.');
  expect(formatApart([pair('n2', 'n3'), pair('n3', 'n1')])).toBe('n3 has no route to n1 and n2.');
  expect(formatApart([pair('n1', 'n2'), pair('n2', 'n3'), pair('n3', 'n1')])).toBe(
    'These routes are missing: n1–n2, n1–n3, n2–n3.',
  );
});

test('shows a past route as unknown if the state of a node is unknown, unless the other was down', () => {
  const untold = { ...sampleNode('n1', KILLED), isKnown: false };
  const past = link({ route: 'unknown' });

  expect(viewLink(past, [untold, sampleNode('n2', up)], now)).toMatchObject({ label: 'Not known', tone: 'unknown' });
  expect(viewLink(past, [untold, sampleNode('n2', KILLED)], now).label).toBe('No route');
});
