import { z } from 'zod';

export const DeliverPolicy = z.enum(['all', 'last', 'new', 'by_start_sequence', 'by_start_time', 'last_per_subject']);
export type DeliverPolicy = z.infer<typeof DeliverPolicy>;

export const AckPolicy = z.enum(['none', 'all', 'explicit', 'flow_control']);
export const PriorityPolicy = z.enum(['none', 'overflow', 'pinned_client', 'prioritized']);

/**
 * The configuration of a consumer: the 33 public fields of nats-server 2.15 with their wire names and units (durations
 * in nanoseconds). Leaves out `direct` and `sourcing`, which only servers use. Keeps unknown fields. A missing field
 * means the server's default value (`withConsumerDefaults`); for `ack_policy` that is `none`.
 */
export const ConsumerConfig = z.looseObject({
  name: z.string().optional(),
  durable_name: z.string().optional(),
  description: z.string().optional(),
  deliver_policy: DeliverPolicy.optional(),
  opt_start_seq: z.number().optional(),
  /** RFC 3339. */
  opt_start_time: z.string().nullish(),
  ack_policy: AckPolicy.optional(),
  ack_wait: z.number().optional(),
  max_deliver: z.number().optional(),
  backoff: z.array(z.number()).nullish(),
  filter_subject: z.string().optional(),
  filter_subjects: z.array(z.string()).nullish(),
  replay_policy: z.enum(['instant', 'original']).optional(),
  rate_limit_bps: z.number().optional(),
  /** A percentage: "50%" or "50". */
  sample_freq: z.string().optional(),
  max_waiting: z.number().optional(),
  max_ack_pending: z.number().optional(),
  flow_control: z.boolean().optional(),
  idle_heartbeat: z.number().optional(),
  headers_only: z.boolean().optional(),
  max_batch: z.number().optional(),
  max_expires: z.number().optional(),
  max_bytes: z.number().optional(),
  deliver_subject: z.string().optional(),
  deliver_group: z.string().optional(),
  inactive_threshold: z.number().optional(),
  num_replicas: z.number().optional(),
  mem_storage: z.boolean().optional(),
  metadata: z.record(z.string(), z.string()).nullish(),
  /** RFC 3339. */
  pause_until: z.string().nullish(),
  priority_groups: z.array(z.string()).nullish(),
  priority_policy: PriorityPolicy.optional(),
  priority_timeout: z.number().optional(),
});
export type ConsumerConfig = z.infer<typeof ConsumerConfig>;
export type ConsumerFieldName = keyof typeof ConsumerConfig.shape;
