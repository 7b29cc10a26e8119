import type { MergeConflict } from '../edit/merge-items.ts';
import type { ReadLine } from './imported-design.ts';
import { leftOut, type Remark } from './remark.ts';

/**
 * Reports what a merge has not taken of an import.
 *
 * @param holder what has the values that stay, as the subject of a sentence: `Another file`
 * @param lines those of the import, which give each remark its place
 */
export function conflictRemarks(
  conflicts: readonly MergeConflict[],
  holder: string,
  lines: readonly ReadLine[],
): Remark[] {
  const places = new Map(lines.toReversed().map((line) => [`${line.is} ${line.became}`, line]));
  return conflicts.map(({ kind, name, fields }) => {
    const { part = '', line = null } = places.get(`${kind} ${name}`) ?? {};
    const differ = fields.length === 0 ? 'They differ.' : `They differ in ${fields.join(', ')}.`;
    return { ...leftOut(`${holder} has the ${kind} ${name} too, and its values stay. ${differ}`, line), part };
  });
}
