import { z } from 'zod';
import type { AccountMapping } from '#basics/subject/transform/mapping.ts';
import type { ConsumerDetail, Jsz, StreamDetail } from '#broker/cluster/monitor/model/jsz.ts';

/** What the servers say about streams and consumers. The links do not show it, and a trace needs it for what did not happen. */
export interface TraceFacts {
  streams: StreamFacts[];
  /** The mappings of each account, by its id. */
  mappings: Record<string, AccountMapping[]>;
  /** Whether a stream has a message, by "ORDERS 3". Only for messages that its first and last sequence do not tell about. */
  presence?: Record<string, boolean>;
}

export interface StreamFacts {
  /** The id of its account. */
  account: string;
  name: string;
  createdAt: number;
  subjects: string[];
  firstSequence: number;
  lastSequence: number;
  /** Whether messages between these have been removed. */
  hasGaps: boolean;
  /** Whether an ack removes a message, as in a work queue. */
  isEmptiedByAcks: boolean;
  /** Whether it stores messages under other subjects than those that they came with. */
  hasTransform: boolean;
  /** The streams that it copies, each with the subjects that it takes; all if there are none. */
  origins: { name: string; isMirrored: boolean; filters: string[] }[];
  /** The subjects that it republishes; `null` if none. */
  republishes: string | null;
  consumers: ConsumerFacts[];
}

export interface ConsumerFacts {
  name: string;
  createdAt: number;
  filters: string[];
  /** The highest stream sequence that it has delivered or skipped, and that up to which all is acked. */
  delivered: number;
  ackFloor: number;
  /** Whether a pull waits, or a client has subscribed to its pushes. */
  hasReader: boolean;
  needsAck: boolean;
  isPaused: boolean;
  /** Whether it has reached `max_ack_pending`. */
  isFull: boolean;
  /** `Infinity` does not survive JSON, so 0 stands for no limit. */
  maxDeliver: number;
}

/** A message as its stream has it, with its payload in base64. */
export interface StoredCopy {
  subject: string;
  storedAt: number;
  headers: string;
  payload: string;
}

const Origin = z.object({
  name: z.string(),
  filter_subject: z.string().optional(),
  subject_transforms: z.array(z.object({ src: z.string().default('>') })).optional(),
});
const StreamConfig = z.object({
  subjects: z.array(z.string()).catch([]),
  mirror: Origin.optional().catch(undefined),
  sources: z.array(Origin).catch([]),
  republish: z
    .object({ src: z.string().default('>') })
    .optional()
    .catch(undefined),
  subject_transform: z.unknown().optional(),
});
const ConsumerConfig = z.object({
  durable_name: z.string().nullable().catch(null),
  ack_policy: z.string().catch('none'),
  filter_subject: z.string().catch(''),
  filter_subjects: z.array(z.string()).catch([]),
  max_deliver: z.number().catch(0),
  max_ack_pending: z.number().catch(0),
});

/** Reads the streams from the reports of several nodes. Where they differ, the one that is furthest ahead counts. */
export function streamFactsIn(accounts: Jsz['account_details']): StreamFacts[] {
  const reports = accounts.flatMap(({ id, name, stream_detail: all }) =>
    all.map((detail) => ({ account: id ?? name, detail })),
  );
  return [...Map.groupBy(reports, ({ account, detail }) => `${account} ${detail.name}`).values()].flatMap((all) => {
    const newest = all.toSorted((a, b) => b.detail.state.last_seq - a.detail.state.last_seq)[0];
    const consumers = Map.groupBy(
      all.flatMap(({ detail }) => detail.consumer_detail),
      ({ name }) => name,
    );
    return newest ? streamOf(newest.account, newest.detail, [...consumers.values()].flatMap(consumerOf)) : [];
  });
}

function streamOf(
  account: string,
  { name, created, config, state }: StreamDetail,
  consumers: ConsumerFacts[],
): StreamFacts {
  const { subjects, mirror, sources, republish, subject_transform } = StreamConfig.parse(config ?? {});
  const origins = (mirror ? [mirror] : sources).map((origin) => ({
    name: origin.name,
    isMirrored: mirror !== undefined,
    filters: origin.filter_subject
      ? [origin.filter_subject]
      : (origin.subject_transforms ?? []).map(({ src }) => src || '>'),
  }));
  return {
    account,
    name,
    createdAt: Date.parse(created) || 0,
    subjects,
    firstSequence: state.first_seq,
    lastSequence: state.last_seq,
    hasGaps: state.num_deleted > 0,
    isEmptiedByAcks: config?.retention !== 'limits',
    hasTransform: Boolean(subject_transform),
    origins,
    republishes: republish ? republish.src || '>' : null,
    consumers,
  };
}

function consumerOf(reports: ConsumerDetail[]): ConsumerFacts[] {
  const [first] = reports;
  const config = ConsumerConfig.parse(first?.config ?? {});
  // An ordered consumer or a watch belongs to one reader. Nothing waits for it.
  if (first === undefined || (config.ack_policy === 'none' && !config.durable_name)) return [];
  if (config.ack_policy === 'flow_control') return [];
  const highest = (figure: (report: ConsumerDetail) => number | undefined) =>
    Math.max(...reports.map((report) => figure(report) ?? 0));
  return [
    {
      name: first.name,
      createdAt: Date.parse(first.created) || 0,
      filters: config.filter_subject === '' ? config.filter_subjects : [config.filter_subject],
      delivered: highest(({ delivered }) => delivered?.stream_seq),
      ackFloor: highest(({ ack_floor }) => ack_floor?.stream_seq),
      hasReader: reports.some(({ num_waiting, push_bound }) => num_waiting > 0 || push_bound),
      needsAck: config.ack_policy !== 'none',
      isPaused: reports.some(({ paused }) => paused),
      isFull: config.max_ack_pending > 0 && highest(({ num_ack_pending }) => num_ack_pending) >= config.max_ack_pending,
      maxDeliver: Math.max(0, config.max_deliver),
    },
  ];
}
