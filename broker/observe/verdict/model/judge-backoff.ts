import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { median } from '../../flow/model/median.ts';
import type { Sent } from '../../program/model/ledger.ts';
import type { Message } from './messages.ts';
import type { Tally } from './tally.ts';

const MIN_RETRIES = 10;
/** The upper bound stays below the pauses that people choose, because a slow link makes acks slow too. */
const PAUSE_MS = { min: 15, max: 45 };

/**
 * The usual time of an ack. On a busy computer, a program that does not pause still waits for a processor. An ack waits
 * for it several times, so this time bounds that wait.
 */
export function usualAckMs(sent: readonly Sent[]): number {
  const acked = sent.filter(({ answer }) => answer === 'stored');
  return median(acked.flatMap(({ at, answeredAt }) => (answeredAt === null ? [] : [answeredAt - at]))) ?? 0;
}

/** Reports a message of which ten retries, and at least half of all, followed a refusal without a pause. */
export function judgeBackoff({ first, attempts }: Message, ackMs: number, tally: Tally): void {
  const pauses = attempts.flatMap(({ at }, i) => {
    const before = attempts[i - 1];
    return before?.answer === 'refused' ? [at - (before.answeredAt ?? at)] : [];
  });
  const areMostBelow = (ms: number) =>
    pauses.filter((pause) => pause > 0 && pause < ms).length >= Math.max(MIN_RETRIES, attempts.length / 2);
  if (areMostBelow(Math.min(Math.max(ackMs, PAUSE_MS.min), PAUSE_MS.max))) {
    const time = formatLength((attempts.at(-1)?.at ?? 0) - first.at);
    const did = `It was refused, and sent the message ${formatCountOf(attempts.length, 'time')} in ${time}.`;
    tally.add('retry-at-once', first, did);
  } else if (areMostBelow(ackMs)) {
    tally.cannotTell('whether the program paused before its retries, because an ack took longer than they did');
  }
}
