import { unzipSync, zipSync } from 'fflate';
import readSheets from 'read-excel-file/universal';
import type { Design } from '#features/design/model/document.ts';
import { missingPart } from '../../imported-design.ts';
import { askForColumns, type ImportResult } from '../../index.ts';
import { allLines } from '../../remarks/all-lines.ts';
import { mistakesIn, refusedIn } from '../../remarks/check-import.ts';
import { impossibleOrigins, listsAsSubjects } from '../../remarks/likely-slips.ts';
import { literalPlaceholders, openVariables } from '../../remarks/open-variables.ts';
import { listRemark, remark, type NamedLine, type Remark } from '../../remarks/remark.ts';
import { sentenceOf, wordingOf } from '../../remarks/sentence.ts';
import { withoutTwins } from '../../remarks/twins.ts';
import { GRAVITIES } from '../../remarks/wording.ts';
import { ImportSource } from '../../source/source.ts';
import { isNegated } from '../../values/plain-names.ts';
import { withoutWrongValues } from '../../values/wrong-values.ts';
import type { ChosenColumns } from './column-uses.ts';
import { tablesIn } from './find-tables.ts';
import { hasTextBox, placeOf, sheetMarks, type SheetMarks } from './sheet-marks.ts';
import type { TableRow } from './table-text.ts';
import { columnsOfRows, importRows } from './tables.ts';
import { hasTransposed, TRANSPOSED } from './transposed-table.ts';

/** The limit for the unpacked size in bytes, because a small file can unpack to a huge size. */
const MAX_UNPACKED = 50_000_000;

/** Reads the sheets of an xlsx file that have a column for subjects or topics. */
export async function importSpreadsheet(
  bytes: Uint8Array,
  name: string,
  only: string | null,
  columns: ChosenColumns,
): Promise<ImportResult> {
  const fault = (sentence: string): ImportResult => ({ imported: null, fault: sentence });
  let unpacked = 0;
  try {
    const files = unzipSync(bytes, {
      filter: ({ name: path, originalSize }) => {
        if (!/\.(?:xml|rels)$/.test(path)) return false;
        unpacked += originalSize;
        return unpacked <= MAX_UNPACKED;
      },
    });
    if (unpacked > MAX_UNPACKED) return fault(`Its sheets are larger than ${MAX_UNPACKED / 1e6} MB.`);
    if (files['xl/workbook.xml'] === undefined) return fault(kindOf(Object.keys(files)));
    // Zip the files again without compression. To unpack compressed sheets, the xlsx library would start a web worker
    // from a code string, which Jetlab's window does not allow.
    const { buffer } = zipSync(files, { level: 0 });
    const sheets = await readSheets(buffer as ArrayBuffer, { parseNumber: (saved) => new NumberCell(saved) });
    const rows = sheets.map(({ data }) =>
      data.map((row, at) => ({
        cells: row.map(textOf),
        line: at + 1,
        numbers: row.filter((cell) => cell instanceof NumberCell).map(textOf),
      })),
    );
    const marks = sheetMarks(files);
    const ofSheets = sheets.map(({ sheet }, at) => applyMarks(rows[at] ?? [], marks.get(sheet)));
    const tables = sheets.flatMap(({ sheet }, at) => tablesIn(sheet, rows[at] ?? [], columns));
    const withTables = [...new Set(tables.map((table) => table.part))];
    const parts = withTables.length > 1 ? withTables : [];
    if (only !== null && tables.length > 0 && !tables.some((table) => table.part === only))
      return fault(missingPart(only, parts));
    const read = importRows(
      tables.filter((table) => only === null || table.part === only),
      name,
      'Spreadsheet',
      columns,
    );
    const [unclear = []] = rows.map(columnsOfRows).filter((item) => item.length > 0);
    const emptied = ofSheets.flat().filter((one) => GRAVITIES[wordingOf(one).gravity] === 'left out');
    if (read === null && emptied.length > 0)
      return {
        imported: null,
        fault: ['Jetlab finds no subjects in the cells that it reads.', ...emptied.map((one) => sentenceOf(one))].join(
          ' ',
        ),
        ...(unclear.length > 0 && { columns: unclear }),
      };
    if (read === null && rows.some(hasTransposed)) return fault(TRANSPOSED);
    if (read === null)
      return unclear.length > 0
        ? askForColumns(unclear)
        : fault('It is a spreadsheet, but no sheet has a column Subject or Topic.');
    const said = sheets.flatMap(({ sheet }, at) => {
      if (only !== null && sheet !== only) return [];
      const isRead = tables.some(({ part }) => part === sheet);
      const own = isRead ? (ofSheets[at] ?? []) : [];
      if (!isRead && rows[at]?.some(({ cells }) => cells.some(Boolean))) own.push(remark('other-sheet', null));
      if (isRead && only === null && isNegated(sheet)) own.push(remark('unused-sheet', null));
      return own.map((one) => ({ ...one, part: sheet }));
    });
    const { lines = [], remarks = [] } = read;
    const { design: checked, wrong } = withoutWrongValues(read.design, lines);
    const { design, twins } = withoutTwins(checked, lines);
    const all = [...said, ...remarks, ...takenDates(sheets, design), ...wrong, ...twins, ...refusedIn(design, lines)];
    // The checks of a text apply to the cells too. Only a single sheet gives their lines.
    const cells = new ImportSource(
      rows.length === 1
        ? rows
            .flat()
            .map((row) => row.cells.join(' ').replaceAll('\n', ' '))
            .join('\n')
        : '',
      name,
    );
    all.push(...literalPlaceholders(design, cells), ...openVariables(design, cells), ...listsAsSubjects(design, cells));
    all.push(...impossibleOrigins(design, cells), ...mistakesIn(design, all, cells));
    if (Object.keys(files).some((path) => path.startsWith('xl/comments'))) all.push(remark('cell-comments', null));
    if (hasTextBox(files)) all.push(remark('text-boxes', null));
    const entries = allLines(design, lines, cells).toSorted(
      (a, b) => withTables.indexOf(a.part) - withTables.indexOf(b.part),
    );
    return { imported: { ...read, design, lines: entries, remarks: all, parts }, fault: null };
  } catch {
    return fault('It is a damaged spreadsheet or archive.');
  }
}

/**
 * Empties the cells that are struck through or have no saved value. Returns remarks wherever the sheet displays
 * something other than what Jetlab reads.
 */
function applyMarks(rows: readonly TableRow[], marks: SheetMarks | undefined): Remark[] {
  if (marks === undefined) return [];
  const isFilled = (cell: string): boolean => Boolean(rows[placeOf(cell).row - 1]?.cells[placeOf(cell).column - 1]);
  const struck = marks.struck.filter(isFilled);
  for (const { row, column } of [...struck, ...marks.raised, ...marks.unsaved].map(placeOf)) {
    const own = rows[row - 1];
    if (own === undefined || column < 1 || column > own.cells.length) continue;
    own.cells[column - 1] = '';
    (own.emptied ??= []).push(column - 1);
  }
  const hidden = marks.hiddenRows.filter((row) => rows[row - 1]?.cells.some(Boolean));
  const columns = (rows[0]?.cells ?? []).flatMap((_, at) => {
    const isHidden = marks.hiddenColumns.some(({ min, max }) => min <= at + 1 && at + 1 <= max);
    return (isHidden && rows.find(({ cells }) => cells[at])?.cells[at]) || [];
  });
  const named = (names: readonly string[]): NamedLine[] => names.map((name) => [name, null]);
  return [
    ...(marks.isHidden ? [remark('hidden-sheet', null)] : []),
    ...(marks.hasStrikeRule ? [remark('strike-rule', null)] : []),
    ...listRemark('hidden-rows', named(hidden.map(String))),
    ...listRemark('hidden-columns', named(columns)),
    ...listRemark('formatted-cells', named(marks.formatted)),
    ...listRemark('struck-cells', named(struck)),
    ...listRemark('raised-cells', named(marks.raised)),
    ...listRemark('unsaved-cells', named(marks.unsaved)),
  ];
}

/** A cell that is saved as a number. */
class NumberCell {
  readonly #saved: string;

  constructor(saved: string) {
    this.#saved = saved;
  }

  /** Integers keep all their digits. Other numbers lose their floating-point noise, as in 0.10000000000000001. */
  toString(): string {
    return /^-?\d+$/.test(this.#saved) ? this.#saved : String(Number(this.#saved));
  }
}

/**
 * Reports the date cells that ended up in the design. A spreadsheet converts a text such as `1-10` to a date, and the
 * original text is lost.
 */
function takenDates(
  sheets: readonly { sheet: string; data: readonly (readonly unknown[])[] }[],
  design: Design,
): Remark[] {
  const taken = JSON.stringify(design);
  return sheets.flatMap(({ sheet, data }) =>
    data.flatMap((row, at) =>
      [...new Set(row.filter((cell) => cell instanceof Date).map(textOf))]
        .filter((date) => taken.includes(date))
        .map((date) => ({ ...remark('date-cell', at + 1, { date }), part: sheet })),
    ),
  );
}

function textOf(cell: unknown): string {
  if (cell === null || cell === undefined) return '';
  if (!(cell instanceof Date)) return String(cell);
  if (cell.getUTCFullYear() > 1901) return cell.toISOString().replace(/T00:00:00\.000Z$/, '');
  // A sheet saves a duration such as 36:00:00 as a time after its day 0.
  const elapsed = new Date(Math.round((cell.getTime() - Date.UTC(1899, 11, 30)) / 1000) * 1000);
  return `${Math.floor(elapsed.getTime() / 3_600_000)}${elapsed.toISOString().slice(13, 19)}`;
}

function kindOf(paths: readonly string[]): string {
  if (paths.some((path) => path.startsWith('word/'))) return 'It is a Word document. Save its table as CSV.';
  if (paths.includes('content.xml')) return 'It is an OpenDocument file. Save it as xlsx or CSV.';
  return 'It is an archive. Unpack it, and open its files or the folder.';
}
