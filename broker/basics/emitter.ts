/** A minimal event emitter for one event. `Args` are the arguments that its listeners get. */
export class Emitter<Args extends unknown[] = []> {
  readonly #listeners = new Set<(...args: Args) => void>();

  /** @returns a function that removes the listener */
  on(listener: (...args: Args) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /**
   * Calls the listeners in the order in which they were added. A listener that is added or removed while `emit` runs is
   * skipped.
   */
  emit(...args: Args): void {
    for (const listener of Array.from(this.#listeners)) if (this.#listeners.has(listener)) listener(...args);
  }

  /** Removes all listeners. */
  clear(): void {
    this.#listeners.clear();
  }
}
