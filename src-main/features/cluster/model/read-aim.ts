import type { NodeAim } from '#broker/cluster/fault/model/fault.ts';

/**
 * Parses a node argument: `n2`, `leader:ORDERS`, `follower:ORDERS`, `meta-leader`, or `client` for the node that
 * Jetlab's load is connected to.
 */
export function readAim(word: string): NodeAim {
  if (word === 'meta-leader') return { by: 'meta-leader' };
  if (word === 'client' || word === 'load-client') return { by: 'load-client' };
  const [role, group] = cutAt(word, ':');
  if (group !== null && (role === 'leader' || role === 'follower')) return { by: role, group: readGroup(group) };
  return { by: 'node', node: word };
}

/**
 * Converts a group's short name (`ORDERS`, `ORDERS/billing`, `meta`) to its id. An id such as `stream/ORDERS` is
 * returned unchanged.
 */
export function readGroup(word: string): string {
  if (word === 'meta' || word.startsWith('stream/') || word.startsWith('consumer/')) return word;
  return word.includes('/') ? `consumer/${word}` : `stream/${word}`;
}

/** Splits a text at the first `mark`. The second part is `null` if there is none. */
export function cutAt(text: string, mark: string): [string, string | null] {
  const at = text.indexOf(mark);
  return at < 0 ? [text, null] : [text.slice(0, at), text.slice(at + 1)];
}
