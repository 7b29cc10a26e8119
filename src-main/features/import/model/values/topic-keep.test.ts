import { expect, test } from 'vitest';
import { keepOfTopic } from './topic-keep.ts';

test('a compacted topic that also deletes is not kept forever', () => {
  expect(keepOfTopic({ 'cleanup.policy': 'compact,delete' })).toEqual({
    facts: {},
    why: expect.stringContaining('Left out: cleanup.policy'),
  });
});
