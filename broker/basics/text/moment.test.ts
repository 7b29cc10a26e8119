import { expect, test } from 'vitest';
import { parseTime } from './moment.ts';

const NOW = new Date(2026, 10, 21, 14, 32, 12, 500).getTime();
const at = (...parts: [number, number, number, number?, number?, number?, number?]) => new Date(...parts).getTime();

test.each<[string, number | null]>([
  ['14:30', at(2026, 10, 21, 14, 30)],
  ['14:32:12.25', at(2026, 10, 21, 14, 32, 12, 250)],
  ['14:33', at(2026, 10, 20, 14, 33)],
  ['2026-11-20', at(2026, 10, 20)],
  ['2026-11-20 08:05', at(2026, 10, 20, 8, 5)],
  ['2026-11-20T08:05:00Z', Date.UTC(2026, 10, 20, 8, 5)],
  ['5 m ago', NOW - 300_000],
  ['-90s', NOW - 90_000],
  ['2h', NOW - 7_200_000],
  ['1795271532', 1_795_271_532_000],
  ['1795271532883', 1_795_271_532_883],
  ['1795271532883712345', 1_795_271_532_883],
  ['17952715328', null],
  ['25:00', null],
  ['2026-02-31', null],
  ['2026-13-01', null],
  ['soon', null],
  ['', null],
])('reads the time "%s"', (text, wanted) => {
  expect(parseTime(text, NOW)).toBe(wanted);
});
