import { expect, test } from 'vitest';
import { keepOfTopic } from './topic-keep.ts';

test('a compacted topic that also deletes is not kept forever', () => {
  expect(keepOfTopic({ 'cleanup.policy': 'compact,delete' })).toMatchObject({
    why: [{ code: 'topic-setting', about: { setting: 'cleanup.policy' } }, { code: 'broker-retention' }],
  });
  expect(keepOfTopic({ 'cleanup.policy': 'compact,delete' }).facts).toEqual({});
});
