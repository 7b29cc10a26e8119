import type { CallLog } from '../call-log.ts';
import { noteOutlasted } from '../read/deliveries.ts';
import type { CallRecord } from '../record.ts';

/** Most clients give up on an answer after this time. The wire does not show when one does. */
const ANSWER_MS = 5_000;
/** The server's default. It is assumed for a consumer whose configuration has not passed a link. */
const ACK_WAIT_MS = 30_000;

/** Marks the calls as unanswered whose answer is overdue, or whose connection has ended. A late answer still counts. */
export function markOverdue(log: CallLog): void {
  const now = log.clock.now();
  for (const call of log.open.waiting()) {
    if (call.outcome !== 'waiting' || (call.client.closedAt === null && now < dueAt(call))) continue;
    call.outcome = 'unanswered';
    if (call.isDelivery) noteOutlasted(call, call.client.closedAt ?? now);
    log.touch(call);
  }
}

function dueAt({ at, isDelivery, ackWaitMs, rare }: CallRecord): number {
  return isDelivery ? (rare?.progressAt ?? at) + (ackWaitMs || ACK_WAIT_MS) : at + ANSWER_MS;
}
