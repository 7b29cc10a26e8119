import { isBucketStream } from '#domain/stream/bucket-stream.ts';
import type { StreamConfig } from '#domain/stream/config/schema.ts';
import { diffStreamConfig, lossOf } from '../diff.ts';
import type { StreamProblem } from './context.ts';

/**
 * Removes advice that would harm the stream of a bucket: advice to drop its subjects, and every remedy that deletes
 * keys or objects, at once or at a limit. Advice with such a remedy is dropped entirely; an error keeps its other
 * remedies.
 */
export function fitToBucket(config: StreamConfig, problems: StreamProblem[]): StreamProblem[] {
  if (!isBucketStream(config.name)) return problems;
  return problems.flatMap((problem) => {
    if (problem.rule === 'reserved-subject') return [];
    const ways = problem.ways?.filter(({ patch }) => !deletes(config, patch)) ?? [];
    if (ways.length === (problem.ways?.length ?? 0)) return [problem];
    return problem.severity === 'error' ? [{ ...problem, ways }] : [];
  });
}

function deletes(config: StreamConfig, patch: Partial<StreamConfig>): boolean {
  if (patch.discard === 'old') return true;
  // Fewer replicas lose nothing, because the remaining ones keep every key.
  return diffStreamConfig(config, { ...config, ...patch }).some(
    (change) => change.field !== 'num_replicas' && lossOf(change) !== null,
  );
}
