/**
 * The number of histogram buckets per octave (a doubling of the latency). With 32, a reported quantile is at most about
 * 2.2 % above the true value.
 */
const PER_OCTAVE = 32;
/** The histogram covers up to 2^37 microseconds (38 h), because a message can wait long in a stream. */
const OCTAVES = 37;
const BUCKETS = PER_OCTAVE * OCTAVES + 1;

/**
 * Counts latencies in fixed logarithmic buckets, from one microsecond up. It uses constant memory, and recording a value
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

function bucketOf(ms: number): number {
  const us = Math.max(1, ms * 1_000);
  return Math.min(BUCKETS - 1, Math.ceil(Math.log2(us) * PER_OCTAVE));
}

function upperEdgeMs(bucket: number): number {
  return 2 ** (bucket / PER_OCTAVE) / 1_000;
}
