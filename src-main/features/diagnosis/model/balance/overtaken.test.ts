import { expect, test } from 'vitest';
import { ago, at, figures, NOW } from '../consumer/testing/sample-case.ts';
import { describeOvertaking } from './overtaken.ts';
import type { StreamFlow } from './stream-balance.ts';

const stateFrom = (first_seq: number) => ({
  first_seq,
  last_seq: first_seq + 199,
  messages: 200,
  first_ts: ago(20),
  last_ts: ago(0),
});
const flow = {
  config: { name: 'S', max_age: 20e9 },
  created: 0,
  first: stateFrom(100),
  second: stateFrom(120),
  apartMs: 2_000,
} as StreamFlow;

test.each([
  [110, 19, 'S is removing messages that c has not reached.'],
  [120, 19, 'S is removing its oldest messages, and c is barely ahead of that.'],
  [220, 10, null],
  [110, 1, null],
])('at sequence %i, with a next message of %i s', (position, seconds, sentence) => {
  const first = { ...figures, num_pending: 50 };
  const second = { ...first, delivered: at(12, position) };

  expect(describeOvertaking('c', { first, second, nextAt: NOW - seconds * 1_000 }, flow, NOW)).toBe(sentence);
});
