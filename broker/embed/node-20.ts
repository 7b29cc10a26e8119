/**
 * Replacements for functions that Node 20 lacks. The build rewrites each use of `Promise.withResolvers`, `Map.groupBy`
 * and `AsyncDisposableStack` to use this file, so no global has to be patched.
 */
export function withResolvers<T>(): PromiseWithResolvers<T> {
  let resolve!: PromiseWithResolvers<T>['resolve'];
  let reject!: PromiseWithResolvers<T>['reject'];
  const promise = new Promise<T>((...both) => ([resolve, reject] = both));
  return { promise, resolve, reject };
}

export function groupBy<K, T>(items: Iterable<T>, keyOf: (item: T, index: number) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>();
  let index = 0;
  for (const item of items) {
    const key = keyOf(item, index++);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** A replacement for `AsyncDisposableStack`, which Node 22 lacks too. It has only the methods that Jetlab calls. */
export class Ends implements AsyncDisposable {
  readonly #ends: (() => unknown)[] = [];

  use<T extends AsyncDisposable | Disposable | null | undefined>(value: T): T {
    const held: Partial<AsyncDisposable & Disposable> = value ?? {};
    this.defer(() => (held[Symbol.asyncDispose] ?? held[Symbol.dispose])?.call(held));
    return value;
  }

  adopt<T>(value: T, end: (value: T) => unknown): T {
    this.defer(() => end(value));
    return value;
  }

  defer(end: () => unknown): void {
    this.#ends.push(end);
  }

  /** Disposes all resources, the newest first, even if one of them fails. Throws the first failure. */
  async disposeAsync(): Promise<void> {
    const failures: unknown[] = [];
    for (const end of this.#ends.splice(0).toReversed()) {
      try {
        await end();
      } catch (error) {
        failures.push(error);
      }
    }
    if (failures.length > 0) throw failures[0];
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.disposeAsync();
  }
}
