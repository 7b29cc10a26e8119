import { expect, test } from 'vitest';
import { sampleEvent } from '#broker/cluster/lab/model/testing/samples.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { loadRange, RANGE_LIMIT } from './load-range.ts';

/**
 * Creates a fake host. If a range has more events than the limit, it returns either the newest or the oldest ones,
 * because the contract allows both.
 */
function hostOf(events: TimelineEvent[], keeps: 'newest' | 'oldest') {
  const calls: [number, number][] = [];
  return {
    calls,
    async call({ from, to, limit }: { from: number; to: number; limit: number }) {
      calls.push([from, to]);
      const touching = events.filter((e) => e.at <= to && (e.endedAt ?? e.at) >= from);
      return { events: keeps === 'newest' ? touching.slice(-limit) : touching.slice(0, limit), total: touching.length };
    },
  };
}

const many = Array.from({ length: 4 * RANGE_LIMIT }, (_, i) => sampleEvent({ id: i, at: i }));

test.each(['newest', 'oldest'] as const)(
  'loads a long time range completely if the host answers with the %s events',
  async (keeps) => {
    const host = hostOf(many, keeps);

    const events = await loadRange(host.call, 0, many.length);

    expect(events).toHaveLength(many.length);
    expect(host.calls.length).toBeLessThanOrEqual(16);
  },
);

test('loads a short time range with one call', async () => {
  const host = hostOf(many, 'newest');

  expect(await loadRange(host.call, 0, 100)).toHaveLength(101);
  expect(host.calls).toHaveLength(1);
});

test('stops loading if one moment has more events than an answer can hold', async () => {
  const host = hostOf(
    Array.from({ length: 3 * RANGE_LIMIT }, (_, i) => sampleEvent({ id: i, at: 50 })),
    'newest',
  );

  const events = await loadRange(host.call, 0, 100);

  expect(events.length).toBeGreaterThanOrEqual(RANGE_LIMIT);
  expect(host.calls.length).toBeLessThanOrEqual(64);
});
