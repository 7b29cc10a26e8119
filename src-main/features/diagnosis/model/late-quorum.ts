import { formatFew } from '#basics/text/count.ts';
import { advice } from './format.ts';
import { isAway, states, type Replica } from './replicas.ts';
import type { Cause } from './rule.ts';

/** After this time without contact, a replica has missed two heartbeats. */
const LATE_MS = 2_500;

/**
 * Warns if a group has its quorum only with replicas that are late, but do not count as away yet.
 *
 * @param size the number of members; pass it if `listed` lacks the leader
 */
export function lateQuorum(who: string, listed: readonly Replica[], size = listed.length): Cause | null {
  const present = size - listed.filter(isAway).length;
  const late = listed.filter((replica) => !isAway(replica) && (replica.silentMs ?? 0) > LATE_MS);
  if (present <= size / 2 || present - late.length > size / 2) return null;
  return {
    severity: 'warning',
    cause: `${who} may have just lost its quorum: its leader has not heard ${formatFew(late.map(({ node }) => node))} for over 2 s.`,
    evidence: states(listed),
    effect: 'Without a quorum, it stores no message.',
    ways: [advice('Ask again in a few seconds')],
  };
}
