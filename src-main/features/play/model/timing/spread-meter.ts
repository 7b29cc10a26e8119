import { LatencyHistogram } from '#broker/cluster/load/model/latency-histogram.ts';
import { TREND_MS } from '#features/design/model/flow/backlog.ts';
import type { Spread } from '../times.ts';

const merged = new LatencyHistogram();

/** Collects times for the whole run, and for the last seconds in which there were any. */
export class SpreadMeter {
  readonly #whole = new LatencyHistogram();
  #current = new LatencyHistogram();
  #previous = new LatencyHistogram();
  #turnedAt = -Infinity;
  lastAt = -Infinity;

  get count(): number {
    return this.#whole.total;
  }

  add(ms: number, now: number): void {
    if (now - this.#turnedAt >= TREND_MS / 2) {
      [this.#previous, this.#current] = [this.#current, this.#previous];
      this.#current.clear();
      this.#turnedAt = now;
    }
    this.lastAt = now;
    this.#whole.add(ms);
    this.#current.add(ms);
  }

  read(isWhole: boolean): Spread | null {
    merged.clear();
    for (const part of isWhole ? [this.#whole] : [this.#previous, this.#current]) merged.merge(part);
    const [median, p99] = [merged.quantile(0.5), merged.quantile(0.99)];
    return median === null || p99 === null ? null : { median: rounded(median), p99: rounded(p99) };
  }
}

/** Rounds a measured figure to a tenth. */
export function rounded(value: number): number {
  return Math.round(value * 10) / 10;
}
