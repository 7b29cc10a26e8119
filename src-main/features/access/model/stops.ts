import type { Access } from '#broker/cluster/access/model/access.ts';
import { formatCallout } from '#broker/cluster/access/model/callout.ts';

type Logins = Pick<Access, 'mode' | 'encryption' | 'callout'>;

/**
 * Returns how a change of the login settings interrupts the lab. `all`: every server restarts. `move`: the streams must
 * also be moved, because accounts have other names in operator mode. `null`: the servers reload the change without a
 * restart.
 */
export function stopsForLogins(before: Logins, next: Logins): 'all' | 'move' | null {
  if (before.mode !== next.mode) return [before.mode, next.mode].includes('operator') ? 'move' : 'all';
  const isSameCallout = next.callout === undefined || formatCallout(before.callout) === formatCallout(next.callout);
  return before.encryption === next.encryption && isSameCallout ? null : 'all';
}
