import fc from 'fast-check';

/** By default, a generated test tries one case in this many. */
const ONE_IN = 10;

/** Returns how many cases a generated test tries: `full` with `JETLAB_TEST_CASES=full`, and otherwise a tenth of it. */
export function caseCount(full: number): number {
  const wanted = process.env['JETLAB_TEST_CASES'];
  if (wanted && wanted !== 'full') throw new Error(`JETLAB_TEST_CASES must be "full" or unset, not "${wanted}"`);
  return wanted ? full : Math.ceil(full / ONE_IN);
}

/**
 * Picks `caseCount` cases of a generated list, by the seed of the property tests. The pick is random because such a
 * list repeats its kinds of cases, so every tenth one could always be of the same kind.
 */
export function pickCases<T>(all: readonly T[]): T[] {
  const count = caseCount(all.length);
  return fc
    .sample(fc.subarray([...all], { minLength: count, maxLength: count }), { numRuns: 1, unbiased: true })
    .flat();
}
