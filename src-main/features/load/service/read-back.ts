import { loadMessageId, type AckRange } from '#broker/cluster/load/index.ts';
import { readRange } from '#features/message/service/range/read-range.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import type { RunStatus } from './run-record.ts';

/** The time limit for reading the load's acked messages back. The newest messages are read first. */
const READ_MS = 15_000;
/**
 * The size of the parts in which the stream is read. Only parts that were read in full count, and the overall time
 * limit is checked between them. The first part is small, because a busy machine may read only a few hundred messages a
 * second. A part that was quick doubles the next: without `allow_direct`, each part costs a new consumer.
 */
const PART = { firstMessages: 1_000, maxMessages: 32_000, maxBytes: 16 * 1024 ** 2, quickMs: 1_500 };

interface History {
  /** The stream's first sequence when the change began; `Infinity` if it is not known. */
  firstBefore: number;
  /** Whether the change discarded the stream's only replica, so that the stream's sequences started over. */
  isEmptied: boolean;
}

/**
 * Looks up the load's acked messages in the stream, and counts how many were checked (`acked`) and how many of those
 * are `missing`. Skips messages that a limit or an earlier purge may have deleted, and the oldest if `isTimeUp`.
 * Returns `null` if the stream's settings can delete any message, as work-queue retention does, so that a missing one
 * proves nothing.
 */
export async function countMissing(account: AccountSession, run: RunStatus, ranges: AckRange[], history: History) {
  const { stream, size } = run.plan;
  const { config, state } = await infoOf(account, stream);
  const hasLimit = config.max_msgs > 0 || config.max_bytes > 0 || config.max_age > 0;
  if (config.retention !== 'limits' || config.max_msgs_per_subject > 0 || (hasLimit && history.isEmptied)) return null;
  const maxPartSize = Math.min(PART.maxMessages, Math.ceil(PART.maxBytes / Math.max(1, size)));
  let partSize = Math.min(PART.firstMessages, maxPartSize);
  const lowest = ranges.reduce((min, [, sequence]) => Math.min(min, sequence), Infinity);
  const highest = ranges.reduce((max, [, sequence, count]) => Math.max(max, sequence + count - 1), 0);
  const deadline = performance.now() + READ_MS;
  const counts = { acked: 0, missing: 0 };
  let floor = Math.max(lowest, hasLimit ? state.first_seq : Math.min(state.first_seq, history.firstBefore));
  for (let to = highest; to >= floor;) {
    const startedAt = performance.now();
    if (startedAt >= deadline) return { ...counts, isTimeUp: true };
    const from = Math.max(floor, to - partSize + 1);
    const stored = await readIds(account, stream, Math.max(from, state.first_seq), Math.min(to, state.last_seq));
    // Read the first sequence again, because a limit keeps deleting old messages during the read.
    if (hasLimit) floor = Math.max(floor, (await infoOf(account, stream)).state.first_seq);
    for (const [number, first, count] of ranges) {
      for (let seq = Math.max(first, from, floor); seq < first + count && seq <= to; seq += 1) {
        counts.acked += 1;
        if (stored.get(seq) !== loadMessageId(run.runId, number + seq - first)) counts.missing += 1;
      }
    }
    to = from - 1;
    if (performance.now() - startedAt < PART.quickMs) partSize = Math.min(2 * partSize, maxPartSize);
  }
  return { ...counts, isTimeUp: false };
}

/** The Nats-Msg-Id of each message in a range of sequences. */
async function readIds(account: AccountSession, stream: string, from: number, to: number) {
  const ids = new Map<number, string | undefined>();
  if (from > to) return ids;
  for await (const messages of readRange(
    account,
    { stream, subject: null, from, to },
    { signal: AbortSignal.timeout(READ_MS) },
  )) {
    for (const { seq, headers } of messages) ids.set(seq, headers.find(([name]) => name === 'Nats-Msg-Id')?.[1]);
  }
  return ids;
}

/** Reads the stream's info, with retries: the stream may still be electing a leader when the change has ended. */
export function infoOf(account: AccountSession, stream: string) {
  const context = { request: `the state of ${stream}`, stream };
  return retryDuringElection(AbortSignal.timeout(READ_MS), () => account.api.streamInfo(stream, context));
}
