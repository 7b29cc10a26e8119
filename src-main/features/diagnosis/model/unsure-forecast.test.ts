import { expect, test } from 'vitest';
import { at, diagnoseSample, replica } from './consumer/testing/sample-case.ts';

const unread = { delivered: at(0, 0), ack_floor: at(0, 0), num_pending: 10 };
const followers = (isDown: boolean) => ['n2', 'n3'].map((node) => ({ ...replica, node, isDown }));

test.each([unread, {}])('a consumer whose leader answers without a quorum is promised nothing: %#', (counters) => {
  expect(diagnoseSample(counters, { replicas: followers(false) }).next?.gets).not.toBe('unknown');
  expect(diagnoseSample(counters, { replicas: followers(true) }).next?.gets).toBe('unknown');
});
