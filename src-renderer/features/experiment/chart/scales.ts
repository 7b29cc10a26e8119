import { scaleLog } from 'd3-scale';
import { timeStep } from '#renderer/ui/times.ts';

/** Pure functions that compute the axes of a run's latency chart and ack rate chart. */

/** The positions of ticks on the time axis, in milliseconds: at most about seven, on round seconds. */
export function timeTicks(lengthMs: number): number[] {
  const step = timeStep(lengthMs, 7);
  return Array.from({ length: Math.floor(lengthMs / step) + 1 }, (_, i) => i * step);
}

/**
 * Returns the length of the time axis in milliseconds. It is the run's length, rounded up so that the axis rarely
 * changes while the experiment is running.
 */
export function axisLength(lengthMs: number): number {
  const step = lengthMs < 30_000 ? 5_000 : lengthMs < 60_000 ? 10_000 : lengthMs < 300_000 ? 30_000 : 120_000;
  return Math.max(10_000, Math.ceil((lengthMs + 1) / step) * step);
}

/** Formats a label of the time axis, such as "0 s", "30 s" or "2 min". */
export function timeLabel(ms: number): string {
  return ms >= 120_000 && ms % 60_000 === 0 ? `${ms / 60_000} min` : `${ms / 1_000} s`;
}

export interface LogScale {
  /** The latencies at the bottom and at the top of the axis, in milliseconds. Both are powers of ten. */
  from: number;
  to: number;
}

/** Returns a logarithmic scale that covers all values in whole powers of ten, and at least 1 ms to 1 s. */
export function latencyScale(values: readonly number[]): LogScale {
  const highest = values.reduce((max, value) => Math.max(max, value), 0);
  const lowest = values.reduce((min, value) => (value > 0 ? Math.min(min, value) : min), Infinity);
  return {
    from: lowest < 1 ? 0.1 : 1,
    to: 10 ** Math.max(3, Math.ceil(Math.log10(Math.max(1, highest)))),
  };
}

export function decades({ from, to }: LogScale): number[] {
  const count = Math.round(Math.log10(to / from));
  return Array.from({ length: count + 1 }, (_, i) => Number((from * 10 ** i).toPrecision(1)));
}

/** Maps milliseconds to the distance from the top. Values outside the scale stay at its ends. */
export function logY({ from, to }: LogScale, height: number): (ms: number) => number {
  return scaleLog([from, to], [height, 0]).clamp(true);
}

export function decadeLabel(ms: number): string {
  return ms >= 1_000 ? `${ms / 1_000} s` : `${ms} ms`;
}

/** A round number at or above the highest rate: 1, 2 or 5 times a power of ten. */
export function rateTop(rates: readonly number[]): number {
  const highest = rates.reduce((max, rate) => Math.max(max, rate), 10);
  const power = 10 ** Math.floor(Math.log10(highest));
  return [1, 2, 5, 10].map((item) => item * power).find((top) => top >= highest) ?? highest;
}

/** 500 -> "500", 1_000 -> "1k", 2_500 -> "2.5k". */
export function rateLabel(rate: number): string {
  return rate >= 1_000 ? `${Number((rate / 1_000).toFixed(1))}k` : String(Number(rate.toFixed(1)));
}
