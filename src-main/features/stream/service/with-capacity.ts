import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { checkStreamConfig } from '#features/config/model/stream/check.ts';
import { freeOf, type NodeAnswer } from '#features/target/service/node-answers.ts';

/**
 * If the servers refused a stream because its `max_bytes` does not fit, adds the details about their free storage to
 * the error. The servers themselves say only "insufficient storage".
 */
export function withCapacity(refusal: unknown, config: StreamConfig, answers: readonly NodeAnswer[]): unknown {
  const isPlaced = isJetlabError(refusal, 'no-suitable-peers');
  if (!isPlaced && !isJetlabError(refusal, 'resources-exhausted')) return refusal;
  const free = answers.flatMap(({ jsz }) => (jsz && freeOf(jsz)) ?? []);
  if (free.length === 0) return refusal;
  const problem = checkStreamConfig(config, { servers: answers.length, existing: [], free }).find(
    ({ field, severity }) => field === 'max_bytes' && severity === 'error',
  );
  if (problem === undefined) return refusal;
  const advice = `${problem.text} ${(problem.ways ?? []).map(({ label }) => `${label}.`).join(' ')}`.trim();
  return isPlaced
    ? natsError('no-suitable-peers', { ...refusal.details, advice: [advice] }, { cause: refusal.cause })
    : natsError('resources-exhausted', { ...refusal.details, advice }, { cause: refusal.cause });
}
