import type { Frame } from '#broker/cluster/link/index.ts';

/** The calls a second that are recorded for one connection, in each direction. As many may come in a burst. */
export const MAX_CALLS_PER_SECOND = 25_000;
/** A payload of this size counts as one more call, for its checksum. */
const BYTES_PER_CALL = 8_192;
/** Recording goes on when a connection has stayed below the rate for so long that this many calls fit again. */
const RESUME_AT = MAX_CALLS_PER_SECOND / 10;

/** Decides when a connection is too fast to be recorded without slowing its program. */
export class Pace {
  isTooFast = false;
  #sent = MAX_CALLS_PER_SECOND;
  #received = MAX_CALLS_PER_SECOND;
  #at = performance.now();

  /** Adds what the time since the last call allows. */
  refill(): void {
    const now = performance.now();
    const more = ((now - this.#at) * MAX_CALLS_PER_SECOND) / 1_000;
    this.#at = now;
    this.#sent = Math.min(MAX_CALLS_PER_SECOND, this.#sent + more);
    this.#received = Math.min(MAX_CALLS_PER_SECOND, this.#received + more);
    if (Math.min(this.#sent, this.#received) >= RESUME_AT) this.isTooFast = false;
  }

  /** Counts a message that begins a call. Answers and acks are not counted. */
  count({ size }: Frame, isFromServer: boolean): void {
    const cost = 1 + Math.floor(size / BYTES_PER_CALL);
    if (isFromServer) this.#received = Math.max(0, this.#received - cost);
    else this.#sent = Math.max(0, this.#sent - cost);
    if (this.#sent === 0 || this.#received === 0) this.isTooFast = true;
  }
}
