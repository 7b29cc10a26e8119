import { setTimeout as delay } from 'node:timers/promises';

/**
 * The default timeout: longer than several elections on a very busy machine. A test passes a shorter timeout only if
 * the duration is what it tests.
 */
const TIMEOUT_MS = 90_000;

/**
 * Polls until the callback returns something other than `null`, `undefined` or `false`, and returns that. Rejects after
 * `withinMs` with the name of the condition and the last result: from `lastSeen`, or the last return value or error of
 * the callback.
 */
export async function until<T>(
  condition: string,
  poll: () => T | Promise<T>,
  options: { withinMs?: number; everyMs?: number; lastSeen?: () => unknown } = {},
): Promise<NonNullable<Exclude<T, false>>> {
  const withinMs = options.withinMs ?? TIMEOUT_MS;
  const deadline = performance.now() + withinMs;
  let seen: unknown;
  while (performance.now() < deadline) {
    try {
      const value = await poll();
      if (value !== null && value !== undefined && value !== false) return value as NonNullable<Exclude<T, false>>;
      seen = value;
    } catch (error) {
      seen = error;
    }
    await delay(options.everyMs ?? 20);
  }
  const last = options.lastSeen ? options.lastSeen() : seen;
  const failure = seen instanceof Error ? { cause: seen } : {};
  throw new Error(`${condition}: not within ${withinMs} ms. Last seen: ${words(last)}`, failure);
}

function words(value: unknown): string {
  if (value instanceof Error) return value.message;
  return typeof value === 'string' ? value : JSON.stringify(value);
}
