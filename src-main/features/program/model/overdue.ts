import type { Ledger, Delivery } from '#broker/observe/program/model/ledger.ts';
import type { Question } from '#broker/observe/verdict/model/evidence.ts';

/**
 * How long a sent ack may take to reach the server. After that Jetlab considers it lost, and may nak the message. If
 * the ack did arrive, the server ignores the nak.
 */
const ARRIVED_MS = 2_000;

/**
 * Returns the deliveries that no program is working on any more, although their consumer may still be waiting for an
 * ack.
 */
export function overdue(
  { taken, open }: Ledger,
  { programs, killedAt }: Pick<Question, 'programs' | 'killedAt'>,
  now: number,
): Delivery[] {
  const latest = new Map(taken.map((taken) => [`${taken.stream} ${taken.consumer} ${taken.sequence}`, taken]));
  return [...latest.values()].filter(({ program, at, connection, trip, reply, repliedAt }) => {
    if (!programs.includes(program)) return false;
    if (reply === 'ack')
      return (trip !== null && trip !== 'program.slow-delivery') || now - (repliedAt ?? now) > ARRIVED_MS;
    const isOfKilled = killedAt !== undefined && at < killedAt + ARRIVED_MS && !open.includes(connection);
    return reply === null && (trip === 'program.lose-delivery' || isOfKilled);
  });
}
