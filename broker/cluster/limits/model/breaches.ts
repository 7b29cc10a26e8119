import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { LimitName, Limits } from './limits.ts';

/** The fields of a stream's configuration that the limits of an account restrict. */
export interface LimitedStream {
  name: string;
  storage?: string | undefined;
  num_replicas?: number | undefined;
  max_bytes?: number | undefined;
  max_consumers?: number | undefined;
}

/** One way in which a stream or consumer exceeds a limit of its account, so that the server would refuse it. */
export interface Breach<Field extends string = string> {
  limit: LimitName;
  /** The server's error code. */
  code: number;
  field: Field;
  text: string;
  /** The largest value of the field that the limit allows; `null` if no value helps. */
  max: number | null;
}

type StreamBreach = Breach<'name' | 'storage' | 'max_bytes' | 'max_consumers'>;

/**
 * Checks a stream against the limits of its account, like `checkStreamCfg` and `checkLimits` of nats-server.
 *
 * @param others the other streams of the account
 */
export function checkStreamLimits(
  stream: LimitedStream,
  others: readonly LimitedStream[],
  limits: Limits,
): StreamBreach[] {
  const { max_streams: maxStreams = Infinity, max_consumers: maxConsumers = Infinity } = limits;
  const breaches = checkSize(stream, others, limits);
  if (others.length >= maxStreams) {
    const text = `The account allows ${formatCountOf(maxStreams, 'stream')} (max_streams), and this is number ${formatCount(others.length + 1)}.`;
    breaches.push({ limit: 'max_streams', code: 10027, field: 'name', text, max: null });
  }
  if ((stream.max_consumers ?? 0) > maxConsumers) {
    const text = `The account allows ${formatCountOf(maxConsumers, 'consumer')} for each stream (max_consumers), not ${stream.max_consumers}.`;
    breaches.push({ limit: 'max_consumers', code: 10026, field: 'max_consumers', text, max: maxConsumers });
  }
  return breaches;
}

/**
 * Checks a consumer against the limits of its account. A consumer that does not set `max_ack_pending` cannot exceed
 * that limit, because the server then sets the field to the account's limit.
 *
 * @param others the number of other consumers of its stream
 */
export function checkConsumerLimits(
  { max_ack_pending: pending = 0 }: { max_ack_pending?: number | undefined },
  others: number,
  { max_consumers: maxConsumers = Infinity, max_ack_pending: maxPending = Infinity }: Limits,
): Breach<'name' | 'max_ack_pending'>[] {
  const breaches: Breach<'name' | 'max_ack_pending'>[] = [];
  if (others >= maxConsumers) {
    const text = `The account allows ${formatCountOf(maxConsumers, 'consumer')} for each stream (max_consumers), and this is number ${formatCount(others + 1)}.`;
    breaches.push({ limit: 'max_consumers', code: 10026, field: 'name', text, max: null });
  }
  if (pending > maxPending) {
    const text = `The account allows a max_ack_pending of ${formatCount(maxPending)}, not ${formatCount(pending)}.`;
    breaches.push({ limit: 'max_ack_pending', code: 10121, field: 'max_ack_pending', text, max: maxPending });
  }
  return breaches;
}

function checkSize(stream: LimitedStream, others: readonly LimitedStream[], limits: Limits): StreamBreach[] {
  const isMemory = stream.storage === 'memory';
  const [total, each, code, kind] = isMemory
    ? (['max_memory', 'memory_max_stream_bytes', 10028, 'memory'] as const)
    : (['max_storage', 'storage_max_stream_bytes', 10047, 'file'] as const);
  const { [total]: maxTotal = Infinity, [each]: maxEach = Infinity } = limits;
  const size = Math.max(stream.max_bytes ?? 0, 0);
  const replicas = replicasOf(stream);
  const reserved =
    maxTotal === Infinity
      ? 0
      : others
          .filter(({ storage }) => (storage === 'memory') === isMemory)
          .reduce((sum, other) => sum + Math.max(other.max_bytes ?? 0, 0) * replicasOf(other), 0);
  const free = Math.max(maxTotal - reserved, 0);
  const largest = Math.min(maxEach, Math.floor(free / replicas));
  const breach = (limit: LimitName, serverCode: number, text: string): StreamBreach => ({
    limit,
    code: serverCode,
    field: 'max_bytes',
    text,
    max: largest > 0 ? largest : null,
  });
  const breaches: StreamBreach[] = [];
  if (size === 0 && limits.max_bytes_required)
    breaches.push(breach('max_bytes_required', 10113, 'The account requires max_bytes (max_bytes_required).'));
  if (size > maxEach) {
    const text = `The account allows ${formatLimitBytes(maxEach)} for a stream (${each}), not ${formatLimitBytes(size)}.`;
    breaches.push(breach(each, 10122, text));
  }
  if (maxTotal === 0) {
    const text = `The account has no ${kind} storage (${total}).`;
    return [{ limit: total, code, field: 'storage', text, max: null }, ...breaches];
  }
  // The server reserves one byte for a stream without max_bytes.
  if (Math.max(size, 1) * replicas > free) {
    const needs =
      size === 0
        ? ''
        : `The stream reserves ${formatLimitBytes(size * replicas)} with ${formatCountOf(replicas, 'replica')}. `;
    const text = `${needs}The account has ${formatLimitBytes(free)} of its ${formatLimitBytes(maxTotal)} left (${total}).`;
    breaches.push(breach(total, code, text));
  }
  return breaches;
}

function replicasOf({ num_replicas: replicas = 1 }: LimitedStream): number {
  return Math.max(replicas, 1);
}
