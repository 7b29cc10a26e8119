import { expect, test } from 'vitest';
import { FeedPace } from './feed-pace.ts';

/**
 * Feeds a worker for a minute, and returns when each message was sent.
 *
 * @param ackTimesOf maps the send times so far to the times at which the acks are observed
 */
function feed(ackTimesOf: (sent: readonly number[]) => number[]): number[] {
  const pace = new FeedPace(0);
  const sent: number[] = [];
  for (let now = 0; now < 60_000; now += 100) {
    pace.observe(ackTimesOf(sent).filter((at) => at <= now).length, now);
    if (pace.take(now)) sent.push(now);
  }
  return sent;
}

test('a worker that batches keeps getting whole batches, also if their acks are seen late and one by one', () => {
  const sent = feed((times) => times.map((_, i) => (times[i - (i % 3) + 2] ?? Infinity) + 1_200 + 200 * (i % 3)));

  expect(sent.length).toBeGreaterThan(60);
});

test('a slow worker gets one message at a time', () => {
  const sent = feed((times) => times.map((at) => at + 3_000));

  expect(sent).toEqual(Array.from({ length: 20 }, (_, i) => 3_000 * i));
});
