import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { InputOf } from '#features/contracts.ts';
import { OF_COPY, OWN_READER } from '#features/stream/model/consumer.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { listConsumers } from '#features/stream/service/consumer-requests.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import { findStreams } from '#features/target/service/find-streams.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { destinationsOf, type Letter, type Reader, type RepublishFacts } from '../../model/republish.ts';
import { isGone, messageOf, readLetters, type Advisory, type Captured } from './read-letters.ts';

/** The maximum number of messages in one plan. Each costs a request. */
const MAX_MESSAGES = 1_000;
const AT_ONCE = 16;

/** Reads the chosen dead letters, and the streams and consumers that their messages would reach if republished. */
export async function republishFacts(
  account: AccountSession,
  capture: Captured,
  { stream, consumer, seqs, subject }: InputOf<'deadLetters.plan'>,
): Promise<RepublishFacts> {
  const [all, found] = await Promise.all([
    noticesOf(account, capture, { stream, consumer, seqs }),
    findStreams(account),
  ]);
  const streams = found.infos.map((info) => streamDetail(info).config);
  const isComplete = found.problem === null && found.missing.length === 0;
  const waiting = [...Map.groupBy(all, (advisory) => `${advisory.stream} ${advisory.streamSeq}`).values()] as [
    Advisory,
    ...Advisory[],
  ][];
  const letters: Letter[] = [];
  // Count only the messages that still exist towards the limit. Otherwise advisories about deleted messages could use
  // up the limit every time, leaving nothing to republish.
  for (let there = 0; waiting.length > 0 && there < MAX_MESSAGES;) {
    const some = waiting.splice(0, Math.min(AT_ONCE, MAX_MESSAGES - there));
    const read = await Promise.all(some.map((notices) => letterOf(account, notices, subject)));
    there += read.filter((letter) => letter.subject !== null).length;
    letters.push(...read);
  }
  const subjects = new Set(letters.flatMap((letter) => letter.subject ?? []));
  const reached = new Set(
    [...subjects].flatMap((subject) => destinationsOf(subject, streams).map(({ config }) => config.name)),
  );
  const readers = await Promise.all([...reached].map((name) => readersOf(account, name)));
  return { letters, later: waiting.flat().length, streams, isComplete, readers: new Map(readers.flat()) };
}

/**
 * Reads all selected advisories, sorted by the messages that they are about. For each message, the newest advisory
 * comes first.
 */
export async function noticesOf(
  account: AccountSession,
  capture: Captured,
  { seqs, ...of }: Omit<InputOf<'deadLetters.plan'>, 'subject'>,
): Promise<Advisory[]> {
  const wanted = seqs && new Set(seqs);
  const all: Advisory[] = [];
  for (let before: number | null = Infinity; before !== null;) {
    const page = await readLetters(account, capture, { ...of, before, limit: Infinity });
    all.push(...page.letters.filter(({ streamSeq }) => wanted?.has(streamSeq) ?? true));
    before = page.next;
  }
  return all.toSorted((a, b) => a.streamSeq - b.streamSeq);
}

async function letterOf(
  account: AccountSession,
  notices: [Advisory, ...Advisory[]],
  subject: string | null,
): Promise<Letter> {
  const [newest] = notices;
  const { stream, streamSeq: seq } = newest;
  try {
    const stored = await messageOf(account, newest);
    return { stream, seq, notices, subject: subject ?? stored.subject };
  } catch (error) {
    if (!isGone(error)) throw error;
    return { stream, seq, notices, subject: null };
  }
}

async function readersOf(account: AccountSession, stream: string): Promise<[string, Reader[]][]> {
  const listed = await listConsumers(account, stream, 'LIST').catch(() => null);
  if (listed === null) return [];
  const theirs = listed.map(consumerDetail).filter(({ name }) => !name.startsWith(OWN_READER) && !OF_COPY.test(name));
  return [[stream, theirs.map(({ name, config }) => ({ name, filters: filtersOf(config) }))]];
}
