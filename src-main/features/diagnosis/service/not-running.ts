import { isJetlabError } from '#basics/errors/errors.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { listConsumers } from '#features/stream/service/consumer-requests.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/**
 * Returns the names of the consumers that no server runs.
 *
 * For a consumer that was assigned but has not started, a cluster reports the configuration with zero counters and no
 * leader. nats-server 2.15 does so even after refusing to create the consumer. But a single server reports the same for
 * a running consumer that is merely unused. The stream's consumer list tells the two cases apart: a consumer that
 * appears there counts as running.
 */
export async function notRunning(account: AccountSession, consumers: readonly ConsumerDetail[]): Promise<string[]> {
  const blank = consumers.filter(
    ({ cluster, figures }) => cluster.leader === null && figures.delivered.stream_seq + figures.num_pending === 0,
  );
  if (blank[0] === undefined) return [];
  const running = await listConsumers(account, blank[0].stream, 'LIST').then(
    (infos) => infos.map(consumerDetail),
    (error: unknown) => (isJetlabError(error, 'not-permitted') ? blank : []),
  );
  return blank.map(({ name }) => name).filter((name) => !running.some((other) => other.name === name));
}
