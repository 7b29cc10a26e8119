import { timeStep } from '#renderer/ui/times.ts';

/** The time range that the plot shows, in milliseconds since the epoch. */
export interface TimeWindow {
  from: number;
  to: number;
}

export const MIN_SPAN_MS = 30_000;
export const MAX_SPAN_MS = 24 * 3_600_000;
export const DEFAULT_SPAN_MS = 150_000;
/** The position of "now" as a fraction of the plot's width, while the timeline follows the present. */
export const LIVE_SHARE = 0.9;

/** Returns the visible time range while the timeline follows the present. */
export function liveWindow(now: number, span: number): TimeWindow {
  return { from: now - span * LIVE_SHARE, to: now + span * (1 - LIVE_SHARE) };
}

export function spanOf(w: TimeWindow): number {
  return w.to - w.from;
}

export function xOf(w: TimeWindow, at: number, width: number): number {
  return ((at - w.from) / spanOf(w)) * width;
}

export function timeAt(w: TimeWindow, x: number, width: number): number {
  return w.from + (x / width) * spanOf(w);
}

/** Scales the time range by `factor` (2 doubles its length). The time `around` keeps its position on screen. */
export function zoom(w: TimeWindow, factor: number, around: number): TimeWindow {
  const span = clampSpan(spanOf(w) * factor);
  const share = (around - w.from) / spanOf(w);
  return { from: around - share * span, to: around + (1 - share) * span };
}

export function clampSpan(span: number): number {
  return Math.min(MAX_SPAN_MS, Math.max(MIN_SPAN_MS, span));
}

/**
 * Shifts the time range as little as needed to include the time `at`, with a margin of 10% of the range on either side.
 */
export function reveal(w: TimeWindow, at: number): TimeWindow {
  const margin = spanOf(w) / 10;
  const by = at < w.from + margin ? at - margin - w.from : at > w.to - margin ? at + margin - w.to : 0;
  return { from: w.from + by, to: w.to + by };
}

/** Width of a label such as "14:30:00" with the space around it. */
const LABEL_WIDTH = 110;

/** Returns the times of the axis ticks. They fall on round local times, far enough apart for their labels. */
export function axisTicks(w: TimeWindow, width: number): number[] {
  const max = Math.max(1, Math.floor(width / LABEL_WIDTH));
  const step = timeStep(spanOf(w), max);
  const zone = new Date(w.from).getTimezoneOffset() * 60_000;
  const first = Math.ceil((w.from - zone) / step) * step + zone;
  const ticks: number[] = [];
  for (let at = first; at <= w.to; at += step) ticks.push(at);
  return ticks;
}

/** Formats the length of the visible time range: "2.5 min", "30 s", "24 h". */
export function formatSpan(span: number): string {
  if (span < 60_000) return `${Math.round(span / 1000)} s`;
  if (span < 3_600_000) return `${trim(span / 60_000)} min`;
  return `${trim(span / 3_600_000)} h`;
}

function trim(value: number): string {
  return value >= 10 ? String(Math.round(value)) : String(Math.round(value * 10) / 10);
}
