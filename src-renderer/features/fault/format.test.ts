import { expect, test } from 'vitest';
import { n2n3, sampleInjection } from '#broker/cluster/fault/testing/sample-injection.ts';
import { NAMED_SHAPES, sitesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import { formatAim, formatRole, viewProof, viewTime } from './format.ts';
import { siteTarget } from './link-target.ts';

const cut = (over = {}) => sampleInjection({ kind: 'link.cut', link: n2n3 }, { resolved: ['n2-n3'], ...over });

test('shows that Jetlab is still looking for proof', () => {
  const pending = cut({ proof: { state: 'pending', evidence: '', at: null, tookMs: null } });

  expect(viewProof(pending)).toMatchObject({ tone: 'wait', word: 'Looking for proof' });
});

test('shows that a fault ended before it was proved', () => {
  const ended = cut({ endedAt: 2_000, proof: { state: 'pending', evidence: '', at: null, tookMs: null } });

  expect(viewProof(ended).word).toBe('Ended before it was proved');
});

test('shows when a fault was proved and how long that took', () => {
  expect(viewProof(cut()).word).toMatch(/^Proved after 300 ms, \d\d:\d\d:\d\d$/);
});

test('shows that a fault is not proved, with the evidence', () => {
  const unproved = cut({ proof: { state: 'unproved', evidence: 'n1 lists a route to n3.', at: 9, tookMs: 8 } });

  expect(viewProof(unproved)).toMatchObject({ tone: 'late', word: 'Not proved', evidence: 'n1 lists a route to n3.' });
});

test('shows who set a fault, when, and when it ends', () => {
  expect(viewTime(cut(), 10_500)).toEqual({ since: 'Set by you 9 s ago', left: 'Heals in 51 s' });
  expect(viewTime(cut(), 61_500).left).toBe('Heals now');
});

test('shows that a killed node ends its fault only when it is up again', () => {
  const kill = cut({ boundMs: null, undo: 'one-way', by: 'cli' });

  expect(viewTime(kill, 10_500)).toEqual({
    since: 'Set by command line 9 s ago',
    left: 'Ends when its nodes are up again',
  });
});

test('shows how and when a fault ended', () => {
  expect(viewTime(cut({ endedAt: 61_000, endedBy: 'bound' }), 70_000).left).toBe(
    'Ended automatically after 1 min 00 s',
  );
  expect(viewTime(cut({ endedAt: 13_000, endedBy: 'clear-all' }), 70_000).left).toBe(
    'Cleared with all faults after 12 s',
  );
});

test('shows the role that a fault was aimed at, with the links that it had then', () => {
  const split = sampleInjection(
    { kind: 'split', groups: [[{ by: 'leader', group: 'stream/ORDERS' }]], how: 'cut' },
    { resolved: ['n3-n1', 'n2-n3'] },
  );

  expect(formatAim(split)).toBe('the leader of ORDERS: n3–n1, n2–n3');
  expect(formatAim(cut())).toBe('n2–n3');
});

test('names the links between regions once, or counts them', () => {
  const sites = sitesOf(NAMED_SHAPES.regions);
  const cutOff = (from: string, to: string | null = null) => cut({ resolved: [...siteTarget(sites, from, to).links] });

  expect(formatAim(cutOff('n1', 'west'))).toBe('n1–n4, n1–n5, n1–n6');
  expect(formatAim(cutOff('west'))).toBe('9 links');
});

test('client links are named by their node', () => {
  const clients = sampleInjection(
    { kind: 'link.cut', link: { client: { by: 'load-client' } } },
    { resolved: ['client-n3'] },
  );

  expect(formatAim(clients)).toBe('the node my load is on: clients of n3');
});

test('describes each role in NATS terms', () => {
  expect(formatRole({ by: 'node', node: 'n1' })).toBeNull();
  expect(formatRole({ by: 'meta-leader' })).toBe('the meta leader');
  expect(formatRole({ by: 'follower', group: 'consumer/ORDERS/billing' })).toBe('a follower of billing of ORDERS');
});
