import type { Merge } from '../edit/merge.ts';
import type { ReadLine } from './imported-design.ts';
import { assumed, leftOut, type Remark } from './remark.ts';

/**
 * Reports what a merge has not taken of an import, and what it has assumed.
 *
 * @param holder what has the values that stay, as the subject of a sentence: `Another file`
 * @param lines those of the import, which give each remark its place
 */
export function mergeRemarks({ conflicts, assumptions }: Merge, holder: string, lines: readonly ReadLine[]): Remark[] {
  const places = new Map(lines.toReversed().map((line) => [`${line.is} ${line.became}`, line]));
  const notTaken = conflicts.map(({ kind, name, fields }) => {
    const { part = '', line = null } = places.get(`${kind} ${name}`) ?? {};
    const differ = fields.length === 0 ? 'They differ.' : `They differ in ${fields.join(', ')}.`;
    return { ...leftOut(`${holder} has the ${kind} ${name} too, and its values stay. ${differ}`, line), part };
  });
  return [...assumptions.map((text) => assumed(text)), ...notTaken];
}
