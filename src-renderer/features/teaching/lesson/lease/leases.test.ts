import { expect, test } from 'vitest';
import { axisOf, leasesOf } from './leases.ts';

const by = (program: string, ...seconds: number[]) => seconds.map((second) => ({ program, at: second * 1_000 }));
const LEASES = leasesOf([...by('a', 10, 11, 12), ...by('b', 18, 19, 23, 27)], 5_000);

test('a lease lasts from the first write until the last renewal has expired', () => {
  expect(LEASES).toEqual([
    { holder: 'a', from: 10_000, renewedAt: 12_000, to: 17_000 },
    { holder: 'b', from: 18_000, renewedAt: 27_000, to: 32_000 },
  ]);
});

test('a holder that comes back after its lease has a new one', () => {
  expect(leasesOf(by('a', 1, 7), 5_000).map(({ from, to }) => [from, to])).toEqual([
    [1_000, 6_000],
    [7_000, 12_000],
  ]);
});

test('the axis keeps the last renewal and the late write in view, however long the learner looks', () => {
  expect(axisOf(LEASES, by('a', 11, 28), 600_000)).toEqual({ from: 8_000, to: 34_000 });
  expect(axisOf(LEASES, by('a', 11), 600_000)).toEqual({ from: 8_000, to: 600_000 });
});
