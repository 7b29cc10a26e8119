import type { Calls, Deliveries } from '../../model/activity.ts';
import type { Operation } from '../../operations.ts';
import type { CallRecord } from '../../record.ts';

const MAX_PROGRAMS = 5;

/** Counts calls, oldest first, and adds what `more` says of the latest; `null` without a call. */
export function sumUp<T>(calls: readonly CallRecord[], more: (last: CallRecord) => T): (Calls & T) | null {
  const [first, last] = [calls[0], calls.at(-1)];
  if (first === undefined || last === undefined) return null;
  const programs = [...new Set(calls.toReversed().map(({ client }) => client.label))].slice(0, MAX_PROGRAMS);
  return { count: calls.length, programs, firstAt: first.at, lastAt: last.endedAt ?? last.at, ...more(last) };
}

/** Like `sumUp`, for deliveries. */
export function sumUpDeliveries<T>(
  calls: readonly CallRecord[],
  more: (last: CallRecord) => T,
): (Deliveries & T) | null {
  return sumUp(calls, (last) => ({
    messages: new Set(calls.map(({ sequence }) => sequence)).size,
    seq: last.sequence ?? 0,
    subject: last.subject,
    ...more(last),
  }));
}

/** The program and the time of the last such request that the server has carried out; `null` without one. */
export function lastDone(calls: readonly CallRecord[], operation: Operation): { program: string; at: number } | null {
  const last = calls.findLast((call) => call.operation === operation && call.outcome === 'answered');
  return last ? { program: last.client.label, at: last.at } : null;
}
