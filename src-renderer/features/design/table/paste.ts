import Papa from 'papaparse';
import type { PlannedSubject } from '#features/design/model/document.ts';
import { columnNamed, TABLE_COLUMNS, type ColumnId, type TableColumn } from '#features/design/model/table/columns.ts';

/** The text of the cells that were pasted from a spreadsheet or from the subject table. */
export interface PastedCells {
  rows: string[][];
  /**
   * The column of each pasted cell, if the first pasted row holds column titles. That row is then left out of `rows`.
   */
  heads: ColumnId[] | null;
}

/** The changes that a paste makes. */
export interface PastePlan {
  /** The changed fields of existing subjects, by the subject's index. */
  changes: Map<number, Partial<PlannedSubject>>;
  /** The subjects to add. */
  added: PlannedSubject[];
  /** The reasons why pasted cells or rows were rejected; at most 100. */
  wrong: string[];
}

const MAX_REPORTED = 100;
const MAX_ROWS = 200_000;

/** Reads what a spreadsheet puts on the clipboard: cells with tabs between, or CSV. */
export function readCells(text: string): PastedCells {
  const { data } = Papa.parse<string[]>(text.replace(/\r?\n$/, ''), {
    delimiter: text.includes('\t') ? '\t' : '',
    skipEmptyLines: 'greedy',
    preview: MAX_ROWS,
  });
  const [first = [], ...rest] = data;
  const heads = first.map(columnNamed);
  return heads.length > 0 && heads.every((head) => head !== null) && heads.includes('subject')
    ? { rows: rest, heads: heads as ColumnId[] }
    : { rows: data, heads: null };
}

/** Formats cells as tab-separated text, which a spreadsheet can paste. */
export function writeCells(rows: readonly (readonly string[])[]): string {
  return Papa.unparse(rows as string[][], { delimiter: '\t', newline: '\n' });
}

interface PasteTarget {
  subjects: readonly PlannedSubject[];
  /** For each row of the table from top to bottom, the index of its subject in `subjects`. */
  order: readonly number[];
  /** The cell at which the paste begins. */
  row: number;
  column: number;
  /** The selected rows. A single pasted row is written to all of them. */
  chosen: readonly number[];
}

/**
 * Plans the changes of a paste, which fills cells from the selected cell to the right and down. A single row is written
 * to every selected row. If the paste has column titles, its rows are matched by their subject instead. Rows with an
 * unknown subject, and rows that land below the table's last row, are added as new subjects.
 */
export function planPaste(cells: PastedCells, target: PasteTarget): PastePlan {
  const plan: PastePlan = { changes: new Map(), added: [], wrong: [] };
  const columns = cells.heads
    ? cells.heads.map((id) => TABLE_COLUMNS.findIndex((column) => column.id === id))
    : (cells.rows[0] ?? []).map((_, i) => target.column + i);
  const subjectAt = columns.findIndex((index) => TABLE_COLUMNS[index]?.id === 'subject');
  const bySubject = new Map(target.subjects.map((subject, subjectIndex) => [subject.subject, subjectIndex]));

  if (cells.rows.length === 1 && !cells.heads && target.chosen.length > 1) {
    const patch = readRow(cells.rows[0]!, columns, plan, subjectAt);
    if (patch) for (const subjectIndex of target.chosen) plan.changes.set(subjectIndex, patch);
    return plan;
  }
  for (const [i, row] of cells.rows.entries()) {
    const patch = readRow(row, columns, plan, -1);
    if (!patch) continue;
    const subjectIndex = cells.heads ? bySubject.get(patch.subject ?? '') : target.order[target.row + i];
    if (subjectIndex !== undefined) plan.changes.set(subjectIndex, { ...plan.changes.get(subjectIndex), ...patch });
    else if (patch.subject !== undefined) plan.added.push({ ...patch, subject: patch.subject });
    else addProblem(plan, `Row ${i + 1} has no subject.`);
  }
  return plan;
}

function readRow(
  row: readonly string[],
  columns: readonly number[],
  plan: PastePlan,
  skip: number,
): Partial<PlannedSubject> | null {
  const fields: Partial<PlannedSubject>[] = [];
  for (const [i, text] of row.entries()) {
    const column: TableColumn | undefined = TABLE_COLUMNS[columns[i] ?? -1];
    if (!column || i === skip) continue;
    const read = column.read(text);
    if ('wrong' in read) addProblem(plan, `${column.title}: ${read.wrong}`);
    else fields.push(read.patch);
  }
  return fields.length === 0 ? null : Object.assign({}, ...fields);
}

function addProblem(plan: PastePlan, text: string): void {
  if (plan.wrong.length < MAX_REPORTED) plan.wrong.push(text);
}
