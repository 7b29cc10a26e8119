import { expect, test } from 'vitest';
import { KeyStore } from './key-store.ts';

test('keys that ended without a marker are no longer shown as live', () => {
  const store = new KeyStore({ bucket: 'fleet', pattern: '>' });
  const rows = { keys: ['a.old', 'a.new'], revisions: [3, 7], times: [0, 0], sizes: [1, 1], operations: 'pp' };
  store.take({ items: [{ kind: 'rows', live: false, listed: 2, changes: 0, pending: 0, ...rows }], dropped: 0 }, true);

  store.take({ items: [{ kind: 'ended', before: 5 }], dropped: 0 }, false);

  expect(store.flat('').map((id) => store.table.keyOf(id as number))).toEqual(['a.new']);
  expect(store.table.stateOf(store.table.idOf('a.old'))).toBe('gone');
});
