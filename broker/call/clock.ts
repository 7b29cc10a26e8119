/** The times of the call log: milliseconds since the epoch, with a fraction. No two are equal, so they give the order. */
export class Clock {
  #offset = Date.now() - performance.now();
  #last = 0;

  now(): number {
    const wall = Date.now();
    const elapsed = performance.now();
    const ahead = this.#offset + elapsed - wall;
    // `Date.now` drops the fraction, so the fine time is never before it. It also stops while the computer sleeps.
    if (ahead < 0 || ahead > 5) this.#offset = wall - elapsed;
    return (this.#last = Math.max(this.#last + 0.001, this.#offset + elapsed));
  }
}
