import type { Host } from '#features/contracts.ts';

interface AnyHost {
  call(name: string, input: unknown): Promise<unknown>;
  watch(name: string, params: null, onValue: (value: unknown) => void): () => void;
}

/**
 * Calls a command of another feature by name. `Answer` declares the part of the result that the caller needs, and is
 * not checked. Rejects if that feature is missing.
 */
export async function callOther<Answer>(host: Host, name: string, input: unknown): Promise<Answer> {
  return (await (host as AnyHost).call(name, input)) as Answer;
}

/** Waits for the first value of another feature's topic that satisfies `fits`, and returns it. */
export function valueOfOther<Value>(host: Host, name: string, fits: (value: Value) => boolean): Promise<Value> {
  return new Promise((resolve) => {
    const stop = (host as AnyHost).watch(name, null, (value) => {
      if (!fits(value as Value)) return;
      resolve(value as Value);
      queueMicrotask(() => stop());
    });
  });
}
