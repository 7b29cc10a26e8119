import { isKeyWrite, isSettled, shapeOf, TIMELY_MS, wasFine, type Sent } from './ledger.ts';
import type { Message } from './messages.ts';

/** The text for `Tally.cannotTell` when `changedRetryFinder` finds a possible retry of a message. */
export const MAY_BE_RETRIED =
  'whether it was sent again: it had no ack, and another payload repeats an id of it. Give a retry the Nats-Msg-Id of its first attempt';

/**
 * Returns a function that says whether a message may have been sent again with another payload, as when each attempt
 * gets a new event id. That is so if the program got no ack for the message, and a later message on the same kind of
 * subject contains one of the same ids. This is no proof of a retry, because the later message can also be a new one
 * about the same thing.
 */
export function changedRetryFinder(sent: readonly Sent[]): (message: Message) => boolean {
  let byMark: Map<number, Sent[]> | undefined;
  return ({ first, attempts }) => {
    if (attempts.length > 1 || wasFine(first) || isKeyWrite(first)) return false;
    // A program that got a late ack had a reason to retry only while it waited for it.
    const [from, to] = isSettled(first) ? [first.at + TIMELY_MS, first.answeredAt ?? 0] : [first.at, Infinity];
    const index = (byMark ??= indexByMark(sent));
    return (first.marks ?? []).some((mark) => {
      const others = otherUsesOf(first, index.get(mark) ?? []);
      return others.some(({ at }) => at > from && at < to) && others.some((use) => use.at > from && isSettled(use));
    });
  };
}

/**
 * `uses` are the publishes that contain one word of `first`. Returns those from the same program and on the same kind
 * of subject, except `first` itself. Returns none if two of them succeeded, or if one succeeded before `first`: the
 * word then identifies a run or a customer, not a single message.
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

/** Groups the publishes by each of their long words. Short words can be equal by chance. */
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
