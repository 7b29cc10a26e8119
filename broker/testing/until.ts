import { setTimeout as delay } from 'node:timers/promises';

/**
 * The default timeout: longer than several elections on a very busy machine. A test passes a shorter timeout only if
 * the duration is what it tests.
 */
const TIMEOUT_MS = 90_000;

/**
 * Polls until `poll` returns something other than `null`, `undefined` or `false`, and returns that value. Rejects after
 * `withinMs`. The error names the `condition` and shows the result of `lastSeen`, or else the last result or error of
 * `poll`.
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
