import type { Design } from '../document.ts';
import type { EditStep } from '../edit/change.ts';
import { rewriteSubjectFields } from '../edit/subject-fields.ts';
import { toPattern } from '../tokens.ts';
import { isInBranch } from '../tree/token-tree.ts';

/**
 * Returns the steps that update the references to a branch whose path changes from `from` to `to`. They change every
 * subject field that begins with the old path. A pattern that merely matches the branch, such as `>` or
 * `*.created`, stays unchanged.
 */
export function followRename(design: Design, from: string, to: string): EditStep[] {
  const before = toPattern(from);
  const after = toPattern(to);
  if (before === after) return [];
  const renamed = (text: string): string => {
    // Leave the text unchanged if the old path consists only of wildcards. A pattern can begin with the same wildcards
    // without referring to this branch.
    if (!/[^*.]/.test(before)) return text;
    return isInBranch(text, before) ? after + text.slice(before.length) : text;
  };
  return rewriteSubjectFields(design, (pattern) => [renamed(pattern)]);
}
