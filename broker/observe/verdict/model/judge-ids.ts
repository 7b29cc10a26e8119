import { isSettled, shapeOf, wasFine, type Delivery, type Sent } from '../../program/model/ledger.ts';
import { isInPeriod, type Evidence } from './evidence.ts';
import { addLost, contentOf } from './judge-work.ts';
import { between, redeliveriesOf, type Message } from './messages.ts';
import type { Tally } from './tally.ts';
import type { WorkRecords } from './work-records.ts';

const MAY_BE_NEW = 'whether it was new: it had the Nats-Msg-Id of an earlier message, and another subject or payload';

interface Context {
  results: WorkRecords['results'];
  redeliveries: ReturnType<typeof redeliveriesOf>;
  /** The deliveries that reached the programs, by the hash of their content. */
  arrived: Map<number | null, Delivery[]>;
  evidence: Evidence;
}

/** A new message that got the Nats-Msg-Id of another message. */
interface Reuse {
  /** The new message's first attempt. */
  attempt: Sent;
  /** All attempts with the new message's subject and content, oldest first. */
  tries: Sent[];
  /** An attempt of the other message: the message that used the id first, or that the stream stored under that id. */
  other: Sent;
}

/**
 * Finds messages that a stream dropped as duplicates although they were new: they had the id of another message.
 * Returns how many there are in the judged period.
 */
export function judgeIds(
  messages: readonly Message[],
  { results }: WorkRecords,
  evidence: Evidence,
  tally: Tally,
): number {
  const { ledger, programs } = evidence;
  const arrived = Map.groupBy(
    ledger.taken.filter(({ hasArrived, program }) => hasArrived && programs.includes(program)),
    ({ gist }) => gist,
  );
  const context = { results, redeliveries: redeliveriesOf(ledger.taken, programs), arrived, evidence };
  const repeated = messages.filter(({ attempts }) => attempts.length > 1);
  let count = 0;
  let sharesWithinInput = false;
  for (const message of repeated) {
    // Skip an id under which the stream has stored nothing: `judgePublishes` counts that loss.
    if (!message.attempts.some(({ answer }) => answer === 'stored' || answer === 'duplicate')) continue;
    for (const reuse of reusesIn(message, context)) {
      const { attempt, tries, other } = reuse;
      if (!isInPeriod(attempt.at, evidence)) continue;
      if (tries.some(({ answer }) => answer === 'stored') || isSuperseded(attempt, context)) continue;
      const dropped = tries.find(({ answer }) => answer === 'duplicate');
      if (dropped === undefined) {
        judgeUnanswered(reuse, context, tally);
      } else if (attempt.subject === other.subject && (attempt.gist === null || other.gist === null)) {
        tally.cannotTell(MAY_BE_NEW);
      } else {
        const { stream } = message;
        const differs = attempt.subject !== other.subject ? 'subject' : 'payload';
        const did = `It had the Nats-Msg-Id of ${stream} #${dropped.sequence}, and another ${differs}. ${stream} acked it as a duplicate, and did not store it.`;
        tally.add('id-reused', { ...attempt, stream, sequence: null }, did);
        count++;
        const input = inputOf(attempt, context);
        sharesWithinInput ||= input !== null && input === inputOf(other, context);
      }
    }
  }
  // If the program reuses ids, a publish that looks like a retry may really be a new, lost message. Report such
  // publishes as undecided.
  for (const message of count > 0 ? repeated : []) {
    if (mayHideReuse(message, context) || (sharesWithinInput && mayHideResult(message, context)))
      tally.cannotTell(MAY_BE_NEW);
  }
  return count;
}

/** Among the publishes that share one Nats-Msg-Id, returns those that are really new messages and not retries. */
function reusesIn({ attempts, copies }: Message, context: Context): Reuse[] {
  const stored = attempts.find(({ answer }) => answer === 'stored');
  const byVariant = Map.groupBy(attempts, variantOf);
  const earlierPrints = new Set<string>();
  const earlierInputs = new Set<number | null>();
  const reuses: Reuse[] = [];
  for (const [i, attempt] of attempts.entries()) {
    const input = inputOf(attempt, context);
    const tries = byVariant.get(variantOf(attempt)) ?? [];
    const print = `${attempt.subject} ${attempt.print}`;
    // Compare each publish with the previous one that has this id. Compare the first with the one that was stored: the
    // first may have failed, and a different message may then have taken its id.
    const other = attempts[i - 1] ?? stored;
    if (other !== undefined && tries[0] === attempt && !earlierPrints.has(print)) {
      // A different payload alone does not make a message new: a retry, or the result of a redelivery, can contain a
      // new random number, for example.
      const followsEarlier =
        input !== null && !earlierInputs.has(null)
          ? !earlierInputs.has(input) || isFurtherResult(attempt, other, context)
          : wasFine(other) && between(context.redeliveries, other, attempt) === null;
      const isNew = i === 0 ? !copies.has(attempt) && isOvertaken(attempt, other, context) : followsEarlier;
      if (isNew) reuses.push({ attempt, tries, other });
    }
    earlierPrints.add(print);
    earlierInputs.add(input);
  }
  return reuses;
}

/**
 * Returns a key made of a publish's subject and content. It tells different messages with the same Nats-Msg-Id apart.
 * The subject is included because a stream deduplicates across all its subjects.
 */
function variantOf(attempt: Sent): string {
  return `${attempt.subject} ${contentOf(attempt)}`;
}

/**
 * Whether `attempt` is an additional result of its input, and not a retry of `other`. That is so if `other` succeeded
 * and the input was not redelivered. If several consumers deliver the input, the two publishes must also have different
 * subjects.
 */
function isFurtherResult(attempt: Sent, other: Sent, context: Context): boolean {
  const deliveries = (context.arrived.get(inputOf(attempt, context)) ?? []).filter(
    ({ program, at }) => program === attempt.program && at < attempt.at,
  );
  const consumers = new Set(deliveries.map(({ stream, consumer }) => `${stream} ${consumer}`));
  return wasFine(other) && deliveries.length === (attempt.subject === other.subject ? 1 : consumers.size);
}

/**
 * Returns the content hash of the input for which a publish was made. Returns `null` unless the publish was matched to
 * an input by its content.
 */
function inputOf(attempt: Sent, { results }: Context): number | null {
  const match = results.get(attempt)?.at(-1)?.match;
  return match?.by === 'content' ? match.input[0].gist : null;
}

/**
 * Whether `stored` is a different message that reuses the Nats-Msg-Id of `first`, and not a retry of `first`. `first`
 * is the first attempt with this id.
 */
function isOvertaken(first: Sent, stored: Sent, context: Context): boolean {
  if (contentOf(first) === contentOf(stored)) return false;
  const [own, other] = [inputOf(first, context), inputOf(stored, context)];
  return own !== null && other !== null ? own !== other : between(context.redeliveries, first, stored) === null;
}

/**
 * Whether the loss of this attempt does no harm, because the worker produced the same result for another delivery of
 * the same input. That other result must be stored, or have been sent later with a new id.
 */
function isSuperseded(attempt: Sent, { results }: Context): boolean {
  const { entry, match } = results.get(attempt)?.at(-1) ?? {};
  return (entry?.matches ?? []).some(
    (other) =>
      other.delivery !== match?.delivery &&
      (other.message.copies.has(other.attempt) || (other.attempt.at > attempt.at && other.attempt.id !== attempt.id)) &&
      shapeOf(other.attempt.subject) === shapeOf(attempt.subject) &&
      contentOf(other.attempt) === contentOf(attempt),
  );
}

/**
 * Counts a result as lost if its input will not be delivered again and none of its attempts was acked. The other checks
 * miss this loss, because another message with the same id was acked.
 */
function judgeUnanswered({ attempt, tries }: Reuse, context: Context, tally: Tally): void {
  const entry = inputOf(attempt, context) === null ? undefined : context.results.get(attempt)?.at(-1)?.entry;
  if (entry?.isFinished !== true || entry.matches.some((match) => isSettled(match.attempt))) return;
  const { now, patienceMs } = context.evidence;
  if (now - (tries.at(-1)?.at ?? 0) < patienceMs) tally.open++;
  else addLost(entry, `on ${attempt.subject}`, false, tally);
}

/**
 * Whether the publishes with one Nats-Msg-Id may hide a lost message: they have different payloads and one of them
 * failed, so the publish after the failure can be either a retry or a new message.
 */
function mayHideReuse({ attempts }: Message, context: Context): boolean {
  const hasFailed = attempts.some((attempt) => !isSettled(attempt) && isInPeriod(attempt.at, context.evidence));
  const isStored = attempts.some(({ answer }) => answer === 'stored');
  const areInputsKnown = attempts.every((attempt) => inputOf(attempt, context) !== null);
  return hasFailed && new Set(attempts.map(variantOf)).size > 1 && !(isStored && areInputsKnown);
}

/**
 * Whether one Nats-Msg-Id was used with more distinct payloads than `reusesIn` can account for. One of those payloads
 * may be a lost result: after a fault, an additional result of the same input looks like a retry.
 */
function mayHideResult(message: Message, context: Context): boolean {
  const variants = [...Map.groupBy(message.attempts, variantOf).values()].flatMap((tries) => tries.slice(0, 1));
  const judged = reusesIn(message, context).filter(({ tries }) => tries.some(({ answer }) => answer === 'duplicate'));
  return variants.length > judged.length + 1 && variants.slice(1).some(({ at }) => isInPeriod(at, context.evidence));
}
