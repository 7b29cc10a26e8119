import { expect, test } from 'vitest';
import { parseAsset } from './parse-asset.ts';

test.each([
  ['n2', { kind: 'node', node: 'n2' }],
  ['n1:12', { kind: 'connection', node: 'n1', cid: 12 }],
  ['n10:12', { kind: 'connection', node: 'n10', cid: 12 }],
  ['ORDERS', { kind: 'stream', stream: 'ORDERS' }],
  ['n10', { kind: 'stream', stream: 'n10' }],
  ['ORDERS/billing', { kind: 'consumer', stream: 'ORDERS', consumer: 'billing' }],
  ['kv/settings', { kind: 'stream', stream: 'KV_settings' }],
  ['object/files', { kind: 'stream', stream: 'OBJ_files' }],
])('%s', (what, thing) => {
  expect(parseAsset(what)).toEqual(thing);
});
