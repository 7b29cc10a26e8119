import { isJetlabError } from '#basics/errors/errors.ts';
import { readBatch } from '#features/message/service/direct-get.ts';
import { readFromLeader } from '#features/message/service/leader-get.ts';
import { readRange } from '#features/message/service/range/read-range.ts';
import type { Range } from '#features/message/service/range/require-whole.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { CopyPlan } from '../../model/copy.ts';

/**
 * Returns the range of sequences that a copy plan selects in a stream. Works with every server version. Each end of the
 * range takes about 20 requests to find, unless it is the stream's first or last sequence.
 *
 * @param max the maximum number of messages; `null` is no limit
 */
export async function wantedRange(
  account: AccountSession,
  { config, state }: StreamDetail,
  { subject, since, until }: Pick<CopyPlan, 'subject' | 'since' | 'until'>,
  max: number | null,
): Promise<Range> {
  const first = Math.max(1, state.first_seq);
  const after = state.last_seq + 1;
  const { name: stream } = config;
  const at = (time: number) =>
    firstSequence(first, after, async (seq) => {
      const { message } = await readNextFrom(account, { stream, seq, subject: null });
      return message === null || Date.parse(message.time) >= time;
    });
  const from = since === null ? first : await at(since);
  const range = { stream, subject, from, to: (until === null ? after : await at(until)) - 1 };
  const isWhole = subject === null && state.deleted === 0;
  if (max === null || range.from > range.to) return range;
  if (isWhole) return { ...range, from: Math.max(range.from, range.to - max + 1) };
  return { ...range, from: max === 0 ? range.to + 1 : await newestFrom(account, range, max) };
}

/** The first sequence of the newest `max` messages of a range. */
async function newestFrom(account: AccountSession, range: Range, max: number): Promise<number> {
  const countFrom = async (seq: number) => (await readNextFrom(account, { ...range, seq })).count;
  if ((await countFrom(range.from)) === null) return readNewestFrom(account, range, max);
  const later = (await countFrom(range.to + 1)) ?? 0;
  return firstSequence(range.from, range.to + 1, async (seq) => ((await countFrom(seq)) ?? 0) - later <= max);
}

/**
 * The fallback of `newestFrom` for when the server returns no message count: before 2.11, and for streams without
 * direct reads. Reads backwards, in growing steps.
 */
async function readNewestFrom(account: AccountSession, range: Range, max: number): Promise<number> {
  let { to } = range;
  let missing = max;
  for (let width = max; to >= range.from; width *= 2) {
    const from = Math.max(range.from, to - width + 1);
    const found: number[] = [];
    for await (const messages of readRange(account, { ...range, from, to })) {
      for (const { seq } of messages) found.push(seq);
    }
    if (found.length >= missing) return found.at(-missing) ?? from;
    missing -= found.length;
    to = from - 1;
  }
  return range.from;
}

/**
 * Uses binary search to find the first sequence, at or after `from`, for which `isThere` is true. `after` is the
 * exclusive end of the search, and is returned if there is no such sequence.
 */
async function firstSequence(from: number, after: number, isThere: (seq: number) => Promise<boolean>): Promise<number> {
  let [low, high] = [from, after];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (await isThere(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/**
 * Returns the next message at or after a sequence, and the number of messages from there on. The number is `null` if
 * the server returns no count.
 */
async function readNextFrom(
  account: AccountSession,
  { stream, seq, subject }: { stream: string; seq: number; subject: string | null },
): Promise<{ message: StoredMessage | null; count: number | null }> {
  const query = { seq, next_by_subj: subject ?? '>' };
  try {
    const { messages, pending } = await readBatch(account, stream, query, { count: 1 });
    const count = pending === null ? null : messages.length + pending;
    return { message: messages[0] ?? null, count };
  } catch (error) {
    // A direct read has no responders if the stream does not allow direct reads. Then read from the leader instead.
    if (!isJetlabError(error, 'no-leader')) throw error;
    return { message: await readFromLeader(account, stream, query), count: null };
  }
}
