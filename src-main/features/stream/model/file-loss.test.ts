import { expect, test } from 'vitest';
import { describeFileLoss } from './file-loss.ts';
import type { StreamSummary } from './stream.ts';

const streams = [
  { name: 'LOG', storage: 'file', num_replicas: 1, messages: 2 },
  { name: 'ORDERS', storage: 'file', num_replicas: 3, messages: 2 },
] as StreamSummary[];

test('a wipe names the streams on disk that have one replica, and a kill does not', () => {
  expect(describeFileLoss('kind: storage.wipe', streams, [])).toMatch(/replica of LOG \(2 messages\)\.$/);
  expect(describeFileLoss('kind: node.kill', streams, [])).toBeNull();
});
