import { columnNamed } from '#features/design/model/table/columns.ts';
import { columnKey, formOf, type ChosenColumns } from './column-uses.ts';
import { isRoleTable } from './role-rows.ts';
import { mayBeTitles } from './table-layout.ts';
import { plainCell, type TableRow, type TextTable } from './table-text.ts';

/** Maximum number of rows before the column titles, such as a heading or empty lines. */
const MAX_BEFORE = 20;

/** Matches a cell that begins with a name of several tokens, other than a title such as `kafka.topic`. */
const BEGINS_WITH_SUBJECT =
  /^(?!\S*\.(?:subject|topic|channel|name|key|id|type)s?$)[a-z][\w-]+(?:\.[\w*>{}-]+)+(?:\s|$)/;

/** The tables in the rows of a sheet, each with its titles and the rows above it. */
export function tablesIn(part: string, rows: readonly TableRow[], chosen: ChosenColumns): TextTable[] {
  for (const needsKnownTitle of [true, false]) {
    for (const [at, row] of rows.slice(0, MAX_BEFORE).entries()) {
      const heads = headsOf(row);
      // A row that begins with a subject is an item of a list, unless another cell is the title of the subjects.
      const isItem = BEGINS_WITH_SUBJECT.test(heads[0] ?? '') && !areKnown(heads.slice(1), chosen);
      if (isItem && Object.keys(chosen).length === 0) continue;
      const isHead = needsKnownTitle
        ? areKnown(heads, chosen) || beginsTable(rows, at, chosen)
        : heads.filter(Boolean).length > 1;
      if (!isHead) continue;
      const next = nextTable(rows, at, chosen);
      const below = rows.slice(at + 1, next);
      const table = withUnits({ part, heads, line: row.line, rows: below, prefix: '', above: rows.slice(0, at) });
      if (!isTable(table, chosen)) continue;
      const further = tablesIn(part, rows.slice(next), chosen);
      // Rows that give no table of their own stay in this one, so that the account has them.
      return further.length > 0 ? [table, ...further] : [{ ...table, rows: table.rows.concat(rows.slice(next)) }];
    }
  }
  return [];
}

function areKnown(heads: readonly string[], chosen: ChosenColumns): boolean {
  return (
    isRoleTable(heads) ||
    heads.map(columnKey).some((key) => columnNamed(key) === 'subject' || chosen[key] === 'subject')
  );
}

/** The index of the next row of titles after those at `start`; the number of rows if there is none. */
function nextTable(rows: readonly TableRow[], start: number, chosen: ChosenColumns): number {
  const titles = rows[start]?.cells.join();
  const next = rows.findIndex((row, at) => {
    const standsOut = isEmpty(rows[at - 1]) || mayBeTitles(rows, at) || row.cells.join() === titles;
    return at > start + 1 && standsOut && beginsTable(rows, at, chosen);
  });
  return next < 0 ? rows.length : next;
}

function beginsTable(rows: readonly TableRow[], at: number, chosen: ChosenColumns): boolean {
  const row = rows[at];
  if (row === undefined || isEmpty(row)) return false;
  const table = { part: '', heads: headsOf(row), line: row.line, rows: untilEmpty(rows, at + 1), prefix: '' };
  // Without a known title, any row above some subjects would pass as their titles.
  const isKnown = areKnown(table.heads, chosen) || /^(?:consumers|services)$/.test(formOf(table, chosen)?.is ?? '');
  return isKnown && isTable(withUnits(table), chosen);
}

/** The first group of filled rows from an index on. */
function untilEmpty(rows: readonly TableRow[], from: number): TableRow[] {
  const below = rows.slice(from, from + MAX_EXAMINED);
  const end = below.findIndex((row, at) => at > 0 && isEmpty(row));
  return end < 0 ? below : below.slice(0, end);
}

/** Whether a row is missing or has no text. */
export function isEmpty(row: TableRow | undefined): boolean {
  return row?.cells.every((cell) => cell === '') ?? true;
}

/**
 * Returns a row's cells as column titles, without a leading `#` comment sign. A row with a single cell keeps its `#`,
 * because there it marks a Markdown heading.
 */
export function headsOf({ cells }: TableRow): string[] {
  return cells.map((cell, at) => (at === 0 && cells.length > 1 ? cell.replace(/^#\s*/, '') : cell));
}

const UNIT =
  /^[([]?(?:(?:msgs?|messages|events)?\s*(?:\/|per)\s*\w+|[km]?i?b|bytes?|ms|s|sec(?:onds)?|min(?:utes)?|h(?:ours)?|d(?:ays)?)[)\]]?$/i;

/** If the first row below the titles holds the units of the columns, moves those units into the titles. */
function withUnits(table: TextTable): TextTable {
  const [units, ...rows] = table.rows;
  const given = units?.cells.filter((cell) => cell !== '') ?? [];
  if (units === undefined || given.length === 0 || !given.every((cell) => UNIT.test(cell))) return table;
  const heads = table.heads.map((head, at) => {
    const unit = (units.cells[at] ?? '').replaceAll(/[()[\]]/g, '');
    return unit === '' ? head : `${head} (${unit})`;
  });
  return { ...table, heads, rows };
}

const MAX_EXAMINED = 300;

/**
 * Whether the table has known columns, and at least half of the filled cells in its subject and consumer columns look
 * like names. The titles alone are not enough, because any text can contain commas and the word "topic".
 */
function isTable(table: TextTable, chosen: ChosenColumns): boolean {
  if (isRoleTable(table.heads)) return table.rows.length > 0;
  const form = formOf(table, chosen);
  if (form === null) return false;
  const names = ['subject', 'publishes', 'subscribes', 'consumer'] as const;
  const cells = table.rows
    .slice(0, MAX_EXAMINED)
    .flatMap((row) =>
      form.uses.flatMap((use, at) => (names.some((name) => name === use) ? [plainCell(row.cells[at] ?? '')] : [])),
    );
  const filled = cells.filter((cell) => cell !== '');
  const isTitled = table.heads.length > 1 && areKnown(table.heads, chosen);
  const plain = filled.filter(
    (cell) =>
      (isTitled && /^[\w-]+(?:[./][\w*>{}+#-]+)+ [\w(]/.test(cell)) ||
      /^[^\s"'()=`;]+(?:[,;\n]\s*[^\s"'()=`;]+)*$/.test(cell.replaceAll(/[{<[][^{}<>[\]]*[}>\]]/g, 'x')),
  );
  return filled.length > 0 && plain.length * 2 >= filled.length;
}
