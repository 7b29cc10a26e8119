import { expect, test } from 'vitest';
import { describeCrashLosses } from './crash-losses.ts';

const START = { persistence: 'persistent', before: [], replicas: [], hasAllNodes: true, startedAt: 100 } as const;

test('a stream that a client has created since the start has lost nothing', () => {
  expect(describeCrashLosses({ ...START, replicas: [{ label: 'A', messages: 0, createdAt: 101 }] })).toBeNull();
});

test('a stream that a client has written to since the start is named, but not as empty', () => {
  const replicas = [0, 1].map((messages) => ({ label: 'A', messages, createdAt: 1 }));

  expect(describeCrashLosses({ ...START, replicas })).toMatch(/that\. With only the messages stored since .*: A\.$/);
});

test('a stream is not called gone while a node does not answer', () => {
  expect(describeCrashLosses({ ...START, before: ['A'], hasAllNodes: false })).toContain('nodes that answer: A.');
});
