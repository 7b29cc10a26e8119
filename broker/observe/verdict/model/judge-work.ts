import { formatFew } from '#basics/text/count.ts';
import {
  isKeyWrite,
  isObjectChunk,
  isObjectWrite,
  isSettled,
  hasMaxMarks,
  shapeOf,
  wasFine,
  type Sent,
} from '../../program/model/ledger.ts';
import { judgeSetAside } from './dead-letters.ts';
import { isInPeriod, killAfter, type Evidence } from './evidence.ts';
import type { ResultMatch } from './match-results.ts';
import type { Message } from './messages.ts';
import type { Tally } from './tally.ts';
import {
  combinedOf,
  countBySubject,
  type WorkRecord,
  type WorkRecords,
  type Entry,
  type Output,
} from './work-records.ts';

const UNTIED = 'which results are theirs: the program handles several at once, and its results repeat no id of theirs';
const TOO_MANY_IDS = 'which results are theirs: one result has more ids of inputs than Jetlab reads';

/**
 * Compares each input with its results. Finds work that was done twice, and inputs that were acked although their
 * result is not stored. Returns the messages whose duplicates it has counted, so that they are not counted again.
 */
export function judgeWork({ all }: WorkRecords, evidence: Evidence, tally: Tally): Set<Message> {
  const counted = new Set<Message>();
  for (const record of all) {
    const keys = Map.groupBy(
      record.entries.flatMap(({ matches }) => matches),
      ({ attempt }) => attempt.subject,
    );
    const isShared = ({ attempt, input }: ResultMatch) =>
      keys.get(attempt.subject)?.some((match) => match.input !== input) === true;
    const partlyRead = combinedOf(record.entries).filter(hasMaxMarks);
    const putsObjects = [...keys.keys()].some((subject) => isObjectWrite({ subject }));
    for (const entry of record.entries) {
      if (entry.isTouched && mayBeIn(partlyRead, entry)) {
        if (isInPeriod(entry.last.at, evidence)) tally.cannotTell(TOO_MANY_IDS);
        continue;
      }
      for (const output of record.outputs) {
        const matches = entry.matches.filter(({ message }) => message.stream === output.stream);
        const isMissing = matches.every(isUnresolvedConflict) || (putsObjects && isUnfinishedPut(matches));
        if (isMissing && output.isDue) judgeMissing(entry, { stream: output.stream }, { ...evidence, record }, tally);
        if (!entry.isTouched) continue;
        const subject = isMissing ? undefined : skippedSubject(matches, output);
        if (subject !== undefined)
          judgeMissing(entry, { stream: output.stream, subject }, { ...evidence, record }, tally);
        for (const alike of Map.groupBy(matches, ({ attempt }) => shapeOf(attempt.subject)).values()) {
          const copies = surplusOf(alike, output, isShared);
          if (copies === null) continue;
          // If several inputs share one result and that result is stored twice, count only one mistake. But count a
          // mistake for each input that was itself handled twice.
          const isCounted = copies.every(
            ({ message, delivery }) => counted.has(message) && delivery === copies[0].delivery,
          );
          for (const { message } of copies) counted.add(message);
          if (!isCounted) addRepeat(copies, evidence, tally);
        }
      }
    }
  }
  return counted;
}

/**
 * Whether one of `results` may belong to this input. That is so if the result was published while the program was
 * handling a delivery of the input, and no result has been matched to that delivery.
 */
function mayBeIn(results: readonly Sent[], { arrived, matches }: Entry): boolean {
  return arrived.some(
    (delivery) =>
      !matches.some((match) => match.delivery === delivery) &&
      results.some(({ at }) => at > delivery.at && at < (delivery.repliedAt ?? Infinity)),
  );
}

/**
 * Whether the stream refused a conditional write, and the worker did not ack that delivery. The work is then still to
 * be done. A worker that acks after a conflict may have found the work done already.
 */
function isUnresolvedConflict({ attempt, delivery }: ResultMatch): boolean {
  return attempt.answer === 'conflict' && delivery.reply !== 'ack';
}

/**
 * Whether all of these results are stored chunks of an object whose put did not finish. Such chunks do not count as a
 * result, because nobody can get the object.
 */
function isUnfinishedPut(matches: readonly ResultMatch[]): boolean {
  return matches.every(({ attempt, message }) => isObjectChunk(attempt) && message.sequences.length > 0);
}

/**
 * Finds a subject pattern on which an input has fewer results than inputs usually get. Returns `undefined` if one of
 * the input's results is not stored, because `judgePublishes` judges that. Also returns `undefined` if the input has a
 * result on an unusual subject, because the worker may have published that result instead of the missing one.
 */
function skippedSubject(matches: readonly ResultMatch[], { min, perSubject }: Output): string | undefined {
  const messages = new Set(matches.map(({ message }) => message));
  if (matches.some(({ message }) => message.sequences.length === 0)) return undefined;
  const counts = countBySubject(messages);
  if (messages.size >= min && [...counts.keys()].some((subject) => !perSubject.has(subject))) return undefined;
  return [...perSubject].find(([subject, count]) => (counts.get(subject) ?? 0) < count)?.[0];
}

/**
 * Whether the worker terminated an input only because a fault caused its redelivery. This is assumed only if the worker
 * never terminates a message on its first delivery. Any other worker may have rejected the input for its content.
 */
function isDropped({ last, input }: Entry, { entries }: WorkRecord): boolean {
  if (last.reply !== 'term' || input.every(({ trip }) => trip === null)) return false;
  return !entries.some(({ input: [first] }) => first.reply === 'term');
}

/** Judges an input that lacks a result in a stream or on a subject, although every other input gets one there. */
function judgeMissing(
  entry: Entry,
  { stream, subject }: { stream: string; subject?: string },
  e: Evidence & { record: WorkRecord },
  tally: Tally,
): void {
  const { last, isFinished, isTouched } = entry;
  if (!isFinished || last.repliedAt === null) return;
  if (last.reply !== 'ack' && !isDropped(entry, e.record)) return;
  const kill = killAfter(last.repliedAt, e);
  const killedAt = kill !== null && kill - last.repliedAt < e.record.resultWaitMs ? kill : null;
  if (!isInPeriod(killedAt ?? last.repliedAt, e)) return;
  if (isTouched && judgeSetAside(entry, stream, e.record, tally)) return;
  if (!isTouched || e.now - last.repliedAt < Math.max(e.record.resultWaitMs, e.patienceMs)) {
    tally.open++;
    return;
  }
  const isGuessed = ({ matches }: Entry) =>
    matches.some(({ by, attempt }) => by === 'guess' && Math.abs(attempt.at - last.at) < e.record.resultWaitMs);
  if (e.record.entries.some(isGuessed)) return tally.cannotTell(UNTIED);
  const where = subject === undefined ? `in ${stream}` : `on ${subject}`;
  addLost(entry, where, killedAt !== null && last.attempt === 1, tally);
}

/** Adds a mistake to `tally` for an input that will not be delivered again although its result is not stored. */
export function addLost({ last }: Entry, where: string, wasKilled: boolean, tally: Tally): void {
  const end = 'No consumer delivers it again.';
  if (wasKilled && last.reply === null)
    return tally.addOnce('never-delivered-again', last, `It was killed before its result ${where} was stored. ${end}`);
  if (wasKilled)
    return tally.addOnce(
      'ack-before-work',
      last,
      `It acked this message, and was killed before its result ${where} was stored. ${end}`,
    );
  const verb = last.reply === 'term' ? 'terminated' : 'acked';
  const how = last.attempt > 1 ? `got this message again and ${verb} it` : `${verb} this message`;
  tally.addOnce('acked-without-result', last, `It ${how}, but its result ${where} is not stored. ${end}`);
}

/**
 * Takes the results of one input on one subject pattern. Returns the stored ones if there are more than the input
 * should have, and otherwise `null`.
 */
function surplusOf(
  matches: readonly ResultMatch[],
  { max, maxPerKey }: Output,
  isShared: (match: ResultMatch) => boolean,
): [ResultMatch, ...ResultMatch[]] | null {
  // Writes of the same KV key count as one result, because the second replaces the first. If other inputs write that
  // key too, as with a counter, the writes count as one only if their values are equal. An object counts once for its
  // name, no matter how many times its chunks were sent.
  const identity = (match: ResultMatch) => {
    const { attempt } = match;
    if (isObjectWrite(attempt)) return attempt.subject;
    return isKeyWrite(attempt) ? `${attempt.subject} ${isShared(match) ? contentOf(attempt) : ''}` : match;
  };
  const stored = matches.filter(({ message, attempt }) => message.copies.has(attempt) && !isObjectChunk(attempt));
  const [first, ...more] = [...Map.groupBy(stored, identity).values()].flatMap((same) => same.slice(0, 1));
  if (first === undefined || more.length === 0) return null;
  const later = more.filter(({ delivery }) => delivery !== first.delivery);
  if (later.length === 0 && matches.every(({ attempt }) => wasFine(attempt))) return null;
  const settled = Map.groupBy(
    matches.filter(({ attempt }) => isSettled(attempt)),
    ({ delivery }) => delivery,
  );
  const expected = Math.max(
    maxPerKey.get(shapeOf(first.attempt.subject)) ?? max,
    ...[...settled.values()].map((own) => new Set(own.map(({ message }) => message)).size),
  );
  const wasComplete = first.delivery.reply === 'ack' && (first.delivery.repliedAt ?? 0) > first.attempt.at;
  const isRepeated = later.some(({ attempt }) => wasComplete || contentOf(attempt) === contentOf(first.attempt));
  return isRepeated || more.length >= Math.max(1, expected) ? [first, ...more] : null;
}

function addRepeat(copies: [ResultMatch, ...ResultMatch[]], evidence: Evidence, tally: Tally): void {
  const [{ delivery, attempt, message }] = copies;
  // Report repeated work only if its cause lies in the judged period. If a new consumer delivered the input again, the
  // cause is the crash that led to that consumer. Otherwise it is a lost ack.
  const replay = copies[1]?.delivery.isFromNewConsumer ? copies[1].delivery : null;
  const causedAt = replay?.at ?? Math.max(attempt.at, wasFine(attempt) ? (delivery.repliedAt ?? 0) : 0);
  if (!isInPeriod(causedAt, evidence)) return;
  const isOneMessage = copies.every((match) => match.message === message);
  if (!isOneMessage && copies.some(({ by }) => by === 'guess')) return tally.cannotTell(UNTIED);
  const sequences = copies.map((match) => match.message.copies.get(match.attempt) ?? 0);
  const numbers = sequences.map((sequence) => `#${sequence}`);
  const where = `${message.stream} has it as ${sequences.length > 2 ? formatFew(numbers) : numbers.join(' and ')}.`;
  const cameAgain = copies.some((match) => match.delivery !== delivery);
  const again = `It got this message again${replay ? ' from the consumer that it created after the crash' : ''}`;
  const cause = cameAgain ? again : 'It had no ack for the result of this message';
  if (isKeyWrite(attempt))
    return tally.addOnce(
      'update-repeated',
      delivery,
      `${cause}, and changed ${attempt.subject} a second time. ${where}`,
    );
  const did = `${cause}, and published its result on ${attempt.subject} a second time. ${where}`;
  const ids = new Set(copies.map((match) => match.attempt.id));
  const hasOneId = ids.size === 1 && !ids.has(null);
  if (cameAgain) return tally.addOnce(hasOneId ? 'redelivery-too-late' : 'work-repeated', delivery, did);
  const kind = ids.has(null) ? 'retry-without-id' : ids.size > 1 ? 'retry-with-new-id' : 'retry-too-late';
  tally.add(kind, { ...attempt, stream: message.stream, sequence: sequences[0] ?? null }, did);
}

/** Whether this result was not stored, but a later result of the same input was stored in its place. */
export function isReplaced(
  { attempt, delivery, message }: ResultMatch,
  { matches }: Entry,
  { outputs }: WorkRecord,
): boolean {
  const stored = matches.filter(
    (match) => match.message.stream === message.stream && match.message.sequences.length > 0,
  );
  const { min = 0, max = 0 } = outputs.find(({ stream }) => stream === message.stream) ?? {};
  if (min > 0 && min === max && new Set(stored.map((match) => match.message)).size >= max) return true;
  return stored.some(
    (match) =>
      shapeOf(match.attempt.subject) === shapeOf(attempt.subject) &&
      (match.delivery !== delivery || contentOf(match.attempt) === contentOf(attempt)),
  );
}

/** The hash of a payload, without its time stamps if they are known. */
export function contentOf({ gist, print }: Sent): number {
  return gist ?? print;
}
