import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { inParallel } from './risks.ts';

/**
 * Says how a consumer with a backlog can deliver faster. More clients help only if nothing else limits it.
 *
 * @param held the number of its messages without an ack
 */
export function howToBeFaster(config: Partial<ConsumerConfig>, held: number): string {
  const { max_ack_pending: most = 0, rate_limit_bps: rate = 0 } = config;
  if (most > 0 && held >= most)
    return inParallel('To be faster, let clients ack sooner. Or raise max_ack_pending', config);
  if (rate > 0) return 'Compare its rate_limit_bps with what the stream gets';
  if (config.replay_policy === 'original')
    return 'With replay_policy original it keeps the pace of the publishers. To catch up, use a consumer without that';
  if (config.deliver_subject && !config.deliver_group)
    return inParallel('To share the work among clients, use a pull consumer or a deliver_group', config);
  if (config.priority_policy === 'pinned_client') return 'To be faster, speed up the pinned client';
  return inParallel('To be faster, let more clients ask this consumer, if the order does not matter', config);
}
