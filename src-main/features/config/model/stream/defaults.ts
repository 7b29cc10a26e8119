import type { Retention, StreamConfig } from '#basics/nats/stream-config/schema.ts';

/** The fields that always have a value, because the server has a default for them. */
export interface StreamDefaults {
  description: string;
  subjects: string[];
  retention: Retention;
  max_consumers: number;
  max_msgs: number;
  max_bytes: number;
  max_msgs_per_subject: number;
  max_age: number;
  max_msg_size: number;
  discard: 'old' | 'new';
  discard_new_per_subject: boolean;
  duplicate_window: number;
  storage: 'file' | 'memory';
  num_replicas: number;
  compression: 'none' | 's2';
  persist_mode: 'default' | 'async';
  first_seq: number;
  no_ack: boolean;
  allow_direct: boolean;
  mirror_direct: boolean;
  sealed: boolean;
  deny_delete: boolean;
  deny_purge: boolean;
  allow_rollup_hdrs: boolean;
  allow_msg_ttl: boolean;
  subject_delete_marker_ttl: number;
  allow_msg_counter: boolean;
  allow_atomic: boolean;
  allow_batched: boolean;
  allow_msg_schedules: boolean;
}
export type CompleteStreamConfig = StreamConfig & StreamDefaults;

/** The default of the server: `server/stream.go`, StreamDefaultDuplicatesWindow. */
const DUPLICATE_WINDOW = 120_000_000_000;

/**
 * Fills in the server's default values, as checkStreamCfg in nats-server's `server/stream.go` does, but refuses
 * nothing. A limit of 0 becomes -1, and a stream without subjects gets its name as subject. Keeps unknown fields.
 */
export function withStreamDefaults(config: StreamConfig): CompleteStreamConfig {
  const isCopy = config.mirror != null || (config.sources?.length ?? 0) > 0;
  const limit = (value: number | undefined): number => (value === undefined || value === 0 ? -1 : value);
  const maxAge = config.max_age ?? 0;
  const window = Math.min(DUPLICATE_WINDOW, maxAge > 0 ? maxAge : DUPLICATE_WINDOW);
  const marked = (config.subject_delete_marker_ttl ?? 0) > 0;
  const rollsUp = marked || config.allow_msg_schedules === true;
  const isSubjectless = (config.subjects?.length ?? 0) === 0;
  return {
    ...config,
    description: config.description ?? '',
    subjects: isSubjectless ? (isCopy ? [] : [config.name]) : (config.subjects ?? []),
    retention: config.retention ?? 'limits',
    max_consumers: limit(config.max_consumers),
    max_msgs: limit(config.max_msgs),
    max_bytes: limit(config.max_bytes),
    max_msgs_per_subject: limit(config.max_msgs_per_subject),
    max_age: maxAge,
    max_msg_size: limit(config.max_msg_size),
    discard: config.discard ?? 'old',
    discard_new_per_subject: config.discard_new_per_subject ?? false,
    duplicate_window: config.duplicate_window || (isCopy ? 0 : window),
    storage: config.storage ?? 'file',
    num_replicas: config.num_replicas || 1,
    compression: config.compression ?? 'none',
    persist_mode: config.persist_mode ?? 'default',
    first_seq: config.first_seq ?? 0,
    no_ack: config.no_ack ?? false,
    allow_direct: config.allow_direct ?? false,
    mirror_direct: config.mirror_direct ?? false,
    sealed: config.sealed ?? false,
    deny_delete: config.deny_delete ?? false,
    deny_purge: rollsUp && config.allow_rollup_hdrs !== true ? false : (config.deny_purge ?? false),
    allow_rollup_hdrs: rollsUp || (config.allow_rollup_hdrs ?? false),
    allow_msg_ttl: marked || (config.allow_msg_ttl ?? false),
    subject_delete_marker_ttl: config.subject_delete_marker_ttl ?? 0,
    allow_msg_counter: config.allow_msg_counter ?? false,
    allow_atomic: config.allow_atomic ?? false,
    allow_batched: config.allow_batched ?? false,
    allow_msg_schedules: config.allow_msg_schedules ?? false,
  };
}
