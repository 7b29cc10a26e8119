import type { Books } from './books.ts';
import { isInPeriod, type Evidence } from './evidence.ts';
import { addLost, contentOf } from './judge-work.ts';
import { isSettled, shapeOf, wasFine, type Sent } from './ledger.ts';
import { between, redeliveriesOf, type Message } from './messages.ts';
import type { Tally } from './tally.ts';

const MAY_BE_NEW = 'whether it was new: it had the Nats-Msg-Id of an earlier message, and another payload';

/**
 * Finds messages that a stream dropped as duplicates although they were new: they had the id of another message.
 * Returns how many there are in the judged period.
 */
export function judgeIds(messages: readonly Message[], { results }: Books, evidence: Evidence, tally: Tally): number {
  const again = redeliveriesOf(evidence.ledger.taken, evidence.programs);
  const inputOf = (attempt: Sent) => {
    const match = results.get(attempt)?.at(-1)?.match;
    return match?.by === 'content' ? match.input[0].gist : null;
  };
  /**
   * Whether another delivery of the same input supersedes this attempt: it stored the same result, or tried again
   * later.
   */
  const isSuperseded = (attempt: Sent) => {
    const { entry, match } = results.get(attempt)?.at(-1) ?? {};
    return (entry?.matches ?? []).some(
      (other) =>
        other.delivery !== match?.delivery &&
        (other.message.copies.has(other.attempt) ||
          (other.attempt.at > attempt.at && other.attempt.id !== attempt.id)) &&
        shapeOf(other.attempt.subject) === shapeOf(attempt.subject) &&
        contentOf(other.attempt) === contentOf(attempt),
    );
  };
  /** Whether `stored` is another message than `first`, the first attempt with this id, and not a retry of it. */
  const isOvertaken = (first: Sent, stored: Sent) => {
    const [own, other] = [inputOf(first), inputOf(stored)];
    if (contentOf(first) === contentOf(stored)) return false;
    return own !== null && other !== null ? own !== other : between(again, first, stored) === null;
  };
  let count = 0;
  /** Ids with several payloads, where a failed attempt can have been retried or followed by a new message. */
  let unclear = 0;
  for (const { attempts, stream, copies } of messages) {
    if (attempts.length === 1) continue;
    const stored = attempts.find(({ answer }) => answer === 'stored');
    const byContent = Map.groupBy(attempts, contentOf);
    const hasFailed = attempts.some((attempt) => !isSettled(attempt) && isInPeriod(attempt.at, evidence));
    const isUntied = stored === undefined || attempts.some((attempt) => inputOf(attempt) === null);
    if (byContent.size > 1 && hasFailed && isUntied) unclear++;
    // If the stream has nothing under this id, the check of the publishes counts the loss.
    if (stored === undefined && !attempts.some(({ answer }) => answer === 'duplicate')) continue;
    const [prints, inputs] = [new Set<number>(), new Set<number | null>()];
    for (const [i, attempt] of attempts.entries()) {
      const [input, tries = []] = [inputOf(attempt), byContent.get(contentOf(attempt))];
      // Compare the first attempt with the stored one: if it failed, another message can take its id before its retry.
      const rival = attempts[i - 1] ?? stored;
      // A different payload alone does not make a message new: a retry, or the result of a redelivery, can contain a
      // new random number, for example.
      const differsFromEarlier =
        input !== null && !inputs.has(null)
          ? !inputs.has(input)
          : rival !== undefined && wasFine(rival) && between(again, rival, attempt) === null;
      const isNew =
        rival !== undefined &&
        tries[0] === attempt &&
        !prints.has(attempt.print) &&
        (i === 0 ? !copies.has(attempt) && isOvertaken(attempt, rival) : differsFromEarlier);
      prints.add(attempt.print);
      inputs.add(input);
      if (!isNew || !isInPeriod(attempt.at, evidence)) continue;
      const dropped = tries.find(({ answer }) => answer === 'duplicate');
      if (tries.some(({ answer }) => answer === 'stored') || isSuperseded(attempt)) continue;
      if (dropped === undefined) {
        // Report a missing result here. The other checks miss it, because another message with the same id was acked.
        const entry = input === null ? undefined : results.get(attempt)?.at(-1)?.entry;
        const isMissing = entry?.isFinished === true && entry.matches.every((match) => !isSettled(match.attempt));
        if (isMissing && evidence.now - (tries.at(-1)?.at ?? 0) < evidence.patienceMs) tally.open++;
        else if (isMissing) addLost(entry, `on ${attempt.subject}`, false, tally);
        continue;
      }
      if (attempt.gist === null || rival.gist === null) {
        tally.cannotTell(MAY_BE_NEW);
        continue;
      }
      count++;
      const did = `It had the Nats-Msg-Id of ${stream} #${dropped.sequence}, and another payload. ${stream} acked it as a duplicate, and did not store it.`;
      tally.add('id-reused', { ...attempt, stream, sequence: null }, did);
    }
  }
  // A program that gives new messages a used id may have done so after a failure too, and then lost more than counted.
  for (let i = 0; count > 0 && i < unclear; i++) tally.cannotTell(MAY_BE_NEW);
  return count;
}
