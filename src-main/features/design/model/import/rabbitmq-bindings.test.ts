import { expect, test } from 'vitest';
import { gapsOf } from './testing/read-import.ts';

test.each(['', 'a.b'])('an unknown type of exchange is named with the key %j', (routing_key) => {
  const bindings = [{ source: 'ex', destination: 'q', destination_type: 'queue', routing_key }];

  expect(gapsOf(JSON.stringify({ exchanges: [{ name: 'ex', type: 'x-random' }], queues: [], bindings }))).toContain(
    'x-random',
  );
});
