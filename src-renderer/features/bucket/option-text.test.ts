import { expect, test } from 'vitest';
import type { FieldUnit } from '#basics/nats/config-field.ts';
import { readOption, writeOption } from './option-text.ts';

test.each<[FieldUnit, unknown, unknown]>([
  ['text', ' of the fleet ', ''],
  ['count', 10, 1],
  ['nanos', 3_600e9 + 1, 0],
  ['nanos', 0, 0],
  ['bytes', 1_000_000_001, -1],
  ['bytes', -1, -1],
  ['metadata', { team: 'blue', note: 'a=b' }, {}],
])('reads the %s %j as it wrote it', (unit, value, none) => {
  expect(readOption(unit, writeOption(unit, value), none)).toEqual(value);
});

test.each<[FieldUnit, string, RegExp]>([
  ['count', '1.5', /not a whole number/],
  ['nanos', 'soon', /not a duration/],
  ['bytes', '1 lot', /not a size/],
  ['metadata', 'team', /Line 1/],
])('says why it cannot read the %s "%s"', (unit, text, reason) => {
  expect(() => readOption(unit, text, null)).toThrow(reason);
});
