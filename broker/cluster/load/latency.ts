import { LatencyHistogram } from './model/latency-histogram.ts';

/** Acks per second and two quantiles of their latency, for a period of time. */
export interface LatencySummary {
  ackedPerSecond: number;
  p50Ms: number | null;
  p99Ms: number | null;
}

export const NO_ACKS: LatencySummary = { ackedPerSecond: 0, p50Ms: null, p99Ms: null };

/** Collects the ack latencies of the last second in four slots of 250 ms. Call `turn` every 250 ms. */
export class LatencyWindow {
  readonly #slots = Array.from({ length: 4 }, () => ({ histogram: new LatencyHistogram(), ms: 0 }));
  readonly #merged = new LatencyHistogram();
  #current = 0;
  #turnedAt: number;

  constructor(now: number) {
    this.#turnedAt = now;
  }

  add(ms: number): void {
    this.#slots[this.#current]!.histogram.add(ms);
  }

  /** Closes the current slot and opens the next. Returns the summaries of the closed slot and of the last second. */
  turn(now: number): { slot: LatencySummary; second: LatencySummary } {
    const ended = this.#slots[this.#current]!;
    ended.ms = Math.max(1, now - this.#turnedAt);
    this.#turnedAt = now;
    this.#merged.clear();
    let ms = 0;
    for (const slot of this.#slots) {
      this.#merged.merge(slot.histogram);
      ms += slot.ms;
    }
    const result = { slot: summary(ended.histogram, ended.ms), second: summary(this.#merged, ms) };
    this.#current = (this.#current + 1) % this.#slots.length;
    this.#slots[this.#current]!.histogram.clear();
    this.#slots[this.#current]!.ms = 0;
    return result;
  }
}

function summary(histogram: LatencyHistogram, ms: number): LatencySummary {
  return {
    ackedPerSecond: (histogram.total * 1_000) / ms,
    p50Ms: histogram.quantile(0.5),
    p99Ms: histogram.quantile(0.99),
  };
}
