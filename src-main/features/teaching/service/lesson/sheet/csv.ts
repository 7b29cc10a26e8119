import { CSV_BOM, csvCell } from '#basics/text/csv.ts';
import { COLUMNS, type SheetRow } from './sheet-row.ts';

/** CSV as in RFC 4180, with a byte order mark so that spreadsheets read it as UTF-8. */
export function sheetCsv(rows: readonly SheetRow[]): string {
  const lines = [COLUMNS.map(([, title]) => title), ...rows.map((row) => COLUMNS.map(([key]) => row[key]))];
  return `${CSV_BOM}${lines.map((cells) => cells.map(csvCell).join(',')).join('\r\n')}\r\n`;
}
