import { setTimeout as delay } from 'node:timers/promises';

/**
 * How long and how often to poll. The first attempt is always made, and the last one can come just after the timeout.
 */
export interface Polling {
  timeoutMs: number;
  everyMs: number;
  /** Aborting ends the wait in the same way as the timeout. */
  signal?: AbortSignal;
}

/**
 * Reads until the value satisfies `isDone` or the time is over, and returns the last value. Errors of `read` pass
 * through.
 */
export async function pollUntil<T>(
  read: () => T | Promise<T>,
  isDone: (value: T) => boolean,
  { timeoutMs, everyMs, signal }: Polling,
): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const value = await read();
    if (isDone(value) || signal?.aborted || performance.now() >= deadline) return value;
    await delay(everyMs, undefined, { signal }).catch(() => undefined);
  }
}

/** Returns whether the condition became true in time. */
export function waitUntil(condition: () => boolean | Promise<boolean>, polling: Polling): Promise<boolean> {
  return pollUntil(condition, (isTrue) => isTrue, polling);
}

/**
 * Runs `work`, and retries it while it fails with a transient error. Any other error is thrown at once. When the time
 * is over, the last transient error is thrown.
 */
export async function retry<T>(
  work: () => Promise<T>,
  isTransient: (error: unknown) => boolean,
  polling: Polling,
): Promise<T> {
  const attempt = async (): Promise<{ value: T } | { error: unknown }> => {
    try {
      return { value: await work() };
    } catch (error) {
      return { error };
    }
  };
  const last = await pollUntil(attempt, (result) => 'value' in result || !isTransient(result.error), polling);
  if ('error' in last) throw last.error;
  return last.value;
}
