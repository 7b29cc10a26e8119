import { remark, type Remark } from '../../remarks/remark.ts';
import type { ColumnUse } from './column-uses.ts';
import type { TableRow, TextTable } from './table-text.ts';

/** Reports the signs that a table is really several, below or beside each other. */
export function doubtsOfLayout({ heads, line, rows }: TextTable, uses: readonly ColumnUse[]): Remark[] {
  const [first, last] = [uses.findIndex((use) => use !== 'ignore'), uses.findLastIndex((use) => use !== 'ignore')];
  const hasGap = heads.some(
    (head, at) => first < at && at < last && head === '' && rows.every(({ cells }) => !cells[at]),
  );
  const titles = rows.filter((_, at) => mayBeTitles(rows, at));
  return [...(hasGap ? [remark('table-beside', line)] : []), ...titles.map((row) => remark('table-below', row.line))];
}

/**
 * Whether a row can have the titles of a further table. It has only words, and either follows a gap or a heading, or
 * begins each cell with a capital, unlike the row above.
 */
export function mayBeTitles(rows: readonly TableRow[], at: number): boolean {
  const [above, own = []] = [rows[at - 1], rows[at]].map((row) => row?.cells.filter(Boolean));
  if (above === undefined || own.length < 2 || !own.every((cell) => /^\p{L}[\p{L} ()_]*$/u.test(cell))) return false;
  const hasCapitals = (cells: readonly string[]): boolean => cells.every((cell) => /^\p{Lu}[^.]*$/u.test(cell));
  return above.length < 2 || (hasCapitals(own) && !hasCapitals(above));
}
