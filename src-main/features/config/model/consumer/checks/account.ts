import { checkConsumerLimits } from '#broker/cluster/limits/model/breaches.ts';
import type { ConsumerConfig } from '../schema.ts';
import { refused, type ConsumerCheckContext, type ConsumerProblem } from './context.ts';

/** Checks a consumer against the limits of its account, or against those of its tier. */
export function checkAccount(
  config: ConsumerConfig,
  { account, stream, existing, now }: ConsumerCheckContext,
): ConsumerProblem[] {
  if (account === undefined) return [];
  const limits = account.tiers[`R${config.num_replicas || stream.num_replicas || 1}`] ?? account.limits;
  // A consumer without its own max_ack_pending inherits the value from its stream's `consumer_limits`, even if that
  // value exceeds the account's limit.
  const pending = config.max_ack_pending || stream.consumer_limits?.max_ack_pending;
  return checkConsumerLimits({ max_ack_pending: pending }, now === undefined ? existing.length : 0, limits).map(
    ({ field, code, text, max }) =>
      field === 'name'
        ? refused(config.durable_name === undefined ? 'name' : 'durable_name', code, text)
        : refused(field, code, text, max === null ? [] : [{ label: `Set ${max}`, patch: { max_ack_pending: max } }]),
  );
}
