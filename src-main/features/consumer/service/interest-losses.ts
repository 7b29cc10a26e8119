import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { readBatch } from '#features/message/service/direct-get.ts';
import { readFromLeader } from '#features/message/service/leader-get.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { listConsumers } from '#features/stream/service/consumer-requests.ts';
import { readStream, subjectCounts } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import {
  fateAfter,
  MAX_NAMED,
  turningPoints,
  type Fate,
  type InterestedConsumer,
  type InterestChange,
  type InterestLosses,
  type KeepingStream,
} from '../model/retained.ts';

/**
 * The maximum number of subjects for which lost messages are counted exactly. Each subject needs at least one request.
 */
const MAX_SUBJECTS = 200;
const MAX_STEPS = 200;
const WITHIN_MS = 3_000;

/**
 * How many messages the stream would delete because of a change of a consumer. `null` if none.
 *
 * @param had the previous filters, if another tool has already made the change
 * @throws JetlabError `stream-not-found`, `no-leader` …
 */
export async function interestLosses(
  account: AccountSession,
  stream: string,
  change: InterestChange,
  had?: readonly string[],
): Promise<InterestLosses | null> {
  const { config, state } = await readStream(account, stream);
  const { retention = 'limits' } = config;
  if (retention === 'limits' || state.messages === 0) return null;
  const consumers = (await listConsumers(account, stream, 'LIST'))
    .map(consumerDetail)
    .map((item) => (had && item.name === change.name ? withFilters(item, had) : item));
  const changed = consumers.find(({ name }) => name === change.name);
  if (changed === undefined || (change.kind === 'filter' && isSame(filtersOf(changed.config), change.filters)))
    return null;
  const interested = await Promise.all(
    consumers.map(async (consumer) => toInterestedConsumer(consumer, consumer === changed ? account : null)),
  );
  const kept: KeepingStream = { retention, lastSeq: state.last_seq, keepers: interested };
  const fate = fateAfter(kept, change);
  // A range before the first message is empty, also if there is no time to count it.
  const points = [...turningPoints(kept, change).filter((seq) => seq >= state.first_seq), state.last_seq];
  const until = performance.now() + WITHIN_MS;
  const found = { least: 0, most: 0, subjects: new Set<string>() };
  const add = (subject: string, what: Fate, min: number, max: number): void => {
    if (what === 'kept' || max === 0) return;
    if (what === 'deleted') found.least += min;
    found.most += max;
    found.subjects.add(subject);
  };
  let counted = 0;
  const { counts, whole } = await subjectCounts(account, stream, '>');
  for (const [subject, total] of counts) {
    const fates = points.map((seq) => fate({ seq, subject }));
    const [first = 'kept'] = fates;
    if (fates.every((fate) => fate === first)) {
      add(subject, first, total, total);
      continue;
    }
    const isCounted = counted < MAX_SUBJECTS && performance.now() < until;
    counted += 1;
    // `points` splits the stream into ranges in which the subject's messages all have the same fate. Count the
    // subject's messages in each range. `before` is the count up to the end of the previous range.
    let before = 0;
    for (const [i, seq] of points.entries()) {
      const after =
        seq === state.last_seq
          ? 0
          : isCounted
            ? await countAfter(account, { stream, subject, seq, total, config })
            : null;
      const upTo = after === null ? null : total - after;
      add(subject, fates[i] ?? 'kept', upTo === null ? 0 : upTo - before, (upTo ?? total) - before);
      before = upTo ?? before;
    }
  }
  if (found.most === 0) return null;
  if (!whole) found.most = state.messages;
  return {
    least: Math.min(found.least, state.messages),
    most: Math.min(found.most, state.messages),
    subjects: [...found.subjects].toSorted().slice(0, MAX_NAMED),
    isAtOnce: retention === 'interest',
  };
}

function withFilters(consumer: ConsumerDetail, filters: readonly string[]): ConsumerDetail {
  return { ...consumer, config: { ...consumer.config, filter_subject: '', filter_subjects: [...filters] } };
}

function isSame(some: readonly string[], others: readonly string[]): boolean {
  return some.length === others.length && some.every((item) => others.includes(item));
}

/**
 * @param account the session for looking up the consumer's next message. Pass `null` to skip that lookup, which only
 * the changed consumer needs
 */
async function toInterestedConsumer(
  { stream, name, config, figures }: ConsumerDetail,
  account: AccountSession | null,
): Promise<InterestedConsumer> {
  const { delivered, ack_floor: floor } = figures;
  const filters = filtersOf(config);
  const waiting =
    account === null || figures.num_pending === 0
      ? []
      : await Promise.all(
          (filters.length === 0 ? ['>'] : filters).map((filter) =>
            readFromLeader(account, stream, { seq: delivered.stream_seq + 1, next_by_subj: filter }),
          ),
        );
  const next = waiting.flatMap((message) => message?.seq ?? []);
  return {
    name,
    filters,
    delivered: delivered.stream_seq,
    ackFloor: floor.stream_seq,
    inFlight: figures.num_ack_pending,
    redelivered: config.max_deliver === 1 ? null : figures.num_redelivered,
    next: next.length === 0 ? null : Math.min(...next),
  };
}

/** Number of messages of a subject after a sequence; `null` if that needs too many requests. */
async function countAfter(
  account: AccountSession,
  options: {
    stream: string;
    subject: string;
    seq: number;
    total: number;
    config: { allow_direct?: boolean | undefined };
  },
): Promise<number | null> {
  const from = { seq: options.seq + 1, next_by_subj: options.subject };
  if (options.config.allow_direct === true) {
    const { messages, pending } = await readBatch(account, options.stream, from, { count: 1 });
    if (pending !== null) return messages.length + pending;
  }
  if (options.total > MAX_STEPS) return null;
  let after = 0;
  for (let next = await readFromLeader(account, options.stream, from); next !== null; after += 1)
    next = await readFromLeader(account, options.stream, { ...from, seq: next.seq + 1 });
  return after;
}
