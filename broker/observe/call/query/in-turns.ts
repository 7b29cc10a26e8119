import { setImmediate as nextTurn } from 'node:timers/promises';
import type { CallRecord } from '../record.ts';

/** How long the links may wait for a reader of the log. They also carry the routes between the servers. */
const TURN_MS = 2;
const CHECK_EVERY = 256;

/** Returns a function for long work to call between its steps. It lets the links work whenever they have waited long enough. */
export function turnTaker(): () => Promise<void> | undefined {
  let until = performance.now() + TURN_MS;
  return () =>
    performance.now() < until ? undefined : nextTurn().then(() => void (until = performance.now() + TURN_MS));
}

/** Visits the calls that the log has, from a place on, and lets the links work in between. */
export async function visitInTurns(
  calls: readonly CallRecord[],
  visit: (call: CallRecord) => void,
  from = 0,
): Promise<void> {
  // Calls that are added meanwhile are left for the next time, or a flood would keep this from ending.
  const { length } = calls;
  const takeTurns = turnTaker();
  for (let at = from; at < length; at++) {
    const call = calls[at];
    if (call?.page) visit(call);
    if (at % CHECK_EVERY === 0) await takeTurns();
  }
}
