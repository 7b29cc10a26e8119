import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { diffStreamConfig, lossOf } from '../diff.ts';
import type { StreamProblem } from './context.ts';

/**
 * Removes the suggestions that would harm a bucket's stream. Drops the advice about its reserved subjects, and all
 * advice with a remedy that deletes keys or objects, at once or when a limit is reached. An error is always kept, but
 * such a remedy is removed from it.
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
