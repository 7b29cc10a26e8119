import { expect, test } from 'vitest';
import { checkStreamConfig } from '#features/config/model/stream/index.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { deadLetterStream, capturingStreamOf, mayGiveUp } from './dead-letters.ts';

const stream = (name: string, subjects: string[]) => ({ name, subjects }) as unknown as StreamSummary;

test('finds the stream that already captures the advisories', () => {
  expect(capturingStreamOf('ORDERS', [stream('A', ['orders.>'])])).toBeNull();
  expect(capturingStreamOf('ORDERS', [stream('DLQ', ['$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>'])])).toBe('DLQ');
});

test('recognises a consumer that can give up messages by its acks and its max_deliver', () => {
  expect(mayGiveUp({ ack_policy: 'explicit', max_deliver: 5 })).toBe(true);
  expect(mayGiveUp({ ack_policy: 'explicit' })).toBe(false);
  expect(mayGiveUp({ ack_policy: 'none', max_deliver: 5 })).toBe(false);
});

test('suggests a dead letter stream that the rules accept', () => {
  const problems = checkStreamConfig(deadLetterStream('ORDERS', 3), { servers: 3, existing: [] });

  expect(problems.filter((problem) => problem.severity === 'error')).toEqual([]);
});
