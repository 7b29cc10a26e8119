import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Pacer, sliceOf, windowOf } from './pacing.ts';

test.each([
  { rate: 1, ms: 10_000, expected: 11 },
  { rate: 3, ms: 10_000, expected: 31 },
  { rate: 1_000, ms: 2_000, expected: 2_001 },
  { rate: 50_000, ms: 1_000, expected: 50_001 },
])('at $rate/s, sends $expected messages within $ms ms', ({ rate, ms, expected }) => {
  const pacer = new Pacer(rate, 0);
  let sent = pacer.take(0, Infinity);

  for (let now = 2; now <= ms; now += 2) sent += pacer.take(now, Infinity);

  expect(sent).toBe(expected);
});

test('keeps the rate with time slices of any length', async () => {
  const slices = fc.array(fc.double({ min: 0.01, max: 200, noNaN: true }), { minLength: 1, maxLength: 400 });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 50_000 }), slices, (rate, lengths) => {
      const pacer = new Pacer(rate, 0);
      let now = 0;
      let sent = pacer.take(0, Infinity);

      for (const length of lengths) {
        now += length;
        sent += pacer.take(now, Infinity);
      }

      expect(Math.abs(sent - (1 + (rate * now) / 1_000))).toBeLessThanOrEqual(1.01);
      expect(sent).toBeLessThanOrEqual(2 + (rate * now) / 1_000);
    }),
  );
});

test('after a stall, catches up on only 250 ms of messages', () => {
  const pacer = new Pacer(1_000, 0);
  pacer.take(0, Infinity);

  expect(pacer.take(5_000, Infinity)).toBe(251);
  expect(pacer.take(5_001, Infinity)).toBe(1);
});

test('sends the due messages later if the window is full', () => {
  const pacer = new Pacer(1_000, 0);
  pacer.take(0, Infinity);

  expect(pacer.take(100, 0)).toBe(0);
  expect(pacer.take(100, 40)).toBe(40);
  expect(pacer.take(100, Infinity)).toBe(60);
});

test('after a pause, sends one message and does not catch up', () => {
  const pacer = new Pacer(1_000, 0);
  pacer.take(0, Infinity);

  pacer.restart(60_000);

  expect(pacer.take(60_000, Infinity)).toBe(1);
});

test.each([
  { rate: 1, size: 100, window: 2 },
  { rate: 100, size: 100, window: 200 },
  { rate: 50_000, size: 100, window: 1_000 },
  { rate: 50_000, size: 1_000_000, window: 32 },
  { rate: 100, size: 0, window: 200 },
])('at $rate/s with $size B, allows $window unanswered messages', ({ rate, size, window }) => {
  expect(windowOf({ rate, size })).toBe(window);
});

test.each([
  [1, 10],
  [250, 4],
  [50_000, 2],
])('at %i/s, checks for due messages every %i ms', (rate, slice) => {
  expect(sliceOf(rate)).toBe(slice);
});
