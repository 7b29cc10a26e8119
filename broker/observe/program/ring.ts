/** A ring buffer that keeps the newest entries, in the order of their times. */
export class Ring<T extends { at: number }> {
  /** The time of the newest entry that was dropped. */
  droppedUntil = 0;
  readonly #entries: T[] = [];
  readonly #length: number;
  #added = 0;

  constructor(length: number) {
    this.#length = length;
  }

  add(entry: T): void {
    const index = this.#added++ % this.#length;
    this.droppedUntil = this.#entries[index]?.at ?? this.droppedUntil;
    this.#entries[index] = entry;
  }

  /** The entries after a time, oldest first. */
  after(from: number): T[] {
    const found: T[] = [];
    for (let i = this.#added - 1; i >= Math.max(0, this.#added - this.#length); i--) {
      const entry = this.#entries[i % this.#length];
      if (entry === undefined || entry.at <= from) break;
      found.push(entry);
    }
    return found.reverse();
  }
}
