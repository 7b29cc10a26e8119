import { JetlabError } from '#basics/errors/errors.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { isTransient, retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { readBatch, type Batch } from '../direct-get.ts';
import { readFromLeader } from '../leader-get.ts';
import { requireWhole, type Range } from '../require-whole.ts';
import type { DirectQuery, StoredMessage } from '../stored-message.ts';

const BATCH = 1_000;
const BATCH_BYTES = 8 * 1024 * 1024;
/** How many requests to send to the leader in parallel when direct reads are not available. */
const LANES = 32;
const SILENCE_MS = 20_000;

/** Like `readRange`, and then compares the number of messages with the stream's. @throws JetlabError `read-incomplete` */
export async function* readWholeRange(
  account: AccountSession,
  range: Range,
  signal: AbortSignal | null = null,
): AsyncGenerator<StoredMessage[]> {
  let read = 0;
  for await (const messages of readRange(account, range, signal)) {
    read += messages.length;
    yield messages;
  }
  await requireWhole(account, range, read);
}

/**
 * Yields the messages of a range in order and in batches, without creating a consumer. Uses direct reads if the stream
 * allows them, otherwise one request to the leader per message. During an election, it waits for the new leader. It
 * requests the next batch while the caller works on the current one.
 */
export async function* readRange(
  account: AccountSession,
  range: Range,
  signal: AbortSignal | null = null,
): AsyncGenerator<StoredMessage[]> {
  const { stream, subject, to } = range;
  /**
   * Reads one batch. Resolves with `null` if the direct read has no responders, because the stream has `allow_direct`
   * off or has no leader now.
   */
  const read = (seq: number): Promise<Batch | null> => {
    const from = { seq, ...(subject === null ? {} : { next_by_subj: subject }) };
    const batch = readBatch(account, stream, from, { count: BATCH, maxBytes: BATCH_BYTES, silenceMs: SILENCE_MS }).then(
      (found) => (found.isSure ? found : null),
      (error: unknown) => {
        if (error instanceof JetlabError && isTransient(error)) return null;
        throw error;
      },
    );
    // If the caller stops early, the next batch is never awaited, and its error must not be an unhandled rejection.
    batch.catch(() => undefined);
    return batch;
  };
  let next = read(range.from);
  for (let at = range.from; at <= to;) {
    const batch = await next;
    const { messages, last = messages.at(-1)?.seq } =
      batch === null ? await readByLeader(account, { ...range, from: at }, signal) : { messages: batch.messages };
    if (last === undefined) return;
    at = last + 1;
    if (at <= to) next = read(at);
    const inRange = messages.filter((message) => message.seq <= to);
    if (inRange.length > 0) yield inRange;
  }
}

/**
 * Reads the next messages of a range from the leader, with one request for each. Returns none if there are no more.
 * `last` is the last sequence that was read, even if that message did not match the subject.
 */
async function readByLeader(
  account: AccountSession,
  { stream, subject, from, to }: Range,
  signal: AbortSignal | null,
): Promise<{ messages: StoredMessage[]; last?: number }> {
  const read = (query: DirectQuery) => retryDuringElection(signal, () => readFromLeader(account, stream, query));
  const seqs = Array.from({ length: Math.min(LANES, to - from + 1) }, (_, i) => from + i);
  const found = (await Promise.all(seqs.map((seq) => read({ seq })))).filter((message) => message !== null);
  const wanted = subject === null ? found : found.filter((message) => subjectMatches(message.subject, subject));
  if (wanted.length > 0) return { messages: wanted, last: from + seqs.length - 1 };
  // None of these sequences had a matching message, so ask the leader for the next one.
  const next = await read({ seq: from + seqs.length, next_by_subj: subject ?? '>' });
  return { messages: next === null ? [] : [next] };
}
