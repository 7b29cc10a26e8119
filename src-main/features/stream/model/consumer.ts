import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { ConsumerConfig } from '#features/config/model/consumer/schema.ts';

const Position = z.object({ consumer_seq: z.number(), stream_seq: z.number(), last_active: z.string().nullable() });

/** The figures of one consumer, as its leader reports them. */
export const ConsumerFigures = z.object({
  /** The number of messages not yet delivered. */
  num_pending: z.number(),
  /** The number of delivered messages that await an ack. */
  num_ack_pending: z.number(),
  num_redelivered: z.number(),
  /** Number of waiting pull requests. */
  num_waiting: z.number(),
  delivered: Position,
  ack_floor: Position,
  paused: z.boolean(),
  /** Milliseconds until the consumer resumes; `null` if it is not paused. */
  pauseRemainingMs: z.number().nullable(),
  /** For push consumers: whether a client subscribes. `null` if unknown. */
  push_bound: z.boolean().nullable(),
  priority_groups: z.array(
    z.object({ group: z.string(), pinned_client_id: z.string().nullable(), pinned_ts: z.string().nullable() }),
  ),
});
export type ConsumerFigures = z.infer<typeof ConsumerFigures>;

/** The state of a consumer. `rank` is for sorting: 0 is the worst state. */
export const ConsumerTrouble = z.object({
  rank: z.number().int(),
  /** The problem in a few words; `null` when there is none. */
  text: z.string().nullable(),
  /** The severity of its finding in a diagnosis; missing without one. */
  severity: z.enum(['critical', 'warning', 'info']).optional(),
});
export type ConsumerTrouble = z.infer<typeof ConsumerTrouble>;

/** The name prefix of the consumers that Jetlab itself creates to read a stream. */
export const OWN_READER = 'jetlab_';

/** Matches the names of the servers' internal consumers for mirrors and sources, which mean nothing to a user. */
export const OF_COPY = /^JS_(MIRROR|SRC|SOURCE)_/;

export const ConsumerSummary = z.object({
  stream: z.string(),
  name: z.string(),
  durable: z.boolean(),
  kind: z.enum(['pull', 'push']),
  /** The consumer's filter subjects. Empty means every subject. */
  filters: z.array(z.string()),
  ack_policy: z.string(),
  max_deliver: z.number(),
  max_ack_pending: z.number(),
  leader: NodeName.nullable(),
  replicas: z.array(NodeName),
  created: z.string(),
  figures: ConsumerFigures,
  /** The stream sequence of the last delivered message minus that of the ack floor. */
  floorLag: z.number(),
  trouble: ConsumerTrouble,
  /** `true` if the figures do not come from the leader. */
  stale: z.boolean(),
  /**
   * Set if no server reports the consumer. Only its name, stream and nodes are then known; the other fields are
   * placeholders.
   */
  untold: z.literal(true).optional(),
});
export type ConsumerSummary = z.infer<typeof ConsumerSummary>;

export const ConsumerDetail = z.object({
  stream: z.string(),
  name: z.string(),
  /** The configuration as the server reports it, without the server's own `_nats.` metadata. */
  config: ConsumerConfig,
  revision: z.string(),
  created: z.string(),
  figures: ConsumerFigures,
  cluster: z.object({
    leader: NodeName.nullable(),
    group: z.string().nullable(),
    replicas: z.array(z.object({ node: z.string(), current: z.boolean(), offline: z.boolean(), lag: z.number() })),
  }),
});
export type ConsumerDetail = z.infer<typeof ConsumerDetail>;

/** Number of naks since `since` (milliseconds since the epoch). The server sends one advisory for each. */
export const ConsumerNaks = z.object({ since: z.number(), naks: z.number().int() });
export type ConsumerNaks = z.infer<typeof ConsumerNaks>;
