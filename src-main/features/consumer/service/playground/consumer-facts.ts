import { withConsumerDefaults } from '#features/config/model/consumer/defaults.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { nextByFigures } from '../../model/next-delivery.ts';
import type { PlaygroundState } from '../../model/playground.ts';

/**
 * The consumer as its leader reports it.
 *
 * @throws JetlabError `stream-not-found`, `consumer-not-found`, `no-leader`, `server-timeout`, `no-server`
 */
export async function consumerFacts(
  account: AccountSession,
  stream: string,
  consumer: string,
): Promise<{ config: PlaygroundState['config']; figures: NonNullable<PlaygroundState['figures']> }> {
  const request = `the state of ${stream} > ${consumer}`;
  const answer = await account.api.consumerInfo(stream, consumer, { request, stream });
  const { config, figures } = consumerDetail(answer);
  const { ack_policy, max_deliver, max_ack_pending } = withConsumerDefaults(config);
  const now = Date.now();
  return {
    config: {
      ackPolicy: ack_policy,
      ackWaitMs: config.ack_wait === undefined ? null : config.ack_wait / 1e6,
      backoffMs: (config.backoff ?? []).map((nanos) => nanos / 1e6),
      maxDeliver: max_deliver,
      maxAckPending: max_ack_pending,
      deliverSubject: config.deliver_subject || null,
      deliverGroup: config.deliver_group || null,
      priorityGroups: [...(config.priority_groups ?? [])],
    },
    figures: {
      at: now,
      pending: figures.num_pending,
      ackPending: figures.num_ack_pending,
      redelivered: figures.num_redelivered,
      waiting: figures.num_waiting,
      deliveredStreamSeq: figures.delivered.stream_seq,
      deliveredConsumerSeq: figures.delivered.consumer_seq,
      floorStreamSeq: figures.ack_floor.stream_seq,
      floorConsumerSeq: figures.ack_floor.consumer_seq,
      isPaused: figures.paused,
      next: nextByFigures(now, config, figures, null),
    },
  };
}
