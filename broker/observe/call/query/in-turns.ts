import { BRIEF_MS, Turns } from '#basics/node/wait/turns.ts';
import type { CallRecord } from '../record.ts';

const CHECK_EVERY = 256;

/** Visits the calls that the log has, from a place on, and lets the links work in between. */
export async function visitInTurns(
  calls: readonly CallRecord[],
  visit: (call: CallRecord) => void,
  from = 0,
): Promise<void> {
  // Calls that are added meanwhile are left for the next time, or a flood would keep this from ending.
  const { length } = calls;
  const turns = new Turns(BRIEF_MS);
  for (let at = from; at < length; at++) {
    const call = calls[at];
    if (call?.page) visit(call);
    if (at % CHECK_EVERY === 0 && turns.isDue) await turns.give();
  }
}
