import { expect, test } from 'vitest';
import { gapsOf } from '../../testing/read-import.ts';

test.each(['', 'a.b'])('an unknown type of exchange is named with the key %j', (routing_key) => {
  const bindings = [{ source: 'ex', destination: 'q', destination_type: 'queue', routing_key }];

  expect(gapsOf(JSON.stringify({ exchanges: [{ name: 'ex', type: 'x-random' }], queues: [], bindings }))).toContain(
    'x-random',
  );
});

test.each(['topic', 'direct'])('# gets all keys only in a topic exchange: %s', (type) => {
  const bindings = ['a.b', '#'].map((routing_key) => ({ source: 'ex', destination: 'q', routing_key }));
  const gaps = gapsOf(JSON.stringify({ exchanges: [{ name: 'ex', type }], queues: [], bindings }));

  expect(gaps.includes('gets all keys')).toBe(type === 'topic');
});
