import { expect, test } from 'vitest';
import { ttlHeader, ttlText } from './ttl.ts';

test.each([
  ['30', '30'],
  ['1h30m', '1h30m'],
  ['never', 'never'],
  ['90 days', '7776000000ms'],
  ['1,5 h', '5400000ms'],
  ['soon', 'soon'],
])('the TTL %j is sent as %j', (typed, sent) => expect(ttlHeader(typed)).toBe(sent));

test.each([
  ['3600', '1h'],
  ['1h0m0s', '1h'],
  ['7776000000ms', '90d'],
  ['never', ''],
  [null, ''],
])('the stored TTL %j is shown as %j', (stored, shown) => expect(ttlText(stored)).toBe(shown));
