import { subjectMatches } from '#basics/subject/subject.ts';
import {
  isKeyWrite,
  isSettled,
  mayNeedRetry,
  shapeOf,
  TIMELY_MS,
  wasFine,
  type Sent,
  type Delivery,
} from '../../program/model/ledger.ts';
import type { Evidence, StoredEntry, StreamReading } from './evidence.ts';

/**
 * Two publishes whose payloads differ only in time stamps can count as a publish and its retry only if they are at most
 * this far apart.
 */
const STAMPED_RETRY_MS = 30_000;

/** One message that a program publishes to a stream, with all its attempts: the first publish and any retries. */
export interface Message {
  first: Sent;
  /** Oldest first, including `first`. */
  attempts: Sent[];
  stream: string;
  /** The sequences at which the stream stores or stored the message, in order. */
  sequences: number[];
  /** The attempts that the stream stored, with the sequence of each. */
  copies: Map<Sent, number>;
  /**
   * True if the message has no Nats-Msg-Id and the program deliberately sends identical messages. A new message then
   * cannot be told from a retry.
   */
  isOneOfEquals: boolean;
  /** The redelivery that made the program publish this message again, although the stream had already acked it. */
  repeatedFor: Delivery | null;
}

/**
 * Groups the recorded publishes into messages, so that a message and its retries count once. Two publishes are one
 * message if they have the same Nats-Msg-Id. They are also one message if they have the same subject and payload apart
 * from time stamps. The exception is content that the program repeats even after a successful publish: those repeats
 * are deliberate, so each is a new message.
 */
export function messagesOf(evidence: Evidence): Message[] {
  const { ledger, streams, programs, starts = [] } = evidence;
  const sent = ledger.sent.filter(({ program }) => programs.includes(program));
  const again = redeliveriesOf(ledger.taken, programs);
  const streamOf = streamFinder(sent, streams);
  const forStreams = sent.filter((sent) => sent.answer !== 'service' && streamOf(sent) !== null);
  const keyOf = (hash: 'print' | 'gist') => (attempt: Sent) =>
    `${attempt.program} ${hash} ${starts.findLastIndex((at) => at < attempt.at)} ${attempt.subject} ${attempt[hash]}`;
  const called = calledPublishersOf(evidence);
  const [contentOf, gistOf] = [keyOf('print'), keyOf('gist')];
  const equals = new Set(repeatsIn(forStreams, again, contentOf).map(contentOf));
  const stamped = forStreams.filter((attempt) => attempt.gist !== null && attempt.gist !== attempt.print);
  // Find the streams whose messages normally differ only in their time stamps, such as sensor readings. In those
  // streams, a message that differs from an earlier message only in its time stamps does not count as a retry.
  const withReadings = new Set(repeatsIn(stamped, again, gistOf).map(streamOf));
  const isStamped = new Set(stamped.filter((attempt) => !isKeyWrite(attempt) && !withReadings.has(streamOf(attempt))));
  const messages: Message[] = [];
  const known = new Map<string, Message>();
  for (const attempt of forStreams) {
    const stream = streamOf(attempt) ?? '';
    const byId = attempt.id === null ? [] : [`${attempt.program} id ${stream} ${attempt.id}`];
    const isEqual = equals.has(contentOf(attempt));
    const keys = isEqual ? byId : [...byId, contentOf(attempt)];
    let message = keys.map((key) => known.get(key)).find((message) => message !== undefined);
    if (isStamped.has(attempt)) {
      keys.push(gistOf(attempt));
      const similar = known.get(gistOf(attempt));
      const last = similar?.attempts.at(-1);
      if (last && mayNeedRetry(last) && attempt.at - last.at < STAMPED_RETRY_MS) message ??= similar;
    }
    if (message === undefined) {
      const isOneOfEquals = isEqual && attempt.id === null;
      const copies = new Map<Sent, number>();
      message = { first: attempt, attempts: [], stream, sequences: [], copies, isOneOfEquals, repeatedFor: null };
      messages.push(message);
    }
    const settled = message.attempts.find(isSettled);
    if (settled !== undefined && attempt.answer !== 'duplicate')
      message.repeatedFor ??= between(again, settled, attempt);
    message.attempts.push(attempt);
    for (const key of keys) known.set(key, message);
    const restart = called.has(attempt.program) && !isEqual ? starts.find((at) => at > attempt.at) : undefined;
    if (restart === undefined || isSettled(attempt) || attempt.reply === null) continue;
    // The restarted program must send this message again, so an equal publish after the restart also counts as its
    // retry.
    const owed = { ...attempt, at: restart + 1 };
    known.set(contentOf(owed), message);
    if (isStamped.has(attempt)) known.set(gistOf(owed), message);
  }
  assignSequences(messages, ledger.sent, storedIn(streams, ledger.taken));
  return messages;
}

/**
 * The programs that get their work from callers, not from a consumer. Nothing redelivers that work after a crash, so
 * the programs must persist it themselves.
 */
export function calledPublishersOf({ hasCallers, programs, ledger }: Evidence): Set<string> {
  const workers = new Set(ledger.taken.flatMap(({ program, reply }) => (reply === null ? [] : program)));
  return new Set(hasCallers ? programs.filter((program) => !workers.has(program)) : []);
}

/** The redeliveries that reached these programs. */
export function redeliveriesOf(taken: readonly Delivery[], programs: readonly string[]): Delivery[] {
  return taken.filter(({ attempt, hasArrived, program }) => attempt > 1 && hasArrived && programs.includes(program));
}

/**
 * Returns every message known to have been stored: the messages that the streams contain now, and the messages that
 * consumers delivered but that have since been deleted.
 */
export function storedIn(streams: readonly StreamReading[], taken: readonly Delivery[]) {
  const stored = new Map(
    streams.map(({ name, entries }) => [name, new Map(entries.map((entry) => [entry.sequence, entry]))]),
  );
  for (const item of taken)
    if (!stored.get(item.stream)?.has(item.sequence)) stored.get(item.stream)?.set(item.sequence, item);
  return stored;
}

/**
 * Returns a function that finds the stream that a publish went to. It prefers the stream named in the ack of a publish
 * on the same subject. That gives the correct stream even if a subject mapping changed the subject.
 */
function streamFinder(sent: readonly Sent[], streams: readonly StreamReading[]): (sent: Sent) => string | null {
  const known = new Map<string, string | null>();
  for (const { subject, stream } of sent) if (stream !== null) known.set(subject, stream);
  return ({ subject }) => {
    if (!known.has(subject)) {
      const found = streams.find(({ subjects }) => subjects.some((pattern) => subjectMatches(subject, pattern)));
      known.set(subject, found?.name ?? null);
    }
    return known.get(subject) ?? null;
  };
}

/**
 * Returns the publishes that deliberately repeat the content of an earlier publish: the earlier one had succeeded, and
 * no redelivery came in between. A program that resends a whole batch after one message failed also repeats successful
 * publishes, but those are retries. So the repeats on a subject pattern are left out if all of them lie between a
 * failed publish and its retry.
 */
function repeatsIn(sent: readonly Sent[], again: readonly Delivery[], contentOf: (sent: Sent) => string): Sent[] {
  const before = new Map<string, Sent>();
  const repeats: [earlier: Sent, later: Sent][] = [];
  const next = new Map<Sent, Sent>();
  for (const attempt of sent) {
    const content = contentOf(attempt);
    const earlier = before.get(content);
    before.set(content, attempt);
    if (earlier === undefined) continue;
    next.set(earlier, attempt);
    if (attempt.id !== null && attempt.id === earlier.id) continue;
    // A repeated put to a KV key counts as a new message and not as a retry, because putting the same value again
    // changes nothing.
    if (isKeyWrite(attempt) || (!mayNeedRetry(earlier) && between(again, earlier, attempt) === null))
      repeats.push([earlier, attempt]);
  }
  const kindOf = ({ program, subject }: Sent) => `${program} ${shapeOf(subject)}`;
  const retried = Map.groupBy(
    [...next].filter(([attempt]) => !wasFine(attempt) && !isKeyWrite(attempt)),
    ([attempt]) => kindOf(attempt),
  );
  return [...Map.groupBy(repeats, ([, later]) => kindOf(later))].flatMap(([kind, own]) => {
    const followsFailure = ([earlier, later]: [Sent, Sent]) =>
      retried
        .get(kind)
        ?.some(([failed, retry]) => earlier.at < failed.at && failed.at < later.at && later.at < retry.at);
    return own.every(followsFailure) ? [] : own.map(([, later]) => later);
  });
}

/** Finds a redelivery that arrived between two identical publishes, and so may have caused the second publish. */
export function between(again: readonly Delivery[], earlier: Sent, later: Sent): Delivery | null {
  const found = again.filter(({ at }) => at > earlier.at && at < later.at);
  // Prefer the oldest redelivery that was still unacked at the second publish, because the worker was processing that
  // one. A worker that acks before processing has no unacked delivery, so fall back to the last redelivery.
  return found.find(({ repliedAt }) => (repliedAt ?? Infinity) > later.at) ?? found.at(-1) ?? null;
}

/**
 * Sets the stream sequences of each message. Takes them from the acks where possible. The remaining stored messages,
 * which no ack names, are then matched with the publishes that got no ack.
 */
function assignSequences(
  messages: Message[],
  all: readonly Sent[],
  stored: Map<string, Map<number, StoredEntry>>,
): void {
  const named = new Set(
    all.flatMap(({ answer, stream, sequence }) => (answer === 'stored' ? [`${stream} ${sequence}`] : [])),
  );
  const subjects = new Set(all.map(({ subject }) => subject));
  const free = new Map<string, StoredEntry[]>();
  for (const [stream, entries] of stored) {
    for (const entry of [...entries.values()].toSorted((a, b) => a.sequence - b.sequence)) {
      if (named.has(`${stream} ${entry.sequence}`)) continue;
      const key = `${stream} ${entry.print} ${entry.id}`;
      const equal = free.get(key) ?? [];
      if (equal.push(entry) === 1) free.set(key, equal);
    }
  }
  for (const message of messages) {
    const sequences = new Set<number>();
    for (const attempt of message.attempts) {
      if (attempt.sequence !== null) sequences.add(attempt.sequence);
      if (attempt.sequence !== null && attempt.answer === 'stored') message.copies.set(attempt, attempt.sequence);
      // Search the stream for a publish whose sequence is unknown: it got no ack, or only the ack of its whole batch.
      const isUnplaced = attempt.answer === null || (attempt.answer === 'stored' && attempt.sequence === null);
      // A publish that the link dropped cannot be in the stream.
      if (!isUnplaced || attempt.trip === 'program.lose-publish') continue;
      const equal = free.get(`${message.stream} ${attempt.print} ${attempt.id}`) ?? [];
      // The stored message must have the attempt's subject. A subject that no program has published to is accepted too,
      // because a subject mapping must have produced it.
      const at = equal.findIndex(
        (entry) =>
          entry.at > attempt.at - TIMELY_MS && (entry.subject === attempt.subject || !subjects.has(entry.subject)),
      );
      const [entry] = at < 0 ? [] : equal.splice(at, 1);
      if (entry === undefined) continue;
      sequences.add(entry.sequence);
      message.copies.set(attempt, entry.sequence);
    }
    message.sequences = [...sequences].toSorted((a, b) => a - b);
  }
}
