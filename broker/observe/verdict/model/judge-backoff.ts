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
 * The shortest time between a refusal and its retry that counts as a pause. On a busy computer, a program that does not
 * pause still waits for a processor. An ack waits for it several times, so the usual time of an ack bounds that wait.
 */
export function shortestPauseMs(sent: readonly Sent[]): number {
  const acked = sent.filter(({ answer }) => answer === 'stored');
  const usual = median(acked.flatMap(({ at, answeredAt }) => (answeredAt === null ? [] : [answeredAt - at])));
  return Math.min(Math.max(usual ?? 0, PAUSE_MS.min), PAUSE_MS.max);
}

/** Reports a message of which ten retries, and at least half of all, followed a refusal without a pause. */
export function judgeBackoff({ first, attempts }: Message, pauseMs: number, tally: Tally): void {
  const immediate = attempts.filter(({ at }, i) => {
    const before = attempts[i - 1];
    const waited = before?.answer === 'refused' ? at - (before.answeredAt ?? at) : 0;
    return waited > 0 && waited < pauseMs;
  });
  if (immediate.length < Math.max(MIN_RETRIES, attempts.length / 2)) return;
  const time = formatLength((attempts.at(-1)?.at ?? 0) - first.at);
  const did = `It was refused, and sent the message ${formatCountOf(attempts.length, 'time')} in ${time}.`;
  tally.add('retry-at-once', first, did);
}
