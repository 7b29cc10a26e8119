import { expect, test } from 'vitest';
import { KILLED, sampleLab, sampleNode } from '#broker/cluster/lab/model/testing/samples.ts';
import { disruptionsOf, alertOf, followReport, isOnPurpose, type AlertTracker } from './alert.ts';
import { sampleFinding } from './testing/sample-finding.ts';

const FULL = sampleFinding();
const OTHER = sampleFinding({ about: { kind: 'stream', stream: 'BILLING' } });
const NOTHING: AlertTracker = { reported: [], waiting: new Map() };
const SECOND = 1_000;
const LAB = { site: null, cluster: null };

/** Feeds the reports to an alert tracker, one every five seconds, and returns the notifications. */
function describeOf(looks: readonly (readonly (typeof FULL)[])[], result: 'found' | 'unknown' = 'found'): string[] {
  let tracker = NOTHING;
  return looks.flatMap((findings, index) => {
    const now = index * 5 * SECOND;
    const checks = [{ code: FULL.code, title: '', result }];
    const next = followReport(tracker, { findings: [...findings], checks }, { isNews: () => true, now, cluster: LAB });
    tracker = next;
    return [...next.began.map(() => `${now / SECOND} s began`), ...next.ended.map(() => `${now / SECOND} s ended`)];
  });
}

test('tells a finding once when it has lasted, and its end once', () => {
  const looks = [[FULL], [FULL], [FULL], [FULL], [FULL], [], [], [], [], []];

  expect(describeOf(looks)).toEqual(['15 s began', '40 s ended']);
});

test('does not tell what ends by itself at once, such as an election, nor a short gap in a finding', () => {
  expect(describeOf([[FULL], [FULL], [], [FULL], [FULL], [], []])).toEqual([]);
  expect(describeOf([[FULL], [FULL], [FULL], [FULL], [], [FULL], [FULL], [FULL], [FULL]])).toEqual(['15 s began']);
});

test('a check without an answer is not the end of its finding', () => {
  expect(describeOf([[FULL], [FULL], [FULL], [FULL], [], [], [], [], []], 'unknown')).toEqual(['15 s began']);
});

test('what the user breaks is no news, but what comes later is', () => {
  const killed = sampleLab({ nodes: [sampleNode('n1', { ...KILLED, since: 100 * SECOND }), sampleNode('n2')] });
  const isolation = { nodes: ['n1'], startedAt: 100 * SECOND };
  const at = (seconds: number) => sampleFinding({ since: seconds * SECOND });
  const ofNode = (node: string, seconds: number) => ({ ...at(seconds), about: { kind: 'node' as const, node } });

  for (const acts of [disruptionsOf([], killed), disruptionsOf([{ ...isolation, endedAt: null }], sampleLab())]) {
    expect(isOnPurpose(at(101), acts), 'a result').toBe(true);
    expect(isOnPurpose(ofNode('n1', 500), acts)).toBe(true);
    expect(isOnPurpose(at(50), acts), 'was there before').toBe(false);
    expect(isOnPurpose(at(500), acts), 'something else').toBe(false);
  }
  const crashed = sampleNode('n1', { ...KILLED, by: null, since: 100 * SECOND });
  expect(disruptionsOf([{ ...isolation, endedAt: 1 }], sampleLab({ nodes: [crashed] }))).toEqual([]);
});

test('says one finding in its own words, and several in one notification', () => {
  const over = { ...LAB, ...FULL, since: 0, goneAt: 192 * SECOND };

  expect(alertOf({ cluster: LAB, began: [FULL], ended: [], at: 1 })).toEqual({
    ...LAB,
    at: 1,
    title: 'ORDERS is full',
    text: 'Publishers get an error.',
    about: FULL.about,
  });
  expect(alertOf({ cluster: LAB, began: [], ended: [over], at: 1 })).toMatchObject({
    title: 'Solved after 3 min 12 s',
    text: 'ORDERS is full.',
    about: FULL.about,
  });
  expect(alertOf({ cluster: LAB, began: [FULL, OTHER], ended: [over], at: 1 })).toMatchObject({
    title: '2 new findings, 1 finding solved',
    about: null,
  });
  expect(alertOf({ cluster: LAB, began: Array.from({ length: 500 }, () => FULL), ended: [], at: 1 })?.text).toBe(
    'ORDERS is full. ORDERS is full. ORDERS is full. And 497 more.',
  );
  expect(alertOf({ cluster: LAB, began: [], ended: [], at: 1 })).toBeNull();
});
