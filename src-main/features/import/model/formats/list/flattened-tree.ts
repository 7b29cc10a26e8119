import type { ReadLine } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';

/** Reports the first name of a list that is indented below another one, and does not begin with it. */
export function flattenedTree(entries: readonly ReadLine[], source: ImportSource): Remark[] {
  // A bullet or an empty cell indents a name too.
  const indentOf = ({ line }: ReadLine): number =>
    source
      .textOf(line ?? 0)
      .replaceAll(/[\t,;]/g, '  ')
      .search(/(?![-*•] )\S/);
  // Before a name of several tokens, a single blank is more likely a slip.
  const slackOf = ({ became }: ReadLine): number => (became.includes('.') ? 1 : 0);
  const nested = entries
    .filter(({ is }) => is === 'subject')
    .find((entry, at, subjects) => {
      const above = subjects[at - 1];
      return (
        above !== undefined &&
        indentOf(entry) > indentOf(above) + slackOf(entry) &&
        !entry.found.startsWith(above.found)
      );
    });
  return nested === undefined ? [] : [remark('flattened-tree', nested.line)];
}
