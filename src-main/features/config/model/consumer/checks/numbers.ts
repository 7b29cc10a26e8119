import { INT64_END, isRfc3339, isWhole } from '#basics/text/text-size.ts';
import type { ConsumerConfig, ConsumerFieldName } from '../schema.ts';
import { refused, type ConsumerProblem } from './context.ts';

const SIGNED: ConsumerFieldName[] = [
  'ack_wait',
  'max_deliver',
  'max_waiting',
  'max_ack_pending',
  'idle_heartbeat',
  'max_batch',
  'max_expires',
  'max_bytes',
  'inactive_threshold',
  'num_replicas',
  'priority_timeout',
];
const UNSIGNED: ConsumerFieldName[] = ['opt_start_seq', 'rate_limit_bps'];
const TIMES: ConsumerFieldName[] = ['opt_start_time', 'pause_until'];

/** Reports values that the server cannot parse (error 10025). */
export function checkReadable(config: ConsumerConfig): ConsumerProblem[] {
  const bad = (field: ConsumerFieldName, text: string) => refused(field, 10025, text);
  const numbers = [...SIGNED, ...UNSIGNED].flatMap((field) => {
    const value = config[field];
    if (typeof value !== 'number') return [];
    const isFine = UNSIGNED.includes(field)
      ? Number.isInteger(value) && value >= 0 && value < 2 * INT64_END
      : isWhole(value);
    return isFine ? [] : [bad(field, 'Write a whole number that is not too large.')];
  });
  const times = TIMES.flatMap((field) => {
    const value = config[field];
    return typeof value !== 'string' || isRfc3339(value)
      ? []
      : [bad(field, `${JSON.stringify(value)} is not a valid time. Write it like 2026-01-31T08:00:00Z.`)];
  });
  const waits = (config.backoff ?? []).every((wait) => isWhole(wait))
    ? []
    : [bad('backoff', 'Backoff times must be whole numbers.')];
  return [...numbers, ...times, ...waits];
}
