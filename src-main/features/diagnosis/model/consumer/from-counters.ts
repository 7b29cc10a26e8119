import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { storedSubjects } from '#basics/subject/stored-subjects.ts';
import type { ConsumerDetail, StreamDetail } from '#broker/cluster/monitor/model/jsz.ts';
import type { StreamActivity } from '#broker/observe/call/model/activity.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { consumerFigures } from '#features/consumer/model/consumer-figures.ts';
import { timeOf } from '../format.ts';
import { deliversAll, type ConsumerCase } from './case.ts';

/** What a list or a poll knows about a consumer. */
interface Counters
  extends
    Pick<ConsumerCase, 'stream' | 'consumer' | 'config' | 'created' | 'second' | 'now'>,
    Partial<Pick<ConsumerCase, 'first' | 'apartMs' | 'givenUp' | 'flow' | 'background' | 'serverVersion'>> {
  streamConfig: Partial<StreamConfig>;
  state: { messages: number; first_seq: number; last_seq: number; last_ts?: string | undefined };
  calls?: StreamActivity | undefined;
}

/** @param stored the subjects under which the stream stores messages; `null` if not all are known */
export const streamFacts = (config: Partial<StreamConfig>, state: Counters['state'], stored: string[] | null) => ({
  subjects: stored ?? config.subjects ?? [],
  isOpen: stored === null,
  retention: config.retention ?? 'limits',
  messages: state.messages,
  first_seq: state.first_seq,
  last_seq: state.last_seq,
  lastAt: timeOf(state.last_ts),
});

/** The facts about a consumer of which Jetlab has only the counters. All that needs a request is unknown. */
export function caseOfCounters({ streamConfig, state, ...counters }: Counters): ConsumerCase {
  const { config, second } = counters;
  const isUnused = second.delivered.consumer_seq + second.num_pending === 0 && deliversAll({ config });
  return {
    kind: 'consumer',
    first: second,
    apartMs: 0,
    givenUp: 0,
    ...counters,
    leader: null,
    replicas: [],
    of: {
      ...streamFacts(streamConfig, state, storedSubjects(streamConfig, new Map())),
      replicas: [],
      mirror: streamConfig.mirror
        ? { name: streamConfig.mirror.name, lag: 0, activeMs: null, filter: null, error: null }
        : null,
      sources: [],
    },
    isMatched: isUnused && filtersOf(config).length > 0 ? false : null,
    newest: null,
    next: null,
    nearest: [],
    others: [],
    listeners: null,
    cut: null,
    denied: null,
    pulls: null,
    naks: [],
  };
}

/** Like `caseOfCounters`, from the report of a monitor port. */
export function caseOfReport(
  consumer: ConsumerDetail,
  { config, state, created }: Pick<StreamDetail, 'config' | 'state' | 'created'>,
  now: number,
): ConsumerCase {
  // A monitor port reports the same configurations as the API, and Jetlab parses only a few of their fields.
  const streamConfig = { ...config, name: consumer.stream_name } as StreamConfig;
  const { consumer_count: consumers, num_subjects: subjects, num_deleted: deleted, last_ts = '', ...counts } = state;
  const sample = { ...counts, first_ts: '', last_ts, consumers, subjects, deleted };
  return caseOfCounters({
    stream: consumer.stream_name,
    consumer: consumer.name,
    config: (consumer.config ?? {}) as ConsumerConfig,
    created: timeOf(consumer.created),
    second: consumerFigures(consumer),
    now,
    streamConfig,
    state,
    flow: { config: streamConfig, created: timeOf(created), first: sample, second: sample, apartMs: 0 },
  });
}
