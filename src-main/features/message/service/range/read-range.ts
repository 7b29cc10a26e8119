import { subjectMatches } from '#basics/subject/subject.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { asRaw } from '../decode-message.ts';
import { readFromLeader } from '../leader-get.ts';
import type { DirectQuery, RawMessage, Servers, StoredMessage } from '../stored-message.ts';
import { RangeConsumer } from './range-consumer.ts';
import { ReplicaReader } from './replica-reader.ts';
import { requireWhole, type Range } from './require-whole.ts';

const BATCH = { count: 2_000, maxBytes: 8 * 1024 * 1024 };
/** How many requests to send to the leader in parallel. */
const LANES = 64;

interface ReadOptions {
  /** Ends the wait for a leader. */
  signal?: AbortSignal;
  /** `false` if the stream is known to lack `allow_direct`. A login may then lack the permission to try it. */
  allowDirect?: boolean;
}

/** The next messages of a range. `last` is the last sequence that was read, even if it did not match the subject. */
type Part = { messages: RawMessage[]; last?: number };

/** Like `readRange`, and then compares the number of messages with the stream's. @throws JetlabError `read-incomplete` */
export async function* readWholeRange(
  servers: Servers,
  range: Range,
  options: ReadOptions = {},
): AsyncGenerator<StoredMessage[]> {
  let read = 0;
  for await (const messages of readRange(servers, range, options)) {
    read += messages.length;
    yield messages;
  }
  await requireWhole(servers, range, read);
}

/** Like `readRawRange`, with every message decoded. */
export async function* readRange(
  servers: Servers,
  range: Range,
  options: ReadOptions = {},
): AsyncGenerator<StoredMessage[]> {
  for await (const messages of readRawRange(servers, range, options)) yield messages.map((message) => message.decode());
}

/**
 * Yields the messages of a range in order and in batches. It takes the fastest way that the stream allows: direct gets,
 * a temporary consumer, or one request to the leader per message. During an election, it waits for the new leader. It
 * requests the next batch while the caller works on the current one.
 */
export async function* readRawRange(
  servers: Servers,
  range: Range,
  { signal, allowDirect = true }: ReadOptions = {},
): AsyncGenerator<RawMessage[]> {
  const replicas = new ReplicaReader(servers, range, BATCH);
  using consumer = new RangeConsumer(servers, range, BATCH);
  const readPart = async (rest: Range): Promise<Part> => {
    const isDirect = allowDirect && !consumer.isInUse;
    const messages = (isDirect ? await replicas.read(rest.from) : null) ?? (await consumer.read(rest.from));
    return messages === null ? readByLeader(servers, rest, signal ?? null) : { messages };
  };
  const begin = (from: number): Promise<Part> | null => {
    const part = from > range.to ? null : readPart({ ...range, from });
    // If the caller stops early, the next batch is never awaited, and its error must not be an unhandled rejection.
    part?.catch(() => undefined);
    return part;
  };
  for (let next = begin(range.from); next !== null;) {
    const { messages, last = messages.at(-1)?.seq } = await next;
    if (last === undefined) return;
    next = begin(last + 1);
    const inRange = last <= range.to ? messages : messages.filter(({ seq }) => seq <= range.to);
    if (inRange.length > 0) yield inRange;
  }
}

/** Reads the next messages from the leader, with one request for each. Returns none if there are no more. */
async function readByLeader(
  servers: Servers,
  { stream, subject, from, to }: Range,
  signal: AbortSignal | null,
): Promise<Part> {
  const read = (query: DirectQuery) => retryDuringElection(signal, () => readFromLeader(servers, stream, query));
  const seqs = Array.from({ length: Math.min(LANES, to - from + 1) }, (_, i) => from + i);
  const found = (await Promise.all(seqs.map((seq) => read({ seq })))).filter((message) => message !== null);
  const wanted = subject === null ? found : found.filter((message) => subjectMatches(message.subject, subject));
  if (wanted.length > 0) return { messages: wanted.map(asRaw), last: from + seqs.length - 1 };
  // None of these sequences had a matching message, so ask the leader for the next one.
  const next = await read({ seq: from + seqs.length, next_by_subj: subject ?? '>' });
  return { messages: next === null ? [] : [asRaw(next)] };
}
