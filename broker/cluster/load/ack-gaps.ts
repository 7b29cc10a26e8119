import type { AckGap } from './model/load.ts';

/** If an ack is expected and none comes for longer than this, the period counts as a gap. */
export const GAP_MS = 250;

/**
 * If the load generator itself stalled for this long (machine asleep, no CPU), the time is not counted as a period
 * without acks, because the server may have responded in time.
 */
const STALL_MS = 100;

export interface GapChange {
  change: 'opened' | 'closed';
  gap: AckGap;
}

/**
 * Finds gaps: periods in which messages waited and no ack came.
 *
 * The wait for an ack starts when a message is created while no other is waiting. Each ack restarts the wait if
 * messages are still waiting. A wait of more than 250 ms is a gap, measured from the start of the wait. The gap ends
 * with the next ack, or when the run is paused or stopped.
 *
 * So at one message per second, the idle time between two messages is not a gap. But there is a gap if a stream refuses
 * every message, because no ack comes. Times are milliseconds since the epoch, from one monotonic clock.
 */
export class AckGaps {
  #expectedSince: number | null = null;
  #open = false;
  #resting = false;
  #aliveAt: number | null = null;

  /** Records that the publisher has created a message, so that an ack is expected. */
  expect(now: number): void {
    this.#alive(now);
    if (!this.#resting) this.#expectedSince ??= now;
  }

  /** Records an ack. `waiting` is how many messages still wait for their ack. */
  acked(now: number, waiting: number): GapChange | null {
    this.#alive(now);
    const closed = this.#close(now);
    this.#expectedSince = waiting > 0 && !this.#resting ? now : null;
    return closed;
  }

  /**
   * Opens a gap if an ack has been expected for more than `GAP_MS`. Returns each new gap once, and otherwise `null`.
   * Call this often.
   */
  tick(now: number): GapChange | null {
    this.#alive(now);
    if (this.#open || this.#expectedSince === null || now - this.#expectedSince <= GAP_MS) return null;
    this.#open = true;
    return { change: 'opened', gap: gapOf(this.#expectedSince, now, null) };
  }

  /** Returns the current period without acks and its length so far; `null` if acks are arriving. */
  openGap(now: number): AckGap | null {
    return this.#open && this.#expectedSince !== null ? gapOf(this.#expectedSince, now, null) : null;
  }

  /** Expects no acks from now on, because the run is paused or has ended. */
  rest(now: number): GapChange | null {
    const closed = this.#close(now);
    this.#expectedSince = null;
    this.#resting = true;
    return closed;
  }

  /** Expects acks again after a pause. `waiting` is how many messages from before the pause still have no ack. */
  resume(now: number, waiting: number): void {
    this.#alive(now);
    if (!this.#resting) return;
    this.#resting = false;
    this.#expectedSince = waiting > 0 ? now : null;
  }

  #close(now: number): GapChange | null {
    const since = this.#expectedSince;
    const isGap = since !== null && (this.#open || now - since > GAP_MS);
    this.#open = false;
    return isGap ? { change: 'closed', gap: gapOf(since, now, now) } : null;
  }

  /**
   * Notes that the generator is running. If it has stalled since the last call, the stall is not counted as time spent
   * waiting for an ack.
   */
  #alive(now: number): void {
    const silentMs = this.#aliveAt === null ? 0 : now - this.#aliveAt;
    this.#aliveAt = now;
    if (silentMs > STALL_MS && !this.#open && this.#expectedSince !== null) this.#expectedSince += silentMs;
  }
}

function gapOf(since: number, until: number, endedAt: number | null): AckGap {
  const startedAt = Math.round(since);
  const lengthMs = Math.max(0, Math.round(until) - startedAt);
  return { startedAt, endedAt: endedAt === null ? null : startedAt + lengthMs, lengthMs };
}
