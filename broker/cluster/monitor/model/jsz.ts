import { z } from 'zod';
import { count, countOrNull, flag, listOf, orNull, text, textOrNull, texts } from './lenient.ts';

/**
 * `/jsz`: JetStream as this one server sees it, with the streams and consumers of which it has a replica. `replicas` is
 * correct only in the leader's own answer: a follower reports the other followers as not current.
 */
const Replica = z.object({
  name: text,
  peer: text,
  current: flag,
  offline: flag,
  /** Nanoseconds since the leader last had contact with this replica. */
  active: count,
  /** How many log entries this replica lacks, according to the leader. */
  lag: count,
});

const Placement = z.object({
  /** The name of the Raft group. Missing if there is none, as with one replica. */
  raft_group: textOrNull,
  /** Missing while the leader is unknown. */
  leader: textOrNull,
  leader_since: textOrNull,
  replicas: listOf(Replica),
  /** The replica move or change of replica count that is in progress. Reported only by nats-server 2.15 and later. */
  desired: z
    .object({ replicas: listOf(Replica), status: orNull(z.object({ type: text, description: text })) })
    .optional()
    .catch(undefined),
});
export type Placement = z.infer<typeof Placement>;

const Sequences = orNull(z.object({ consumer_seq: count, stream_seq: count, last_active: textOrNull }));

const ConsumerDetail = z.object({
  name: text,
  stream_name: text,
  created: text,
  cluster: orNull(Placement),
  /** The complete configuration, including fields of newer servers. */
  config: orNull(z.looseObject({ durable_name: textOrNull, num_replicas: count })),
  delivered: Sequences,
  ack_floor: Sequences,
  num_ack_pending: count,
  num_redelivered: count,
  num_waiting: count,
  num_pending: count,
  paused: flag,
  /** How long the consumer stays paused, in nanoseconds. */
  pause_remaining: count,
  push_bound: flag,
  priority_groups: listOf(z.object({ group: text, pinned_client_id: textOrNull, pinned_ts: textOrNull })),
});
export type ConsumerDetail = z.infer<typeof ConsumerDetail>;

/** The state of a mirror, or of one source of a stream. */
const Copy = z.object({
  name: text,
  lag: count,
  /** Nanoseconds since the last contact; -1 if there was none. */
  active: count,
  error: orNull(z.object({ description: text, err_code: z.number().optional().catch(undefined) })),
});
export type Copy = z.infer<typeof Copy>;

const StreamDetail = z.object({
  name: text,
  /** When the stream's leader responded. Only in responses of the JetStream API. */
  ts: z.string().optional().catch(undefined),
  created: text,
  cluster: orNull(Placement),
  /** The stream's configuration. Fields that are not listed here are passed through unchanged. */
  config: orNull(
    z.looseObject({
      subjects: texts,
      retention: text,
      storage: text,
      num_replicas: count,
      max_age: count,
      max_bytes: z.number().catch(-1),
    }),
  ),
  state: z
    .object({
      messages: count,
      bytes: count,
      first_seq: count,
      last_seq: count,
      /** When the last message was stored. */
      last_ts: z.string().optional().catch(undefined),
      num_subjects: count,
      /** Deleted messages between the first and the last sequence. */
      num_deleted: count,
      consumer_count: count,
    })
    .catch({ messages: 0, bytes: 0, first_seq: 0, last_seq: 0, num_subjects: 0, num_deleted: 0, consumer_count: 0 }),
  consumer_detail: listOf(ConsumerDetail),
  mirror: orNull(Copy),
  sources: listOf(Copy),
  stream_raft_group: textOrNull,
  consumer_raft_groups: listOf(z.object({ name: text, raft_group: text })),
});
export type StreamDetail = z.infer<typeof StreamDetail>;

export const Jsz = z.object({
  server_id: text,
  now: text,
  /** `true` if JetStream is off on this server, for example because the disk was full. */
  disabled: flag,
  memory: count,
  storage: count,
  /** The bytes that streams with max_bytes have reserved, whether they use them or not. */
  reserved_memory: count,
  reserved_storage: count,
  streams: count,
  consumers: count,
  messages: count,
  bytes: count,
  api: orNull(z.object({ level: count, total: count, errors: count })),
  config: orNull(z.object({ max_memory: count, max_storage: count, store_dir: text, domain: textOrNull })),
  meta_cluster: orNull(
    z.object({
      name: text,
      /** Missing if this server knows no meta leader. */
      leader: textOrNull,
      /** The leader's peer id. */
      peer: textOrNull,
      cluster_size: count,
      quorum_needed: countOrNull,
      /** How many operations the meta group has not applied yet. */
      pending: count,
      replicas: listOf(Replica),
    }),
  ),
  /** In operator mode, the id of an account is its public key. */
  account_details: listOf(
    z.object({ name: text, id: z.string().optional().catch(undefined), stream_detail: listOf(StreamDetail) }),
  ),
});
export type Jsz = z.infer<typeof Jsz>;
