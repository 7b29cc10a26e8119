import { afterAll, beforeAll } from 'vitest';

/**
 * Returns a fixture that all tests of a file or `describe` block share. It is created before the first test, and
 * disposed of after the last one. Access the returned object only inside tests and hooks.
 */
export function forAllTests<T extends object>(make: () => T | Promise<T>): T {
  let made: (T & Partial<AsyncDisposable>) | undefined;
  beforeAll(async () => {
    made = await make();
  });
  afterAll(() => made?.[Symbol.asyncDispose]?.());
  return new Proxy({} as T, {
    get(_, name) {
      if (made === undefined) throw new Error(`${String(name)} is read before the first test`);
      const value: unknown = Reflect.get(made, name);
      return typeof value === 'function' ? value.bind(made) : value;
    },
    set: (_, name, value) => made !== undefined && Reflect.set(made, name, value),
  });
}
