import { expect, test } from 'vitest';
import { waitOf } from './delivery.ts';

const config = {
  ackPolicy: 'explicit',
  ackWaitMs: 30_000,
  backoffMs: [] as number[],
  maxDeliver: -1,
  maxAckPending: 1_000,
  deliverSubject: null,
  deliverGroup: null,
  priorityGroups: [],
};

test('the ack wait follows the backoff, and its last step applies to all later attempts', () => {
  const backed = { ...config, backoffMs: [1_000, 5_000] };

  expect([1, 2, 3, 9].map((attempt) => waitOf(backed, attempt))).toEqual([1_000, 5_000, 5_000, 5_000]);
  expect(waitOf(config, 3)).toBe(30_000);
  expect(waitOf({ ...config, ackPolicy: 'none' }, 1)).toBeNull();
});
