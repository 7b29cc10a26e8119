/** The times of the call log: milliseconds since the epoch, with a fraction. No two are equal, so they give the order. */
export class Clock {
  #offset = Date.now() - performance.now();
  #last = 0;
  #held: number | null = null;

  now(): number {
    return (this.#last = Math.max(this.#last + 0.001, this.#held ?? this.#read()));
  }

  /** Gives all that `work` records the time at which it began, however long the system interrupts it. */
  hold(work: () => void): void {
    const outer = this.#held;
    this.#held ??= this.#read();
    try {
      work();
    } finally {
      this.#held = outer;
    }
  }

  #read(): number {
    const wall = Date.now();
    const elapsed = performance.now();
    const ahead = this.#offset + elapsed - wall;
    // `Date.now` drops the fraction, so the fine time is never before it. It also stops while the computer sleeps.
    if (ahead < 0 || ahead > 5) this.#offset = wall - elapsed;
    return this.#offset + elapsed;
  }
}
