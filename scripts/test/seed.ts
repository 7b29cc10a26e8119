import * as fc from 'fast-check';

/*
 * The seed of the property tests. It is fixed, so that each run is the same. `JETLAB_TEST_SEED=random` searches for new
 * cases; add what it finds as a test.
 */

const FIXED = 20_261_121;
const wanted = process.env['JETLAB_TEST_SEED'] ?? String(FIXED);

if (wanted !== 'random') {
  const seed = Number(wanted);
  if (!Number.isSafeInteger(seed))
    throw new Error(`JETLAB_TEST_SEED must be a whole number or "random", not "${wanted}"`);
  fc.configureGlobal({ seed });
}
