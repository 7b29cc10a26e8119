import { formatLength } from '#basics/text/elapsed.ts';
import {
  isKeyWrite,
  isObjectChunk,
  isObjectWrite,
  isSettled,
  mayNeedRetry,
  shapeOf,
  TIMELY_MS,
  type Sent,
  type Delivery,
} from '../../program/model/ledger.ts';
import { changedRetryFinder, MAY_BE_RETRIED } from './changed-retries.ts';
import { judgeSetAside } from './dead-letters.ts';
import { isInPeriod, killAfter, type Evidence, type StoredEntry, type StreamReading } from './evidence.ts';
import { judgeBackoff, usualAckMs } from './judge-backoff.ts';
import { addLost, isReplaced } from './judge-work.ts';
import { calledPublishersOf, storedIn, type Message } from './messages.ts';
import type { Tally } from './tally.ts';
import type { WorkRecords, Result } from './work-records.ts';

/** The longest time that a message published without a reply subject takes to reach its stream. */
const IN_TRANSIT_MS = 2_000;
/** Of more answers to one input, a story has the first and the last. */
const MAX_TOLD = 5;

/**
 * Finds published messages that were lost, stored twice or stored out of order.
 *
 * @param evidence.counted the messages whose stored copies `judgeWork` has already judged
 */
export function judgePublishes(
  all: readonly Message[],
  evidence: Evidence & { records: WorkRecords; counted: ReadonlySet<Message> },
  tally: Tally,
): void {
  const stored = storedIn(evidence.streams, evidence.ledger.taken);
  const whole = new Set(evidence.streams.filter((stream) => isWhole(stream, stored, evidence)).map(({ name }) => name));
  const taken = evidence.ledger.taken.filter((taken) => taken.hasArrived && evidence.programs.includes(taken.program));
  const messages = all.filter(({ first }) => isInPeriod(first.at, evidence));
  const gone = judgeGone(all, stored, evidence, tally);
  const called = calledPublishersOf(evidence);
  const hasChangedRetry = changedRetryFinder(evidence.ledger.sent);
  const ackMs = usualAckMs(evidence.ledger.sent);
  for (const message of messages) {
    if (gone.has(message)) continue;
    if (message.sequences.length > 1 && !evidence.counted.has(message)) judgeCopies(message, tally);
    judgeBackoff(message, ackMs, tally);
    const results = evidence.records.results.get(message.attempts.at(-1) ?? message.first);
    // Look for a retry with a changed payload only if the publish is not a worker's result. Results are matched to
    // their inputs, so their retries are recognised even if the payload has changed.
    const mayBeRetried = results === undefined && hasChangedRetry(message);
    if (message.attempts.some(isSettled)) {
      if (mayBeRetried) tally.cannotTell(MAY_BE_RETRIED);
      continue;
    }
    const known = { ...evidence, taken, called, isWhole: whole.has(message.stream), mayBeRetried };
    for (const result of results ?? [undefined]) judgeUnsettled(message, result, known, tally);
  }
  judgeOrder(messages, tally);
}

/**
 * Returns the acked messages that are no longer in their stream, including those from before the judged period. Such a
 * message is reported as a mistake only if the loss falls within the judged period. The time of the loss is when the
 * stream began to reuse old sequences or, if that is unknown, when the message was published.
 */
function judgeGone(all: readonly Message[], stored: Map<string, Stored>, e: Evidence, tally: Tally): Set<Message> {
  const gone = new Set<Message>();
  for (const reading of e.streams) {
    const resets = resetsOf(reading.name, e.ledger.sent);
    for (const message of all) {
      const acked = message.attempts.findLast(({ answer, sequence }) => answer === 'stored' && sequence !== null);
      if (message.stream !== reading.name || acked === undefined) continue;
      const reset = resets.find(({ at, sequence }) => at > acked.at && (sequence ?? 0) <= (acked.sequence ?? 0));
      if (reset === undefined && !isGone(acked, reading, stored.get(reading.name))) continue;
      gone.add(message);
      if (!isInPeriod(reset?.at ?? acked.at, e)) continue;
      tally.add('gone-after-ack', acked, `${reading.name} acked it, and has gone back to an earlier sequence since.`);
    }
  }
  return gone;
}

/**
 * Finds the points at which a stream's sequence went back. Returns the publishes that were stored at or below a
 * sequence that the stream had already acked.
 */
function resetsOf(stream: string, sent: readonly Sent[]): Sent[] {
  const resets: Sent[] = [];
  let highest: Sent | undefined;
  for (const attempt of sent) {
    if (attempt.stream !== stream || attempt.answer !== 'stored' || attempt.sequence === null) continue;
    const isLower = attempt.sequence <= (highest?.sequence ?? 0);
    const isReset = isLower && (highest?.answeredAt ?? Infinity) < attempt.at;
    if (isReset) resets.push(attempt);
    if (isReset || !isLower) highest = attempt;
  }
  return resets;
}

type Stored = Map<number, StoredEntry> | undefined;

/**
 * Whether Jetlab knows which message is at each sequence that the stream assigned in the judged period. Only then can
 * Jetlab conclude that a message it did not find was never stored.
 */
function isWhole(reading: StreamReading, stored: Map<string, Stored>, { ledger }: Evidence): boolean {
  const known = new Set(stored.get(reading.name)?.keys());
  for (const { stream, sequence } of ledger.sent) if (stream === reading.name && sequence !== null) known.add(sequence);
  const inRange = [...known].filter((sequence) => sequence > reading.after && sequence <= reading.lastSequence);
  return reading.reachesBack && inRange.length === reading.lastSequence - reading.after;
}

/**
 * Whether an acked message has disappeared: the stream now ends before its sequence, or has another payload there. That
 * happens when a memory stream or a rolled-back stream reuses its sequences. An empty payload is not compared, because
 * the server writes the payload of a counter itself.
 */
function isGone({ sequence, print, size }: Sent, { lastSequence }: StreamReading, stored: Stored): boolean {
  const entry = stored?.get(sequence ?? 0);
  return (sequence ?? 0) > lastSequence || (entry !== undefined && size > 0 && entry.print !== print);
}

function judgeCopies({ first, attempts, stream, sequences, repeatedFor }: Message, tally: Tally): void {
  const copies = `${stream} has it as ${sequences.map((sequence) => `#${sequence}`).join(' and ')}.`;
  if (repeatedFor !== null) {
    const did = `It got this message again, and published its result on ${first.subject} a second time. ${copies}`;
    return tally.add('work-repeated', repeatedFor, did);
  }
  const ids = new Set(attempts.map(({ id }) => id));
  const [kind, how] = ids.has(null)
    ? (['retry-without-id', 'without a Nats-Msg-Id'] as const)
    : ids.size > 1
      ? (['retry-with-new-id', 'with another Nats-Msg-Id'] as const)
      : (['retry-too-late', `when ${stream} had forgotten its id`] as const);
  const after = formatLength((attempts.at(-1)?.at ?? 0) - first.at);
  const cause = mayNeedRetry(first) ? 'It had no ack, and' : 'A later publish failed, and it';
  const did = `${cause} sent the message again after ${after}, ${how}. ${copies}`;
  tally.add(kind, { ...first, stream, sequence: sequences[0] ?? null }, did);
}

/**
 * Judges a message for which the program has no ack.
 *
 * @param result ties the message to an input, if it has one
 */
function judgeUnsettled(
  message: Message,
  result: Result | undefined,
  e: Evidence & { taken: Delivery[]; called: ReadonlySet<string>; isWhole: boolean; mayBeRetried: boolean },
  tally: Tally,
): void {
  const last = message.attempts.at(-1) ?? message.first;
  const isStored = message.sequences.length > 0;
  if (last.reply === null && isStored) return;
  const work = result?.match.by === 'guess' ? undefined : result;
  if (work ? isReplaced(work.match, work.entry, work.record) && !isStored : isOverwritten(last, e)) return;
  // Skip the result of an unfinished input: the input will be redelivered, and `judgeWork` judges what happens then.
  if (work && !work.entry.isFinished) return;
  if (work && !isStored && judgeSetAside(work.entry, message.stream, work.record, tally)) return;
  // If a KV write is stored, and the worker has acked or rejected its input without getting the write's ack, do not
  // wait for a retry of the write.
  if (isStored && isKeyWrite(last) && (work?.entry.last.repliedAt ?? 0) > last.at + TIMELY_MS) return;
  const killedAt = killAfter(last.at, e);
  const wasKilled = killedAt !== null && killedAt - last.at < e.patienceMs;
  // A killed publisher cannot retry, so the missing message is normally not its mistake. There are two exceptions: a
  // worker that had already finished the input, and a service that had already reported success to its caller.
  const mustSurviveKill = wasKilled && result === undefined && e.called.has(last.program);
  if (wasKilled && !mustSurviveKill && (isStored || result === undefined)) return;
  // A publish that failed during a failed call is not a mistake, because the caller knows of the failure. After a kill,
  // use the time of the message's first attempt to find its call. The last attempt would mislead: a retry for an
  // earlier, successful call could happen during the failed call by chance.
  const calledAt = mustSurviveKill ? message.first.at : last.at;
  if (e.failedCalls?.some((call) => isInPeriod(calledAt, call)) && result === undefined) return;
  if (mustSurviveKill && mayBeSentAgain(message, killedAt, e))
    return tally.cannotTell('whether it was sent again: after the crash, another payload repeats an id of it');
  if (mustSurviveKill && isStored) return;
  const waited = e.now - (last.reply === null ? last.at : Math.max(last.at, e.to));
  if (waited < (last.reply === null ? IN_TRANSIT_MS : e.patienceMs)) {
    tally.open++;
    return;
  }
  const isUnclear = message.isOneOfEquals && last.reply !== null && work === undefined && !isKeyWrite(last);
  if (isUnclear && !(isStored && result))
    return tally.cannotTell('whether it was sent again: the program sends equal messages without a Nats-Msg-Id');
  if (e.mayBeRetried) return tally.cannotTell(MAY_BE_RETRIED);
  if (isStored) return;

  const neverArrived = message.attempts.every(
    (attempt) => attempt.answer === 'refused' || attempt.trip === 'program.lose-publish',
  );
  if (!neverArrived && !e.isWhole) {
    return tally.cannotTell(`whether ${message.stream} stored it: Jetlab could not read all messages of that time`);
  }
  // Blame the loss on a kill only if the publish asked for an ack. A publish without a reply subject would have been
  // lost even without the kill.
  if (work && ((wasKilled && last.reply !== null) || work.entry.last !== work.match.delivery))
    return addLost(work.entry, `on ${last.subject}`, wasKilled && work.entry.last === work.match.delivery, tally);
  if (mustSurviveKill) {
    const did = `It was killed before this message was stored, and no call failed then. It did not send it again within ${formatLength(e.now - killedAt)}. Jetlab cannot count what it had not begun to publish.`;
    return tally.add('not-sent-after-crash', last, did);
  }
  if (!work && (wasKilled || e.taken.some((taken) => isDoneAgain(taken, message.first, e.taken)))) {
    return tally.cannotTell('whether it was replaced: the program was working on a message that it got again');
  }
  const input = work?.entry.last;
  const replies = work?.entry.arrived.map(({ reply }) => reply ?? 'nothing') ?? [];
  const answers = (replies.length > MAX_TOLD ? [...replies.slice(0, 2), '…', ...replies.slice(-2)] : replies).join(
    ', ',
  );
  const finished = input?.reply ? ` It answered its input, ${input.stream} #${input.sequence}, with ${answers}.` : '';
  const consumer = e.consumers.find(({ stream, name }) => stream === input?.stream && name === input.consumer);
  const isLastNak = input?.reply === 'nak' && input.attempt === consumer?.maxDeliver;
  const limit = isLastNak ? ` That was its last delivery, because max_deliver is ${input.attempt}.` : '';
  const isCovered = input?.reply === 'nak' && !isLastNak && consumer?.ackPolicy === 'all';
  const covered = isCovered ? ' With ack_policy all, its next ack has acked that input too.' : '';
  const tries = message.attempts.length;
  const gaveUp =
    tries > 1
      ? `It tried ${tries} times in ${formatLength(last.at - message.first.at)}, and not again`
      : 'It did not send it again';
  const end = `${gaveUp} within ${formatLength(e.now - last.at)}.${finished}${limit}${covered}`;
  if (last.reply === null) {
    tally.add('no-ack-asked', last, `It published without asking for an ack. The message is not in ${message.stream}.`);
  } else if (last.answer === 'refused') {
    tally.add('refusal-ignored', last, `The publish was refused: ${last.reason ?? 'no reason'}. ${end}`, tries);
  } else {
    tally.add('not-sent-again', last, `It had no answer, and the message is not in ${message.stream}. ${end}`, tries);
  }
}

/**
 * Whether the program will repeat this publish: it published while handling `delivery`, never acked that delivery, and
 * got the message again later.
 */
function isDoneAgain(delivery: Delivery, { at }: Sent, taken: readonly Delivery[]): boolean {
  if (
    delivery.at > at ||
    delivery.reply === 'ack' ||
    delivery.reply === 'term' ||
    (delivery.repliedAt ?? Infinity) < at
  )
    return false;
  return taken.some(
    (later) => later.at > at && later.stream === delivery.stream && later.sequence === delivery.sequence,
  );
}

/**
 * Whether the message may have been sent again after the kill. That is suspected if a later publish with the same
 * subject pattern contains an id, such as an order number, that occurred only in this message before the kill.
 */
function mayBeSentAgain({ first, attempts }: Message, killedAt: number, { ledger }: Evidence): boolean {
  const own = new Set(first.marks?.filter((mark) => mark > 0));
  for (const sent of ledger.sent) {
    if (sent.program !== first.program || attempts.includes(sent)) continue;
    const shared = sent.marks?.filter((mark) => own.has(mark)) ?? [];
    if (shared.length === 0 || shapeOf(sent.subject) !== shapeOf(first.subject)) continue;
    if (sent.at > killedAt) return true;
    for (const mark of shared) own.delete(mark);
  }
  return false;
}

/**
 * Whether the program later wrote the same KV key or object again and got an answer, so that `write` no longer matters.
 * Chunks of an object are compared by content, because each put sends them on a new subject.
 */
function isOverwritten(write: Sent, { ledger }: Evidence): boolean {
  const isChunk = isObjectChunk(write);
  if (!isChunk && !isKeyWrite(write) && !isObjectWrite(write)) return false;
  const isSame = (sent: Sent) =>
    isChunk
      ? sent.print === write.print && sent.subject !== write.subject && isObjectChunk(sent)
      : sent.subject === write.subject;
  return ledger.sent.some(
    (sent) => sent.at > write.at && sent.program === write.program && isSame(sent) && isSettled(sent),
  );
}

/**
 * Finds messages that were stored out of order. Only a retried message can be out of order, because one connection
 * keeps the order of its messages.
 */
function judgeOrder(messages: readonly Message[], tally: Tally): void {
  const earliestLater = new Map<string, number>();
  const overtaken: [Message, number][] = [];
  for (const message of messages.toReversed()) {
    const [sequence] = message.sequences;
    if (sequence === undefined) continue;
    const key = `${message.first.program} ${message.first.subject}`;
    const later = earliestLater.get(key) ?? Infinity;
    if (later < sequence && message.attempts.length > 1) overtaken.push([message, later]);
    earliestLater.set(key, Math.min(later, sequence));
  }
  for (const [{ first, stream, sequences }, later] of overtaken.toReversed()) {
    const did = `It went on before this message was stored. A later one on the same subject is ${stream} #${later}.`;
    tally.add('retry-overtaken', { ...first, stream, sequence: sequences[0] ?? null }, did);
  }
}
