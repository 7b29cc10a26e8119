import { afterEach, expect, test, vi } from 'vitest';
import { caseCount, pickCases } from './case-count.ts';

const CASES = Array.from({ length: 50 }, (_, at) => [at]);

afterEach(() => void vi.unstubAllEnvs());

test('a generated test tries a tenth of its cases, and at least one', () => {
  vi.stubEnv('JETLAB_TEST_CASES', undefined);

  expect([caseCount(3_000), caseCount(4)]).toEqual([300, 1]);
  expect(new Set(pickCases(CASES)).size).toBe(5);
});

test('JETLAB_TEST_CASES=full tries all cases', () => {
  vi.stubEnv('JETLAB_TEST_CASES', 'full');

  expect(caseCount(3_000)).toBe(3_000);
  expect(pickCases(CASES)).toEqual(CASES);
});

test('another value is refused', () => {
  vi.stubEnv('JETLAB_TEST_CASES', 'all');

  expect(() => caseCount(1)).toThrow('must be "full" or unset');
});
