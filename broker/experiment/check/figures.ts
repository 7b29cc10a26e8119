import { ACKED, INDETERMINATE, REFUSED } from '../history/outcome.ts';
import type { InvariantResult, VerdictFigures } from '../model/experiment-verdict.ts';
import type { Evidence } from './evidence.ts';

/**
 * Computes the figures that a verdict reports, such as the number of lost messages. Some are copied from the counts in
 * `results`.
 */
export function figuresOf(evidence: Evidence, results: readonly InvariantResult[]): VerdictFigures {
  const { operations } = evidence.history;
  const { served } = evidence;
  const indexes = served && evidence.indexesIn(served);
  const counts = { acked: 0, refused: 0, indeterminate: 0, indeterminateStored: 0, retriedThenAcked: 0 };
  for (let row = 0; row < operations.length; row += 1) {
    const outcome = operations.outcome[row];
    if (outcome === REFUSED) counts.refused += 1;
    if (outcome === ACKED) {
      counts.acked += 1;
      if (operations.attempts[row]! > 1) counts.retriedThenAcked += 1;
    }
    if (outcome === INDETERMINATE) {
      counts.indeterminate += 1;
      if (indexes && indexes[row]! >= 0) counts.indeterminateStored += 1;
    }
  }
  const countOf = (id: string): number | null => {
    const result = results.find((result) => result.id === id);
    return result === undefined || result.state === 'unknown' ? null : result.count;
  };
  return {
    ...counts,
    attempted: operations.length,
    indeterminateStored: served?.read.state === 'complete' ? counts.indeterminateStored : null,
    lost: countOf('acked-stored'),
    duplicated: countOf('no-duplicates'),
    unavailableMs: Math.max(0, ...evidence.gaps.map((gap) => gap.lengthMs)),
  };
}
