import { afterEach, expect, test, vi } from 'vitest';
import { inRotation } from './in-rotation.ts';

afterEach(() => void vi.unstubAllEnvs());

test('consecutive rounds run every case once, and a run outside CI runs all', () => {
  const casesOf = (round: string | undefined) => {
    vi.stubEnv('JETLAB_TEST_ROUND', round);
    return inRotation(['a', 'b', 'c', 'd', 'e'], 2).join('');
  };

  expect(['7', '8', '9', undefined].map(casesOf)).toEqual(['cd', 'e', 'ab', 'abcde']);
});
