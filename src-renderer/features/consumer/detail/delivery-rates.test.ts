import { expect, test } from 'vitest';
import { ratesOf, withSample } from './delivery-rates.ts';

const look = (at: number, consumerSeq: number, streamSeq: number, floor = streamSeq, naks: number | null = null) => ({
  at,
  consumerSeq,
  streamSeq,
  floor,
  naks,
});

test('counts deliveries without new messages as redeliveries', () => {
  expect(ratesOf([look(0, 100, 100, 50), look(10_000, 160, 110, 70)])).toEqual({
    seconds: 10,
    deliveredPerSecond: 6,
    ackedPerSecond: 2,
    redeliveredPerMinute: 300,
    causes: null,
  });
});

test('computes no rates from a single sample', () => {
  expect(ratesOf([look(0, 1, 1)])).toBeNull();
});

test('starts again after a consumer reset, and keeps the samples of one minute', () => {
  expect(withSample([look(0, 100, 100)], look(1_000, 100, 5))).toHaveLength(1);
  expect(withSample([look(0, 1, 1), look(50_000, 2, 2)], look(70_000, 3, 3)).map((item) => item.at)).toEqual([
    50_000, 70_000,
  ]);
});

test('counts redeliveries without a nak as expired ack waits', () => {
  const { causes } = ratesOf([look(0, 100, 100, 50, 7), look(30_000, 160, 110, 70, 17)]) ?? {};

  expect(causes).toEqual({ nakedPerMinute: 20, ackWaitPerMinute: 80 });
});

test('never shows a negative rate if a nak is still waiting for its delay', () => {
  expect(ratesOf([look(0, 1, 1, 0, 0), look(60_000, 2, 2, 0, 5)])?.causes).toEqual({
    nakedPerMinute: 5,
    ackWaitPerMinute: 0,
  });
});

test('starts again when the count of naks restarts or ends', () => {
  expect(withSample([look(0, 1, 1, 1, 9)], look(1_000, 1, 1, 1, 2))).toHaveLength(1);
  expect(withSample([look(0, 1, 1, 1, 9)], look(1_000, 1, 1, 1, null))).toHaveLength(1);
  expect(withSample([look(0, 1, 1, 1, 9)], look(1_000, 1, 1, 1, 9))).toHaveLength(2);
});
