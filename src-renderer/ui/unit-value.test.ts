import { expect, test } from 'vitest';
import { parseBytes } from '#basics/text/bytes.ts';
import { readTyped, readValue, writeValue, type Unit } from './unit-value.ts';

const bytes: Unit[] = [
  { id: 'B', label: 'B', factor: 1 },
  { id: 'MiB', label: 'MiB', factor: 1024 ** 2 },
  { id: 'GiB', label: 'GiB', factor: 1024 ** 3 },
];

test('shows a value in the largest unit that needs no decimals', () => {
  expect(writeValue(20 * 1024 ** 3, -1, bytes)).toEqual({ text: '20', unit: 'GiB' });
  expect(writeValue(1536 * 1024 ** 2, -1, bytes)).toEqual({ text: '1536', unit: 'MiB' });
  expect(writeValue(1000, -1, bytes)).toEqual({ text: '1000', unit: 'B' });
});

test('shows "no limit" as an empty field with the most common unit', () => {
  expect(writeValue(-1, -1, bytes, 'GiB')).toEqual({ text: '', unit: 'GiB' });
  expect(readValue({ text: ' ', unit: 'GiB' }, -1, bytes)).toBe(-1);
});

test('reads back every value that it writes', () => {
  for (const value of [0, 1, 999, 1024 ** 3, 7 * 1024 ** 2, 123_456_789])
    expect(readValue(writeValue(value, -1, bytes), -1, bytes)).toBe(value);
});

test('reads numbers with commas and decimals, and rejects words', () => {
  expect(readValue({ text: '1,000', unit: 'B' }, -1, bytes)).toBe(1000);
  expect(readValue({ text: '1.5', unit: 'GiB' }, -1, bytes)).toBe(1.5 * 1024 ** 3);
  expect(readValue({ text: '1,5', unit: 'GiB' }, -1, bytes)).toBe(1.5 * 1024 ** 3);
  expect(readValue({ text: '2.', unit: 'B' }, -1, bytes)).toBe(2);
  expect(readValue({ text: 'much', unit: 'B' }, -1, bytes)).toBeNull();
  expect(readValue({ text: '1e9', unit: 'B' }, -1, bytes)).toBeNull();
});

test('reads a number with its own unit, and rejects an ambiguous unit', () => {
  expect(readTyped({ text: '1,5 GB', unit: 'GiB' }, -1, bytes, parseBytes)).toEqual({ read: 1.5e9, problem: null });
  expect(readTyped({ text: '10G', unit: 'GiB' }, -1, bytes, parseBytes).problem).toContain('Write 10 GiB');
});
