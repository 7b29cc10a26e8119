import { expect, test } from 'vitest';
import { sampleEvent } from '#broker/cluster/lab/model/testing/samples.ts';
import { momentAfter, neighbour, shownEvent } from './step-events.ts';

const events = [
  sampleEvent({ id: 1, at: 10, lane: 'actions', kind: 'node.kill' }),
  sampleEvent({ id: 2, at: 20, lane: 'elections', kind: 'leader.elected' }),
  sampleEvent({ id: 3, at: 30, lane: 'publish', kind: 'load.run' }),
  sampleEvent({ id: 4, at: 40 }),
];

test('shows the newest important event if none is selected', () => {
  expect(shownEvent(events, null)?.id).toBe(2);
  expect(shownEvent([], null)).toBeNull();
});

test('shows a publish gap instead of an election only if it was long', () => {
  const gap = (endedAt: number | null) => sampleEvent({ id: 5, at: 50, lane: 'publish', kind: 'publish.gap', endedAt });

  expect(shownEvent([...events, gap(312)], null)?.id).toBe(2);
  expect(shownEvent([...events, gap(null)], null)?.id).toBe(2);
  expect(shownEvent([...events, gap(4_050)], null)?.id).toBe(5);
});

test('shows no event from after the past moment', () => {
  expect(shownEvent(events, null, 15)?.id).toBe(1);
  expect(shownEvent(events, null, 5)).toBeNull();
});

test('a chosen event is shown whatever its kind', () => {
  expect(shownEvent(events, 4)?.id).toBe(4);
});

test('steps to the next or previous event, and stops at the ends', () => {
  expect(neighbour(events, 2, 1)?.id).toBe(3);
  expect(neighbour(events, 2, -1)?.id).toBe(1);
  expect(neighbour(events, 4, 1)).toBeNull();
  expect(neighbour(events, 1, -1)).toBeNull();
});

test('steps to the newest event if none is selected', () => {
  expect(neighbour(events, null, -1)?.id).toBe(4);
});

test('shows the cluster shortly after an event, but before the next action', () => {
  const kill = sampleEvent({ id: 1, at: 1_000, lane: 'actions', kind: 'node.kill', actor: 'app' });
  const down = sampleEvent({ id: 2, at: 1_030, lane: 'advisories', kind: 'node.stopped' });
  const start = (at: number) => sampleEvent({ id: 3, at, lane: 'actions', kind: 'node.start', actor: 'app' });

  expect(momentAfter(kill, [kill, down])).toBe(1_500);
  expect(momentAfter({ ...kill, facts: { provedAfterMs: 700 } }, [kill, down])).toBe(2_200);
  expect(momentAfter(kill, [kill, down, start(1_200)])).toBe(1_199);
  expect(momentAfter(kill, [kill, down, start(1_700)])).toBe(1_500);
});
