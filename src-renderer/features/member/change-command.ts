import { shellWord } from '#basics/text/shell-word.ts';
import type { MemberChange } from '#broker/cluster/member/model/member-change.ts';

/** Returns the `jetlab` CLI command that performs this change of cluster members. */
export function changeCommand(change: MemberChange): string {
  if ('node' in change) return `jetlab node ${change.kind} ${change.node}`;
  if (change.kind !== 'move') return `jetlab node ${change.kind}`;
  return `jetlab node move ${shellWord(change.stream)} --from ${change.from}${change.to ? ` --to ${change.to}` : ''}`;
}
