import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatLimitBytes } from '#basics/text/bytes.ts';
import { checkStreamConfig } from '#features/config/model/stream/check.ts';
import { freeOf, holdings, type NodeAnswer } from '#features/target/service/node-answers.ts';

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
  const isFull =
    free.filter((left) => left[config.storage ?? 'file'] <= 0).length > free.length - (config.num_replicas || 1);
  if (problem === undefined && !isFull) return refusal;
  const ways = (problem?.ways ?? []).map(({ label }) => `${label}.`);
  const advice = [problem?.text, reservations(answers, config.storage ?? 'file'), ...ways].filter(Boolean).join(' ');
  if (advice === '') return refusal;
  return isPlaced
    ? natsError('no-suitable-peers', { ...refusal.details, advice: [advice] }, { cause: refusal.cause })
    : natsError('resources-exhausted', { ...refusal.details, advice }, { cause: refusal.cause });
}

/** Names the streams whose `max_bytes` reserves more than they use. */
function reservations(answers: readonly NodeAnswer[], storage: string): string | null {
  const reserving = [...holdings(answers)].flatMap(([name, [held]]) => {
    const { config, state } = held?.detail ?? {};
    return config?.storage === storage && config.max_bytes > (state?.bytes ?? 0)
      ? { name, bytes: config.max_bytes }
      : [];
  });
  if (reserving.length === 0) return null;
  const named = reserving
    .toSorted((a, b) => b.bytes - a.bytes)
    .slice(0, 3)
    .map(({ name, bytes }) => `${name} ${formatLimitBytes(bytes)}`);
  return `A stream reserves its max_bytes even while it is empty: ${named.join(', ')}. Lower such a limit to make room.`;
}
