import { z } from 'zod';

export const Retention = z.enum(['limits', 'interest', 'workqueue']);
export type Retention = z.infer<typeof Retention>;

export const SubjectTransform = z.looseObject({ src: z.string().optional(), dest: z.string() });
export type SubjectTransform = z.infer<typeof SubjectTransform>;

export const Republish = z.looseObject({
  /** The subjects to transform. Missing or empty means every subject. */
  src: z.string().optional(),
  dest: z.string(),
  headers_only: z.boolean().optional(),
});

export const Placement = z.looseObject({
  cluster: z.string().optional(),
  tags: z.array(z.string()).nullish(),
  /** The preferred leader. Only for stepdown requests: the server refuses it in a stream's configuration. */
  preferred: z.string().optional(),
});
export type Placement = z.infer<typeof Placement>;

export const StreamSource = z.looseObject({
  name: z.string(),
  opt_start_seq: z.number().optional(),
  /** The time from which to copy messages, in RFC 3339. */
  opt_start_time: z.string().optional(),
  filter_subject: z.string().optional(),
  subject_transforms: z.array(SubjectTransform).nullish(),
  external: z.looseObject({ api: z.string(), deliver: z.string().optional() }).nullish(),
  /**
   * An existing consumer on the origin stream through which the messages are copied. Such a consumer allows work queue
   * and interest streams to be used as sources. Since nats-server 2.14.
   */
  consumer: z.looseObject({ name: z.string().optional(), deliver_subject: z.string().optional() }).nullish(),
});
export type StreamSource = z.infer<typeof StreamSource>;

/**
 * The configuration of a stream: all 38 fields of nats-server 2.15 with their wire names and units (durations in
 * nanoseconds, sizes in bytes, -1 for no limit). Keeps unknown fields, because an update replaces the whole
 * configuration. A missing field means the server's default value (`withStreamDefaults`). Any number is allowed here;
 * `checkStreamConfig` checks the values.
 */
export const StreamConfig = z.looseObject({
  name: z.string(),
  description: z.string().optional(),
  subjects: z.array(z.string()).nullish(),
  subject_transform: SubjectTransform.nullish(),
  republish: Republish.nullish(),
  mirror: StreamSource.nullish(),
  sources: z.array(StreamSource).nullish(),
  retention: Retention.optional(),
  max_consumers: z.number().optional(),
  max_msgs: z.number().optional(),
  max_bytes: z.number().optional(),
  max_msgs_per_subject: z.number().optional(),
  max_age: z.number().optional(),
  max_msg_size: z.number().optional(),
  discard: z.enum(['old', 'new']).optional(),
  discard_new_per_subject: z.boolean().optional(),
  duplicate_window: z.number().optional(),
  consumer_limits: z
    .looseObject({ inactive_threshold: z.number().optional(), max_ack_pending: z.number().optional() })
    .nullish(),
  storage: z.enum(['file', 'memory']).optional(),
  num_replicas: z.number().optional(),
  placement: Placement.nullish(),
  compression: z.enum(['none', 's2']).optional(),
  persist_mode: z.enum(['default', 'async']).optional(),
  first_seq: z.number().optional(),
  no_ack: z.boolean().optional(),
  allow_direct: z.boolean().optional(),
  mirror_direct: z.boolean().optional(),
  sealed: z.boolean().optional(),
  deny_delete: z.boolean().optional(),
  deny_purge: z.boolean().optional(),
  allow_rollup_hdrs: z.boolean().optional(),
  allow_msg_ttl: z.boolean().optional(),
  subject_delete_marker_ttl: z.number().optional(),
  allow_msg_counter: z.boolean().optional(),
  allow_atomic: z.boolean().optional(),
  allow_batched: z.boolean().optional(),
  allow_msg_schedules: z.boolean().optional(),
  metadata: z.record(z.string(), z.string()).nullish(),
});
export type StreamConfig = z.infer<typeof StreamConfig>;
export type StreamFieldName = keyof typeof StreamConfig.shape;
