import { z } from 'zod';

const NANOS = 1_000_000;
const count = z.number().catch(0);
const words = z.array(z.string()).catch([]);

/** The fields of the consumer info that Jetlab needs. Missing fields get an empty value. */
const Info = z.object({
  config: z.object({
    ack_policy: z.string().catch('none'),
    ack_wait: count,
    backoff: z.array(z.number()).catch([]),
    max_deliver: z.number().catch(-1),
    filter_subject: z.string().catch(''),
    filter_subjects: words,
    deliver_subject: z.string().catch(''),
    deliver_group: z.string().catch(''),
    priority_groups: words,
  }),
  delivered: z.object({ stream_seq: count }).catch({ stream_seq: 0 }),
  ack_floor: z.object({ stream_seq: count }).catch({ stream_seq: 0 }),
  num_ack_pending: count,
  num_redelivered: count,
  num_waiting: count,
  push_bound: z.boolean().catch(false),
  paused: z.boolean().catch(false),
});

/** A consumer as its leader reports it. Sequences are those of the stream. */
export interface ConsumerReading {
  stream: string;
  name: string;
  needsAcks: boolean;
  /** The server redelivers a message without an ack after this time. */
  ackWaitMs: number;
  /** The consumer's max_deliver; -1 means no limit. */
  maxDeliver: number;
  /** The consumer's filter subjects; empty for all subjects of the stream. */
  filters: string[];
  push: { subject: string; group: string | null } | null;
  priorityGroup: string | null;
  isPaused: boolean;
  /** True if a client is subscribed to the push consumer, or if the pull consumer has a waiting pull request. */
  hasClients: boolean;
  /** The number of delivered messages that wait for an ack: `num_ack_pending`. */
  inFlight: number;
  /** `num_redelivered`: messages in flight that the server delivered more than once. */
  redelivered: number;
  ackFloor: number;
}

/** @throws if the answer is not a consumer info */
export function readConsumer(stream: string, name: string, answer: unknown): ConsumerReading {
  const { config, ...info } = Info.parse(answer);
  const group = config.deliver_group;
  const push = config.deliver_subject === '' ? null : { subject: config.deliver_subject, group: group || null };
  return {
    stream,
    name,
    needsAcks: config.ack_policy !== 'none',
    ackWaitMs: (config.backoff[0] ?? config.ack_wait) / NANOS,
    maxDeliver: config.max_deliver,
    filters: config.filter_subject === '' ? config.filter_subjects : [config.filter_subject],
    push,
    priorityGroup: config.priority_groups[0] ?? null,
    isPaused: info.paused,
    hasClients: push === null ? info.num_waiting > 0 : info.push_bound,
    inFlight: info.num_ack_pending,
    redelivered: info.num_redelivered,
    ackFloor: info.ack_floor.stream_seq,
  };
}
