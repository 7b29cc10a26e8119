import { expect, test } from 'vitest';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { parseAssetId, type Asset } from '#features/history/model/asset.ts';
import { FIGURES, type Figure } from '#features/history/model/figures.ts';
import { concerns } from './concerns.ts';
import { curveOf } from './curve.ts';
import { between, spanOf, zoomed } from './range.ts';

const MINUTE = 60_000;
const [rate, messages] = FIGURES.stream as [Figure, Figure];

test('a rate begins at zero, a size has its own range, and a gap breaks the curve', () => {
  const size = { width: 40, height: 100 };

  expect(curveOf(rate, [10, null, 20, 20], size)).toMatchObject({ low: 0, high: 20, line: 'M4,50h2M25,0L35,0' });
  expect(curveOf(messages, [1_000, 1_010], size)).toMatchObject({ low: 1_000, high: 1_010, line: 'M10,100L30,0' });
  expect(curveOf(rate, [null, null], size)).toEqual({ line: '', area: '', low: null, high: null });
});

test('a range that follows now changes in steps, and one from the start begins there', () => {
  const now = 1_000_000_001;

  expect(spanOf('10min', { now, startedAt: null })).toEqual({ from: 999_405_000, to: 1_000_005_000 });
  expect(spanOf('start', { now, startedAt: 999_000_000 }).from).toBe(999_000_000);
  expect(spanOf({ from: 1, to: 2 }, { now, startedAt: null })).toEqual({ from: 1, to: 2 });
});

test('a dragged range is at least a minute long, and never ends in the future', () => {
  expect(between(5 * MINUTE, 2 * MINUTE)).toEqual({ from: 2 * MINUTE, to: 5 * MINUTE });
  expect(between(MINUTE, MINUTE)).toEqual({ from: 0.5 * MINUTE, to: 1.5 * MINUTE });
  const hour = { from: 0, to: 60 * MINUTE };
  expect(zoomed(hour, 0.5, 60 * MINUTE, 60 * MINUTE)).toEqual({ from: 30 * MINUTE, to: 60 * MINUTE });
  expect(zoomed(hour, 2, 30 * MINUTE, 60 * MINUTE)).toEqual({ from: -60 * MINUTE, to: 60 * MINUTE });
});

test('shows the events of the thing and of the whole cluster', () => {
  const event = (group: string | null, facts = {}, node: string | null = null) =>
    ({ group, facts, node }) as TimelineEvent;
  const [stream, consumer, node] = ['stream/A', 'consumer/A/c', 'node/n1'].map((id) => parseAssetId(id) as Asset) as [
    Asset,
    Asset,
    Asset,
  ];

  expect([event(null), event('stream/A'), event('stream/B')].map((item) => concerns(item, stream))).toEqual([
    true,
    true,
    false,
  ]);
  expect(concerns(event('stream/A', { consumer: 'other' }), consumer)).toBe(false);
  expect(concerns(event('stream/A', { consumer: 'c' }), consumer)).toBe(true);
  expect(concerns(event('consumer/A/c'), consumer)).toBe(true);
  expect(concerns(event('stream/A', { from: 'n1' }, 'n2'), node)).toBe(true);
  expect(concerns(event('stream/A', { from: 'n3' }, 'n2'), node)).toBe(false);
});
