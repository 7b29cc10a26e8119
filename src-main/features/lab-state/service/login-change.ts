import type { Access } from '#broker/cluster/access/model/access.ts';
import { formatCallout } from '#broker/cluster/access/model/callout.ts';

/** Describes how a restored state changed the logins; `null` if it did not. */
export function describeLoginChange(before: Access, after: Access): string | null {
  const usersOf = ({ accounts }: Access): string[] => accounts.flatMap(({ users }) => users.map(({ name }) => name));
  const [earlier, present] = [usersOf(before), usersOf(after)];
  const gone = earlier.filter((name) => !present.includes(name));
  const back = present.filter((name) => !earlier.includes(name));
  const changes = [
    before.mode !== after.mode &&
      `The mode is now ${after.mode} instead of ${before.mode}${after.mode === 'open' ? ': clients need no login' : ''}.`,
    before.encryption !== after.encryption && `Encryption is now ${after.encryption} instead of ${before.encryption}.`,
    formatCallout(before.callout) !== formatCallout(after.callout) &&
      `The auth callout is now ${formatCallout(after.callout)}.`,
    gone.length > 0 && `Users that are gone: ${gone.join(', ')}.`,
    back.length > 0 && `Users that are back: ${back.join(', ')}.`,
  ].filter((sentence) => sentence !== false);
  return changes.length === 0 ? null : `The state has its own logins. ${changes.join(' ')}`;
}
