import { formatCountOf } from '#basics/text/count.ts';
import type { KvComparison, KvTaken } from './kv-compare.ts';

const MAX_NAMED = 10;

/** Returns a warning if applying the chosen differences would delete keys permanently; otherwise `null`. */
export function describeTakeLoss(bucket: string, found: KvComparison, take: KvTaken): string | null {
  if (found.keepsHistory !== false) return null;
  const states = new Map(found.differences.map(({ key, state }) => [key, state]));
  const listed = [...states.keys()].filter((key) => states.get(key) === 'only-here');
  const chosen = take === 'all' ? listed : take.map(({ key }) => key);
  const names = chosen.filter((key) => states.get(key) === 'only-here');
  // The comparison lists only a limited number of differences. A chosen key that is not in that list may be deleted
  // too, so count it.
  const unlisted = found.counts.onlyHere - listed.length;
  const more = take === 'all' ? unlisted : Math.min(unlisted, chosen.filter((key) => !states.has(key)).length);
  const count = names.length + more;
  if (count === 0) return null;
  const amount = `${take !== 'all' && more > 0 ? 'up to ' : ''}${formatCountOf(count, 'key')}`;
  const shown = names.slice(0, MAX_NAMED);
  const list = shown.length === 0 ? '' : `: ${shown.join(', ')}${count > shown.length ? ' and others' : ''}`;
  return `${bucket} keeps no history, so this permanently deletes ${amount}${list}.`;
}
