import type { LinkSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { sparklinePaths, type SparklinePaths } from '#renderer/ui/sparkline-paths.ts';

/** A route's round-trip time at one moment. `ms` is `null` if there was no measurement. */
export interface RttSample {
  at: number;
  ms: number | null;
}

/** The time span of the chart, and the interval between samples. The servers measure once a second. */
export const RTT_SPAN_MS = 120_000;
const APART_MS = 1_000;

export type RttSamples = Readonly<Record<string, readonly RttSample[]>>;

/** Adds the samples of a new snapshot for every link, and removes those that are too old for the chart. */
export function withRtt(
  samples: RttSamples,
  links: readonly Pick<LinkSnapshot, 'id' | 'rttMs'>[],
  at: number,
): RttSamples {
  return Object.fromEntries(
    links.map((link) => {
      const held = samples[link.id] ?? [];
      const last = held.at(-1);
      if (last && at - last.at < APART_MS) return [link.id, held];
      return [link.id, [...held.filter((sample) => at - sample.at <= RTT_SPAN_MS), { at, ms: link.rttMs }]];
    }),
  );
}

/** The median and the 99th percentile (nearest rank) of the measured samples; `null` without any. */
export function rttFigures(samples: readonly RttSample[]): { p50: number; p99: number } | null {
  const sorted = samples.flatMap(({ ms }) => ms ?? []).toSorted((a, b) => a - b);
  const rank = (share: number) => sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)];
  const [p50, p99] = [rank(0.5), rank(0.99)];
  return p50 === undefined || p99 === undefined ? null : { p50, p99 };
}

/**
 * Returns the SVG paths that draw the samples as a step line, with the newest at the right. The line has gaps where
 * nothing was measured.
 */
export function rttPath(
  samples: readonly RttSample[],
  now: number,
  size: { width: number; height: number },
): SparklinePaths {
  const top = Math.max(1, ...samples.map(({ ms }) => ms ?? 0)) * 1.15;
  const x = (at: number) => size.width * (1 - Math.min(1, Math.max(0, now - at) / RTT_SPAN_MS));
  const y = (ms: number) => size.height - 1 - (ms / top) * (size.height - 3);
  const points = samples.map(({ at, ms }) => ({ x: x(at), y: ms === null ? null : y(ms) }));
  return sparklinePaths(points, size.height);
}
