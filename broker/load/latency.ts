/**
 * The number of histogram buckets per octave (a doubling of the latency). With 32, a reported quantile is at most about
 * 2.2 % above the true value.
 */
const PER_OCTAVE = 32;
/** The histogram covers up to 2^27 microseconds (134 s), which is longer than Jetlab retries any message. */
const OCTAVES = 27;
const BUCKETS = PER_OCTAVE * OCTAVES + 1;

/**
 * Counts latencies in fixed logarithmic buckets, from one microsecond up. It uses constant memory, and recording an ack
 * only increments counters.
 */
export class LatencyHistogram {
  readonly #counts = new Uint32Array(BUCKETS);
  #total = 0;

  get total(): number {
    return this.#total;
  }

  add(ms: number): void {
    this.#counts[bucketOf(ms)]! += 1;
    this.#total += 1;
  }

  merge(other: LatencyHistogram): void {
    for (let i = 0; i < BUCKETS; i += 1) this.#counts[i]! += other.#counts[i]!;
    this.#total += other.#total;
  }

  clear(): void {
    this.#counts.fill(0);
    this.#total = 0;
  }

  /** The value that `q` (0 to 1) of the latencies do not exceed, in milliseconds. `null` if there are none. */
  quantile(q: number): number | null {
    if (this.#total === 0) return null;
    const rank = Math.max(1, Math.ceil(q * this.#total));
    let seen = 0;
    for (let i = 0; i < BUCKETS; i += 1) {
      seen += this.#counts[i]!;
      if (seen >= rank) return upperEdgeMs(i);
    }
    return upperEdgeMs(BUCKETS - 1);
  }
}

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

function bucketOf(ms: number): number {
  const us = Math.max(1, ms * 1_000);
  return Math.min(BUCKETS - 1, Math.ceil(Math.log2(us) * PER_OCTAVE));
}

function upperEdgeMs(bucket: number): number {
  return 2 ** (bucket / PER_OCTAVE) / 1_000;
}
