/**
 * How many of Jetlab's messages may be outstanding for a fast program. A slow program gets one at a time, so that no
 * backlog builds up.
 */
const AHEAD = 3;
const SLOW_MS = 1_000;
/**
 * If the program has not finished a message after this time (or twice its processing time, if that is longer), Jetlab
 * sends the next message anyway, because the unfinished one may be lost.
 */
const INPUT_TIMEOUT_MS = 2_000;
/** Like `INPUT_TIMEOUT_MS`, until the program has finished its first message. */
const FIRST_INPUT_TIMEOUT_MS = 5_000;

/** Decides when a program gets its next test message, so that it always has work and no backlog. Times are in ms. */
export class FeedPace {
  /** How many messages may be sent without waiting for the program. */
  #credit = 1;
  #done: number;
  #sentAt: number | null = null;
  /** How long the program took for its first message. */
  #workMs: number | null = null;
  /** The current burst: recently finished messages, each less than `SLOW_MS` after the previous one. */
  #burst = { size: 0, endedAt: -Infinity };
  /** The size of the largest burst. A worker that batches must get that many messages before it finishes any. */
  #batch = 1;

  /** @param done how many messages the program has finished so far */
  constructor(done: number) {
    this.#done = done;
  }

  /**
   * Records how many messages the program has finished so far. The acks of one batch can be spread over several calls.
   */
  observe(done: number, now: number): void {
    const finished = Math.max(0, done - this.#done);
    this.#done = done;
    if (finished === 0 || this.#sentAt === null) return;
    if (this.#workMs === null) [this.#workMs, this.#credit] = [now - this.#sentAt, AHEAD];
    this.#burst = { size: finished + (now - this.#burst.endedAt < SLOW_MS ? this.#burst.size : 0), endedAt: now };
    this.#batch = Math.min(AHEAD, Math.max(this.#batch, this.#burst.size));
    this.#credit = Math.min(this.#workMs < SLOW_MS ? AHEAD : this.#batch, this.#credit + finished);
  }

  /** Returns whether a message is due, and if so counts it as sent. */
  take(now: number): boolean {
    const timeoutMs = this.#workMs === null ? FIRST_INPUT_TIMEOUT_MS : Math.max(INPUT_TIMEOUT_MS, 2 * this.#workMs);
    if (this.#credit === 0 && now - (this.#sentAt ?? 0) < timeoutMs) return false;
    this.#credit = Math.max(0, this.#credit - 1);
    this.#sentAt = now;
    return true;
  }
}
