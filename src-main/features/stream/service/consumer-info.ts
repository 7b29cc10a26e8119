import { z } from 'zod';
import { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import type { ConsumerDetail } from '../model/consumer.ts';
import { revisionOf, describeWithoutServer } from './own-config.ts';

const count = z.number().catch(0);
const text = z.string().catch('');
const textOrNull = z.string().nullable().catch(null);
const flag = z.boolean().catch(false);

const Position = z
  .object({ consumer_seq: count, stream_seq: count, last_active: textOrNull })
  .catch({ consumer_seq: 0, stream_seq: 0, last_active: null });

/**
 * The fields that Jetlab uses from a CONSUMER.INFO response. Missing fields, or fields of another type, become empty.
 */
const Info = z.object({
  stream_name: text,
  name: text,
  created: text,
  config: ConsumerConfig,
  delivered: Position,
  ack_floor: Position,
  num_ack_pending: count,
  num_redelivered: count,
  num_waiting: count,
  num_pending: count,
  paused: flag,
  /** The remaining time of the pause, in nanoseconds. */
  pause_remaining: count,
  push_bound: flag,
  priority_groups: z.array(z.object({ group: text, pinned_client_id: textOrNull, pinned_ts: textOrNull })).catch([]),
  cluster: z
    .object({
      leader: textOrNull,
      raft_group: textOrNull,
      replicas: z.array(z.object({ name: text, current: flag, offline: flag, lag: count })).catch([]),
    })
    .nullable()
    .catch(null),
});

/**
 * Converts a response to CONSUMER.INFO, or to the creation or update of a consumer, to the contract's `ConsumerDetail`.
 */
export function consumerDetail(answer: unknown): ConsumerDetail {
  const info = Info.parse(answer);
  // The server keeps the name that it made up for an ephemeral consumer out of the configuration, but an update needs it.
  const isNamed = Boolean(info.config.name || info.config.durable_name);
  const config = describeWithoutServer(isNamed ? info.config : { ...info.config, name: info.name });
  const isPush = (config.deliver_subject ?? '') !== '';
  return {
    stream: info.stream_name,
    name: info.name,
    config,
    revision: revisionOf(config),
    created: info.created,
    figures: {
      num_pending: info.num_pending,
      num_ack_pending: info.num_ack_pending,
      num_redelivered: info.num_redelivered,
      num_waiting: info.num_waiting,
      delivered: info.delivered,
      ack_floor: info.ack_floor,
      paused: info.paused,
      pauseRemainingMs: info.paused ? info.pause_remaining / 1e6 : null,
      push_bound: isPush ? info.push_bound : null,
      priority_groups: info.priority_groups,
    },
    cluster: {
      leader: info.cluster?.leader ?? null,
      group: info.cluster?.raft_group ?? null,
      replicas: (info.cluster?.replicas ?? []).map(({ name, ...rest }) => ({ node: name, ...rest })),
    },
  };
}
