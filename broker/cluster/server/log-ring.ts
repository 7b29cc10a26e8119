/** A ring buffer that keeps the newest `capacity` items, and counts the older items that it has dropped. */
export class LogRing<T> {
  readonly #items: T[] = [];
  readonly #capacity: number;
  #first = 0;
  #pushedOut = 0;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  /** How many old items the buffer has dropped. */
  get pushedOut(): number {
    return this.#pushedOut;
  }

  push(item: T): void {
    if (this.#items.length < this.#capacity) {
      this.#items.push(item);
      return;
    }
    this.#items[this.#first] = item;
    this.#first = (this.#first + 1) % this.#capacity;
    this.#pushedOut += 1;
  }

  /** Returns the items, oldest first. `newest` limits the result to that many of the latest items. */
  items(newest = this.#capacity): T[] {
    const ordered = [...this.#items.slice(this.#first), ...this.#items.slice(0, this.#first)];
    return ordered.slice(Math.max(0, ordered.length - newest));
  }
}
