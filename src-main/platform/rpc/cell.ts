import type { Urgency, ValueSource } from './serve.ts';

export type { Urgency } from './serve.ts';

/**
 * Holds a value and notifies its subscribers of changes. Services use it to publish a topic, a value that windows can
 * watch.
 */
export class Cell<T> implements ValueSource<T> {
  readonly #measureEveryMs: number;
  readonly #onWatched: ((isWatched: boolean) => void) | undefined;
  readonly #listeners = new Set<(value: T) => void>();
  readonly #taps = new Set<(value: T, urgency: Urgency) => void>();
  #value: T;
  #timer: NodeJS.Timeout | null = null;

  /** @param options.onWatched called when the first watcher subscribes and when the last one has unsubscribed */
  constructor(initial: T, options: { measureEveryMs?: number; onWatched?: (isWatched: boolean) => void } = {}) {
    this.#value = initial;
    this.#measureEveryMs = options.measureEveryMs ?? 250;
    this.#onWatched = options.onWatched;
  }

  get value(): T {
    return this.#value;
  }

  get isWatched(): boolean {
    return this.#listeners.size > 0;
  }

  /** Whether anything listens to the value: a subscriber, or an internal listener added with `tap`. */
  get isHeard(): boolean {
    return this.isWatched || this.#taps.size > 0;
  }

  set(value: T, urgency: Urgency = 'now'): void {
    this.#value = value;
    for (const tap of this.#taps) tap(value, urgency);
    if (!this.isWatched) return;
    if (urgency === 'now') this.#deliver();
    // Fire at the next multiple of the interval. All cells then deliver their measurements at the same moments, and a
    // window redraws once for all of them.
    else
      this.#timer ??= setTimeout(
        () => this.#deliver(),
        this.#measureEveryMs - (performance.now() % this.#measureEveryMs),
      );
  }

  subscribe(deliver: (value: T) => void): () => void {
    const listener = (value: T): void => deliver(value);
    this.#listeners.add(listener);
    if (this.#listeners.size === 1) this.#onWatched?.(true);
    listener(this.#value);
    return () => {
      if (!this.#listeners.delete(listener) || this.isWatched) return;
      this.#clearTimer();
      this.#onWatched?.(false);
    };
  }

  tap(onValue: (value: T, urgency: Urgency) => void): () => void {
    const own = (value: T, urgency: Urgency): void => onValue(value, urgency);
    this.#taps.add(own);
    own(this.#value, 'now');
    return () => void this.#taps.delete(own);
  }

  #deliver(): void {
    this.#clearTimer();
    for (const listener of Array.from(this.#listeners)) listener(this.#value);
  }

  #clearTimer(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }
}
