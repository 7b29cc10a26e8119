import { fieldNamed } from '../../values/field-names.ts';
import { columnTitle, saysSubjects } from './column-titles.ts';
import { plainCell, type TableRow } from './table-text.ts';

export const TRANSPOSED =
  'It is a table with its titles in the first column. Jetlab reads titles only from a row, so transpose the table.';

/** Whether a row has subjects to the right of the title Subjects, and the cells below that title are titles too. */
export function isTransposed(cells: readonly string[], below: readonly TableRow[]): boolean {
  const at = cells.findIndex(Boolean);
  if (!/\w[./]\S/.test(cells[at + 1] ?? '') || !saysSubjects(plainCell(cells[at] ?? ''))) return false;
  const others = below.slice(0, 50).flatMap((row) => plainCell(row.cells[at] ?? '') || []);
  const titles = others.filter((cell) => (columnTitle(cell) ?? fieldNamed('stream', cell)) !== null);
  return titles.length > 0 && titles.length * 2 >= others.length;
}

/** Whether the first rows of a sheet belong to a table with its titles in a column. */
export function hasTransposed(rows: readonly TableRow[]): boolean {
  return rows.slice(0, 20).some(({ cells }, at) => isTransposed(cells, rows.slice(at + 1)));
}
