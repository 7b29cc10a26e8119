import { expect, test } from 'vitest';
import { sampleLink } from '#broker/cluster/lab/model/testing/samples.ts';
import { RTT_SPAN_MS, rttFigures, rttPath, withRtt, type RttSamples } from './rtt-samples.ts';

const after = (figures: (number | null)[], everyMs: number): RttSamples =>
  figures.reduce<RttSamples>(
    (samples, ms, i) => withRtt(samples, [sampleLink('n1-n2', { rttMs: ms })], i * everyMs),
    {},
  );

test('keeps one round trip per second, even with more snapshots', () => {
  expect(after([1, 2, 3, 4, 5], 250)['n1-n2']).toEqual([
    { at: 0, ms: 1 },
    { at: 1_000, ms: 5 },
  ]);
});

test('deletes round trips that are older than the chart', () => {
  const samples =
    after(
      Array.from({ length: 300 }, () => 1),
      1_000,
    )['n1-n2'] ?? [];

  expect(samples).toHaveLength(RTT_SPAN_MS / 1_000 + 1);
});

test('figures count only what was measured', () => {
  const samples = [1, null, 3, 2, null, 100].map((ms, at) => ({ at, ms }));

  expect(rttFigures(samples)).toEqual({ p50: 2, p99: 100 });
  expect(rttFigures([{ at: 0, ms: null }])).toBeNull();
});

test('the line breaks where nothing was measured', () => {
  const samples = [1, null, 1].map((ms, i) => ({ at: i * 60_000, ms }));
  const { line } = rttPath(samples, 120_000, { width: 120, height: 40 });

  expect(line.match(/M/g)).toHaveLength(2);
  expect(line.startsWith('M0 ')).toBe(true);
});
