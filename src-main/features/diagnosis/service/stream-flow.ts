import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { readStream, subjectCounts } from '#features/stream/service/read-stream.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { beganAt, countSequences, startOf, type StreamFlow } from '../model/balance/stream-balance.ts';
import { timeOf } from '../model/format.ts';
import { remarksIn } from '../model/server-remarks.ts';
import { readStored } from './read-stored.ts';
import { optional, SAMPLE_MS } from './servers.ts';

const MAX_SUBJECTS = 10_000;
const MAX_FILTERS = 20;
const MAX_ORIGINS = 10;

/** One reading of a stream. `at` is on the clock of `performance.now()`. */
export interface StreamSample {
  detail: StreamDetail;
  at: number;
}

/** Reads a stream. `info` is the answer as the server sent it, and `remarks` has the errors in it. */
export async function sampleStream(account: AccountSession, stream: string) {
  const info = await account.api.streamInfo(stream, {
    request: `the state of ${stream}`,
    stream,
    timeoutMs: SAMPLE_MS,
  });
  return { detail: streamDetail(info), at: performance.now(), info, remarks: remarksIn(info) };
}

/** Joins two samples of a stream. Leaves out the description and the metadata, because users share case files. */
export function flowOf(first: StreamSample, second: StreamSample): StreamFlow {
  const { description: _, metadata: __, ...config } = second.detail.config;
  const created = timeOf(second.detail.created);
  return {
    config,
    created,
    first: first.detail.state,
    second: second.detail.state,
    apartMs: second.at - first.at,
    ...(created !== timeOf(first.detail.created) && { isRecreated: true }),
  };
}

/**
 * Reads the stream a second time, and computes an upper bound for the number of messages that have ever matched the
 * consumer's filter.
 */
export async function readAgain(account: AccountSession, first: StreamSample, consumer: ConsumerDetail) {
  const { config, state } = first.detail;
  const filters = filtersOf(consumer.config);
  const isCountable = filters.length > 0 && filters.length <= MAX_FILTERS && state.subjects <= MAX_SUBJECTS;
  // Count the matching messages before reading the stream's state. A message that is removed in between then counts in
  // both `stored` and `gone`, so `everMatching` can be too high but never too low.
  const stored = isCountable ? await optional(countMatching(account, config.name, filters), null) : null;
  const detail = await optional(readStream(account, config.name), null);
  if (detail === null) return {};
  const { gone } = countSequences(detail.state, startOf(config));
  return {
    flow: flowOf(first, { detail, at: performance.now() }),
    everMatching: stored === null ? null : stored + gone,
  };
}

/** How many stored messages match the filters; `null` if they have too many subjects to count. */
export async function countMatching(account: AccountSession, stream: string, filters: readonly string[]) {
  const counted = await Promise.all(filters.map((filter) => subjectCounts(account, stream, filter)));
  if (counted.some(({ whole }) => !whole)) return null;
  return counted.flatMap(({ counts }) => [...counts.values()]).reduce((sum, item) => sum + item, 0);
}

/**
 * The sequence of the first message stored since a time, or one more than the last sequence if there is none. `null`
 * for a mirror, whose messages keep the timestamps of its origin, and for a restored stream, whose consumers can be
 * older than they report.
 */
export async function firstSeqSince(account: AccountSession, { config, state, created }: StreamDetail, time: string) {
  if (config.mirror != null || beganAt({ created: timeOf(created), second: state }) === null) return null;
  if (state.messages === 0 || Date.parse(state.last_ts) < Date.parse(time)) return state.last_seq + 1;
  if (Date.parse(state.first_ts) > Date.parse(time)) return state.first_seq;
  return (await readStored(account, config.name, { start_time: time }))?.seq ?? state.last_seq + 1;
}

/** The configurations of the streams that this stream mirrors or sources, recursively. */
export async function originsOf(
  account: AccountSession,
  config: StreamConfig,
  known = new Map<string, StreamConfig>(),
) {
  for (const { name, external } of [...(config.mirror ? [config.mirror] : []), ...(config.sources ?? [])]) {
    if (external || known.has(name) || known.size >= MAX_ORIGINS) continue;
    const origin = await readStream(account, name).catch(() => null);
    if (origin === null) continue;
    known.set(name, origin.config);
    await originsOf(account, origin.config, known);
  }
  return known;
}
