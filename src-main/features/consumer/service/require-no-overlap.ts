import { natsError } from '#basics/errors/nats-errors.ts';
import { INVALID_CONFIG } from '#basics/errors/server-codes.ts';
import { conflictsWithOthers } from '#features/config/model/consumer/checks/kind.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { OF_COPY } from '#features/stream/model/consumer.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { findConsumers, nameOf } from '#features/stream/service/consumer-requests.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/**
 * Refuses a work queue consumer whose filters overlap with another consumer's, before the request reaches the server. A
 * nats-server 2.15 cluster would refuse the consumer too, but would keep a broken assignment for it and then report bad
 * health. Skips the check if the other consumers cannot be read.
 *
 * @throws JetlabError `invalid-config`
 */
export async function requireNoOverlap(account: AccountSession, stream: string, config: ConsumerConfig): Promise<void> {
  const detail = await readStream(account, stream).catch(() => null);
  if (detail?.config.retention !== 'workqueue') return;
  const found = await findConsumers(account, stream).catch(() => null);
  const others = (found?.infos ?? [])
    .map(consumerDetail)
    .filter(({ name }) => name !== nameOf(config) && !OF_COPY.test(name))
    .map(({ name, config: own }) => ({ name, filters: filtersOf(own) }));
  const [conflict] = conflictsWithOthers(config, others);
  if (typeof conflict?.code !== 'number') return;
  const { field, text, code: serverCode } = conflict;
  const advice = INVALID_CONFIG[serverCode]?.advice;
  throw natsError('invalid-config', { field, reason: text.replace(/\.$/, ''), serverCode, ...(advice && { advice }) });
}
