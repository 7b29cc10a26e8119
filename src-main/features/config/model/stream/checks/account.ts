import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatLimitBytes } from '#basics/text/bytes.ts';
import { checkStreamLimits, type Breach } from '#broker/cluster/limits/model/breaches.ts';
import type { Remedy } from '../../config-problem.ts';
import type { CompleteStreamConfig } from '../defaults.ts';
import { refused, type StreamCheckContext, type StreamProblem } from './context.ts';

/** The `max_bytes` that Jetlab proposes if the account requires one, unless the account's limits allow less. */
const OFFERED_BYTES = 64 * 1024 ** 2;

/**
 * Checks a stream against the limits of its account. If the account has tiers, uses the tier for the stream's replica
 * count, such as `R3`.
 */
export function checkAccount(
  config: CompleteStreamConfig,
  { account, existing, now }: StreamCheckContext,
): StreamProblem[] {
  if (account === undefined) return [];
  const replicas = config.num_replicas;
  const tier = account.tiers[`R${replicas}`];
  const tiers = Object.keys(account.tiers);
  if (tier === undefined && tiers.length > 0)
    return [refused('num_replicas', 10120, `The account has limits only for ${tiers.join(' and ')}.`)];
  const others = existing.filter(
    ({ name, num_replicas }) => name !== config.name && (!tier || num_replicas === replicas),
  );
  return checkStreamLimits(config, others, tier ?? account.limits)
    .filter(({ limit }) => now === undefined || limit !== 'max_streams')
    .map((breach) => refused(breach.field, breach.code, breach.text, remediesOf(breach, config)));
}

function remediesOf({ limit, field, max }: Breach, { storage }: CompleteStreamConfig): Remedy<StreamConfig>[] {
  if (field === 'storage')
    return [
      storage === 'memory'
        ? { label: 'Store in files', patch: { storage: 'file' } }
        : { label: 'Store in memory', patch: { storage: 'memory' } },
    ];
  if (max === null) return [];
  if (field === 'max_consumers') return [{ label: `Set ${max}`, patch: { max_consumers: max } }];
  const bytes = limit === 'max_bytes_required' ? Math.min(max, OFFERED_BYTES) : max;
  return [{ label: `Reserve ${formatLimitBytes(bytes)}`, patch: { max_bytes: bytes } }];
}
