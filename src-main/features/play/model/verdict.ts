import { formatCountOf, formatFew } from '#basics/text/count.ts';
import type { BalanceRow, Loss } from './balance.ts';
import type { PlayStatus } from './status.ts';
import { brokenTimes, timeRemarks } from './time-words.ts';
import { NO_TIMES, type PlayTimes } from './times.ts';

export interface PlayVerdict {
  /**
   * `held`: messages were sent, all are accounted for, and no loss-critical one is lost. `slow`: a subject has not kept
   * its `within`, or a running replier let requests time out.
   */
  verdict: 'held' | 'lost' | 'slow' | 'inconclusive';
  /** The number of lost loss-critical messages. A message that two readers miss counts twice. */
  criticalLost: number;
  text: string;
}

/** Judges the balance of a design that has played. */
export function verdictOf({
  balance,
  unchecked,
  failure,
  scaledDown,
  times = NO_TIMES,
}: Pick<PlayStatus, 'balance' | 'unchecked' | 'failure' | 'scaledDown'> & { times?: PlayTimes }): PlayVerdict {
  // An `unconfirmed` message got no ack, but the stream may have stored it. In a row without a consumer, being stored
  // is all that counts, so such a message is not a certain loss.
  const isUnknown = ({ handled }: BalanceRow, { cause }: Loss) => cause === 'unconfirmed' && handled === null;
  const losses = balance.flatMap((row) => row.losses.filter((loss) => !isUnknown(row, loss)));
  const criticalLost = losses.reduce((sum, { critical }) => sum + critical, 0);
  const broken = brokenTimes(times);
  if (criticalLost > 0) {
    const text = `${formatCountOf(criticalLost, 'loss-critical message was', 'loss-critical messages were')} lost.`;
    return { verdict: 'lost', criticalLost, text: [text, ...broken].join(' ') };
  }
  if (broken.length > 0) return { verdict: 'slow', criticalLost, text: [...broken, ...timeRemarks(times)].join(' ') };
  const stalled = balance.flatMap(({ readers, handled, waiting }) => (handled === 0 && waiting ? readers : []));
  const doubts = [
    ...(failure === null ? [] : [failure.message]),
    ...unchecked,
    ...times.limits
      .filter(({ of }) => of === 0)
      .map(({ subject }) => `No message of ${subject} was timed for its within.`),
    ...balance.flatMap((row) =>
      row.losses
        .filter((loss) => isUnknown(row, loss))
        .map(({ count }) => `It is unknown whether ${formatCountOf(count, 'message was', 'messages were')} stored.`),
    ),
    ...(stalled.length === 0
      ? []
      : [`Messages wait on a line on which ${formatFew([...new Set(stalled)])} has handled none.`]),
    ...(stalled.length === 0 ? unreadDoubts(balance) : []),
    ...(balance.some(({ sent, waiting, lost }) => [sent, waiting, lost].includes(null))
      ? ['Some lines could not be measured.']
      : []),
    ...(balance.some(({ sent }) => sent !== null && sent > 0) ? [] : ['No message was sent to a reader or a stream.']),
  ];
  if (doubts.length > 0) return { verdict: 'inconclusive', criticalLost, text: `No verdict. ${doubts.join(' ')}` };
  const unanswered = unansweredOf(balance, times);
  const others = losses.reduce((sum, { count }) => sum + count, 0) - unanswered;
  const waiting = balance.reduce((sum, row) => sum + (row.waiting ?? 0), 0);
  const text = [
    others === 0
      ? 'No message was lost.'
      : `${formatCountOf(others, 'message was', 'messages were')} lost, and none of them is declared loss-critical.`,
    ...describeUnanswered(unanswered),
    ...(waiting === 0 ? [] : [`${formatCountOf(waiting, 'message is', 'messages are')} not handled yet.`]),
    ...(scaledDown === null ? [] : ['This holds only for what was sent, which is less than planned.']),
    ...timeRemarks(times),
  ].join(' ');
  return { verdict: 'held', criticalLost, text };
}

/** What can be said in one line while a design still plays. Its `verdict` is `null` unless something has gone wrong. */
export function verdictSoFar({ balance, times }: PlayStatus): { verdict: 'lost' | 'slow' | null; text: string } {
  const losses = balance.flatMap((row) => row.losses);
  const sum = (figure: 'count' | 'critical'): number => losses.reduce((all, loss) => all + loss[figure], 0);
  const broken = brokenTimes(times);
  const unanswered = unansweredOf(balance, times);
  const others = sum('count') - unanswered;
  const lost =
    sum('critical') > 0
      ? `${formatCountOf(sum('critical'), 'loss-critical message is', 'loss-critical messages are')} lost.`
      : others > 0
        ? `${formatCountOf(others, 'message is', 'messages are')} lost, none declared loss-critical.`
        : 'No loss counted so far.';
  const text = [lost, ...describeUnanswered(unanswered), ...broken, ...timeRemarks(times)].join(' ');
  return { verdict: sum('critical') > 0 ? 'lost' : broken.length > 0 ? 'slow' : null, text };
}

/** Requests that no replier has handled. Unlike the publisher of a lost message, their caller knows it. */
function unansweredOf(balance: readonly BalanceRow[], { requests }: PlayTimes): number {
  const isRequest = (subject: string) => requests.some((one) => one.subject === subject);
  return balance
    .filter(({ through, planned }) => through.kind === 'core' && planned.length > 0 && planned.every(isRequest))
    .flatMap(({ losses }) => losses)
    .reduce((sum, { count, critical }) => sum + count - critical, 0);
}

function describeUnanswered(count: number): string[] {
  return count === 0 ? [] : [`${formatCountOf(count, 'request')} got no reply, counting each retry.`];
}

/** Returns a sentence for each consumer through which stored messages should have reached a reader, but none did. */
function unreadDoubts(balance: readonly BalanceRow[]): string[] {
  const rows = balance.filter(({ isRemoved }) => !isRemoved);
  const isAnyHandled = balance.some(({ handled }) => Boolean(handled));
  return rows.flatMap(({ through, subjects, readers, isCritical, sent, handled, waiting }) => {
    if (through.kind !== 'stream' || through.consumer === null || handled !== 0) return [];
    const consumer = `the consumer ${through.consumer} of ${through.stream}`;
    if (readers.length === 0)
      return waiting && (isCritical || !isAnyHandled)
        ? `No service reads ${consumer}, so none of its messages was handled.`
        : [];
    const missesCritical = rows.some(
      (row) =>
        row.through.kind === 'stream' &&
        row.through.stream === through.stream &&
        row.isCritical &&
        row.handled === null &&
        row.sent,
    );
    return sent === 0 && subjects.length === 0 && missesCritical
      ? `${formatFew(readers)} got nothing, because ${consumer} takes none of the loss-critical messages that are stored there.`
      : [];
  });
}
