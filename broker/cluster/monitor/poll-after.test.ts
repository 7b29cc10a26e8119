import { expect, test } from 'vitest';
import { pollAfterMs } from './poll-after.ts';

test('polls once a second if answers are quick to read', () => {
  expect(pollAfterMs(3)).toBe(1_000);
});

test('polls less often if answers take long to read, but at least every 10 s', () => {
  expect(pollAfterMs(36)).toBe(2_400);
  expect(pollAfterMs(4_000)).toBe(10_000);
});
