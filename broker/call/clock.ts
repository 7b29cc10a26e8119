/** The times of the call log: milliseconds since the epoch, with a fraction. No two are equal, so they give the order. */
export class Clock {
  #offset = Date.now() - performance.now();
  #last = 0;

  now(): number {
    const wall = Date.now();
    const fine = this.#offset + performance.now();
    // The high-resolution clock stops while the computer sleeps.
    if (Math.abs(fine - wall) > 5) this.#offset += wall - fine;
    return (this.#last = Math.max(this.#last + 0.001, wall, fine - wall > 5 ? wall : fine));
  }
}
