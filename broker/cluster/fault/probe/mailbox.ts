/** Counts the test messages that arrive, and lets a caller wait until a given number has arrived. */
export class Mailbox {
  #messages = 0;
  #bytes = 0;
  readonly #waiting = new Set<() => void>();

  get messages(): number {
    return this.#messages;
  }

  get bytes(): number {
    return this.#bytes;
  }

  put(bytes: number): void {
    this.#messages++;
    this.#bytes += bytes;
    for (const check of Array.from(this.#waiting)) check();
  }

  next(withinMs: number): Promise<boolean> {
    return this.reaches(this.#messages + 1, withinMs);
  }

  /** Resolves with `true` when this many messages have arrived, and with `false` after the time limit. */
  reaches(messages: number, withinMs: number): Promise<boolean> {
    if (this.#messages >= messages) return Promise.resolve(true);
    return new Promise((resolve) => {
      const done = (isHere: boolean): void => {
        clearTimeout(timer);
        this.#waiting.delete(check);
        resolve(isHere);
      };
      const check = (): void => {
        if (this.#messages >= messages) done(true);
      };
      const timer = setTimeout(() => done(false), Math.max(0, withinMs));
      this.#waiting.add(check);
    });
  }
}
