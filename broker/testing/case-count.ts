import { hash } from 'node:crypto';
import * as fc from 'fast-check';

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
  const { seed = Math.random() } = fc.readConfigureGlobal();
  const ranks = all.map((_, at) => hash('sha1', `${seed} ${at}`));
  const picked = new Set(ranks.toSorted().slice(0, caseCount(all.length)));
  return all.filter((_, at) => picked.has(ranks[at] ?? ''));
}
