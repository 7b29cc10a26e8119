import { expect, test } from 'vitest';
import { pollUntil, retry, waitUntil } from './index.ts';

const LONG = { timeoutMs: 600_000, everyMs: 1 };
const OVER = { timeoutMs: 0, everyMs: 1 };

test('returns the first value that is done', async () => {
  let reads = 0;

  const value = await pollUntil(
    () => (reads += 1),
    (count) => count === 3,
    LONG,
  );

  expect(value).toBe(3);
});

test('checks once, also when the time is over', async () => {
  expect(await waitUntil(() => true, OVER)).toBe(true);
  expect(await waitUntil(() => false, OVER)).toBe(false);
});

test('a signal ends the pause between two attempts', async () => {
  const stop = new AbortController();
  const waiting = waitUntil(() => false, { ...LONG, everyMs: LONG.timeoutMs, signal: stop.signal });

  setImmediate(() => stop.abort());

  expect(await waiting).toBe(false);
});

test('retries only transient errors, and only in time', async () => {
  const failing =
    (...messages: string[]) =>
    async () => {
      const message = messages.shift();
      if (message !== undefined) throw new Error(message);
      return 'done';
    };
  const isBusy = (error: unknown): boolean => String(error).includes('busy');

  expect(await retry(failing('busy', 'busy'), isBusy, LONG)).toBe('done');
  await expect(retry(failing('busy', 'refused'), isBusy, LONG)).rejects.toThrow('refused');
  await expect(retry(failing('busy'), isBusy, OVER)).rejects.toThrow('busy');
});
