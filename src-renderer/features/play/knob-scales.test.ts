import { expect, test } from 'vitest';
import { failShareScale, instancesScale, rateScale, workTimeScale } from './knob-scales.ts';

test('reads a typed value with or without its unit, and refuses what the host would refuse', () => {
  expect(['3', '0', '17', '2.5', ''].map(instancesScale.parse)).toEqual([3, null, null, null, null]);
  expect(['2', '.5x', '10 × plan', '1001', '50 %'].map(rateScale.parse)).toEqual([2, 0.5, 10, null, null]);
  expect(['20', '20ms', '1.5 s', '61 s', '-1'].map(workTimeScale.parse)).toEqual([20, 20, 1_500, null, null]);
  expect(['5', '100 %', '101'].map(failShareScale.parse)).toEqual([0.05, 1, null]);
});

test('reads the text of every position back to its value', () => {
  for (const scale of [instancesScale, rateScale, workTimeScale, failShareScale]) {
    for (let share = 0; share <= 1; share += 0.05) {
      const value = scale.fromShare(share);
      expect(scale.parse(scale.format(value))).toBe(value);
      expect(scale.fromShare(scale.toShare(value))).toBe(value);
    }
  }
});

test('steps from a typed value to the next stop, and stays at the ends', () => {
  expect([workTimeScale.step(30, 1), workTimeScale.step(30, -1), workTimeScale.step(20, -1)]).toEqual([50, 20, 10]);
  expect([rateScale.step(0, -1), rateScale.step(500, 1), rateScale.step(500, -1)]).toEqual([0, 500, 100]);
});
