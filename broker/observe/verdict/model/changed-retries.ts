import { isKeyWrite, isSettled, shapeOf, TIMELY_MS, wasFine, type Sent } from '../../program/model/ledger.ts';
import type { Message } from './messages.ts';

/** The text for `Tally.cannotTell` when `changedRetryFinder` finds a possible retry of a message. */
export const MAY_BE_RETRIED =
  'whether it was sent again: it had no ack, and another payload repeats an id of it. Give a retry the Nats-Msg-Id of its first attempt';

/**
 * Returns a function that says whether a message may have been retried with a changed payload, for example with a new
 * event id in each attempt. A retry is suspected if the program got no ack for the message, and a later message with
 * the same subject pattern contains the same id, such as an order number. This does not prove a retry: the later
 * message can also be a new message about the same order.
 */
export function changedRetryFinder(sent: readonly Sent[]): (message: Message) => boolean {
  let byMark: Map<number, Sent[]> | undefined;
  return ({ first, attempts }) => {
    if (attempts.length > 1 || wasFine(first) || isKeyWrite(first)) return false;
    // If the ack came late, look for a retry only in the time in which the program was still waiting for that ack.
    const [from, to] = isSettled(first) ? [first.at + TIMELY_MS, first.answeredAt ?? 0] : [first.at, Infinity];
    const index = (byMark ??= indexByMark(sent));
    return (first.marks ?? []).some((mark) => {
      const others = otherUsesOf(first, index.get(mark) ?? []);
      return others.some(({ at }) => at > from && at < to) && others.some((use) => use.at > from && isSettled(use));
    });
  };
}

/**
 * Returns the possible retries of `first` among `uses`, which are all publishes that share one particular mark with
 * `first`. A possible retry comes from the same program and has the same subject pattern. Returns none if two such
 * publishes succeeded, or if one succeeded before `first`: the mark then stands for something like a customer, not for
 * a single message.
 */
function otherUsesOf(first: Sent, uses: readonly Sent[]): Sent[] {
  const others: Sent[] = [];
  let succeeded = 0;
  for (const use of uses) {
    if (use === first || use.program !== first.program || shapeOf(use.subject) !== shapeOf(first.subject)) continue;
    if (wasFine(use) && (use.at < first.at || ++succeeded > 1)) return [];
    others.push(use);
  }
  return others;
}

/**
 * Groups the publishes by each of their positive marks, which are the hashes of long words. Marks of short words are
 * ignored, because short words can be equal by chance.
 */
function indexByMark(sent: readonly Sent[]): Map<number, Sent[]> {
  const index = new Map<number, Sent[]>();
  for (const attempt of sent) {
    for (const mark of attempt.marks?.filter((mark) => mark > 0) ?? []) {
      const uses = index.get(mark) ?? [];
      if (uses.push(attempt) === 1) index.set(mark, uses);
    }
  }
  return index;
}
