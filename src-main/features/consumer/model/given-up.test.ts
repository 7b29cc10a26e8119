import { expect, test } from 'vitest';
import { givenUp } from './given-up.ts';

test('an ack floor that stays behind, as after a restore, leaves the number unknown', () => {
  const figures = { num_ack_pending: 0, num_redelivered: 0, delivered: { consumer_seq: 6 } };

  expect(givenUp({ max_deliver: 2 }, { ...figures, ack_floor: { consumer_seq: 2 } }).most).toBeNull();
  expect(givenUp({ max_deliver: 2 }, { ...figures, ack_floor: { consumer_seq: 6 } }).most).toBe(0);
});
