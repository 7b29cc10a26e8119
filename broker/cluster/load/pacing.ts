/**
 * After a stall, the load generator catches up on at most this many milliseconds' worth of messages, and skips the
 * rest.
 */
const CATCH_UP_MS = 250;

/**
 * Computes how many messages are due, with a token bucket over continuous time. It keeps fractions, so that the rate is
 * exact for any interval. After a stall it does not send the missed messages all at once.
 */
export class Pacer {
  readonly #perMs: number;
  readonly #burst: number;
  #tokens: number;
  #last: number;

  /** `rate` is in messages per second. The first message is due at once. */
  constructor(rate: number, now: number) {
    this.#perMs = rate / 1_000;
    // The bucket holds one extra token, so that capping it never discards the fraction left over from the last message.
    this.#burst = 1 + this.#perMs * CATCH_UP_MS;
    this.#tokens = 1;
    this.#last = now;
  }

  /**
   * Returns how many messages are due at `now` (milliseconds), at most `max`, and counts them as sent. Those beyond
   * `max` stay due, up to the burst limit.
   */
  take(now: number, max: number): number {
    const elapsed = Math.max(0, now - this.#last);
    this.#last = Math.max(this.#last, now);
    this.#tokens = Math.min(this.#burst, this.#tokens + elapsed * this.#perMs);
    // Adds a tiny amount before rounding down, because the sum of many small fractions can be slightly less than a
    // whole message.
    const due = Math.min(Math.floor(this.#tokens + 1e-6), max);
    if (due <= 0) return 0;
    this.#tokens -= due;
    return due;
  }

  /** Ignores the time since the last call, so that nothing is overdue after a pause. */
  restart(now: number): void {
    this.#last = now;
    this.#tokens = 1;
  }
}

/**
 * How many messages may wait for their ack at once: as many as are published in two seconds, but at most 1,000, and at
 * most 32 MB of payload.
 */
export function windowOf(plan: { rate: number; size: number }): number {
  const byBytes = Math.floor(32_000_000 / Math.max(1, plan.size));
  return Math.max(2, Math.min(1_000, 2 * plan.rate, byBytes));
}

/** Time between two calls of the pacer, in milliseconds: short for high rates, long for low ones. */
export function sliceOf(rate: number): number {
  return Math.min(10, Math.max(2, Math.floor(1_000 / rate)));
}
