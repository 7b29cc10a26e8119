import type { ConsumerDetail } from '#broker/cluster/monitor/model/jsz.ts';
import type { ConsumerFigures } from '#features/stream/model/consumer.ts';

const NOWHERE = { consumer_seq: 0, stream_seq: 0, last_active: null };

/** Converts a consumer's figures from a monitor port to the form of the JetStream API. */
export function consumerFigures(detail: ConsumerDetail): ConsumerFigures {
  const isPush = Boolean(detail.config?.['deliver_subject']);
  return {
    num_pending: detail.num_pending,
    num_ack_pending: detail.num_ack_pending,
    num_redelivered: detail.num_redelivered,
    num_waiting: detail.num_waiting,
    delivered: detail.delivered ?? NOWHERE,
    ack_floor: detail.ack_floor ?? NOWHERE,
    paused: detail.paused,
    pauseRemainingMs: detail.paused ? detail.pause_remaining / 1e6 : null,
    push_bound: isPush ? detail.push_bound : null,
    priority_groups: detail.priority_groups,
  };
}
