import type { PlannedSubject } from '#features/design/model/document.ts';
import { assumed, changed, type Remark } from '../../remarks/remark.ts';
import { isBare } from '../../values/amounts.ts';
import { isNoName } from '../../values/plain-names.ts';
import { assumedSize } from '../../values/size-units.ts';
import { lostCompaction } from '../../values/topic-keep.ts';
import { readingOfCell } from './column-doubts.ts';
import { isNothing, type ColumnUse } from './column-uses.ts';
import { hasNumbers, ownColumn, servicesIn, type OwnColumn } from './own-columns.ts';
import { doubtsOfServices, isOfDesigner, isOwnTable } from './table-cells.ts';
import { freeText, plainCell, type TableRow, type TextTable } from './table-text.ts';

/** Matches a retention in months: `6 months`, `P6M`, or a number followed by a column title such as `Keep (months)`. */
const MONTHS = /^\d+ ?months?\b|^P(?:\d+Y)?\d+M|^\d+ .*\(months?\)$/i;
/**
 * Matches the title of Kafka's cleanup policy column, which shows whether a topic keeps only the last message of each
 * key.
 */
export const CLEANUP = /^cleanup[ _.]policy$/i;
/** Matches a further row inside a cell, as after a stray quote. */
const HAS_ROW = /\n[\w-]+(?:\.[\w*>{}-]+)+[,;\t]/;

/** What a row of a table says about its subjects. */
export interface RowFacts {
  facts: Partial<PlannedSubject>;
  /** A sentence for each cell that was left out. */
  wrong: string[];
}

interface Cell {
  text: string;
  title: string;
  column: OwnColumn;
  line: number;
  isNumber: boolean;
}

/** Reads the cells that stand beside the subjects of a table, such as their rate, retention and services. */
export class RowReader {
  readonly #table: TextTable;
  readonly #columns: (OwnColumn | null)[];
  readonly #isOwn: boolean;
  readonly #report: (remark: Remark) => void;
  /** The ambiguities that are already reported. Each kind is reported only once per column. */
  readonly #doubted = new Set<string>();

  constructor(table: TextTable, uses: readonly ColumnUse[], report: (remark: Remark) => void) {
    const { heads, rows } = table;
    const numbers = uses.flatMap((use, i) =>
      hasNumbers(use) ? rows.flatMap((row) => (isNumberIn(row, i) ? [] : plainCell(row.cells[i] ?? ''))) : [],
    );
    this.#table = table;
    this.#columns = uses.map((use, i) =>
      /^(?:subject|stream|ignore)$/.test(use) ? null : ownColumn(heads[i] ?? '', numbers, use),
    );
    this.#isOwn = isOwnTable(table);
    this.#report = report;
  }

  /** Reads one row, and reports what it assumes of its cells. */
  read(given: TableRow): RowFacts {
    const { cells, line } = given;
    const { heads } = this.#table;
    const wrong = cells.slice(heads.length).flatMap((cell) => (cell === '' ? [] : `“${cell}” is in no column.`));
    const row: RowFacts = { facts: {}, wrong };
    for (const [i, column] of this.#columns.entries()) {
      if (column === null) continue;
      const text = column.id === 'purpose' ? freeText(cells[i] ?? '', this.#table) : plainCell(cells[i] ?? '');
      this.#addCell({ text, title: heads[i] ?? '', column, line, isNumber: isNumberIn(given, i) }, row);
    }
    const policy = heads.findIndex((head) => CLEANUP.test(head));
    addCleanupPolicy(heads[policy] ?? '', cells[policy] ?? '', row);
    return row;
  }

  #addCell(cell: Cell, row: RowFacts): void {
    const { text, title, column, line } = cell;
    if (column.id === 'keep' && /^none$/i.test(text))
      row.wrong.push(`${title}: left out ${text}, which can mean no limit or no storage.`);
    if (text === '*') row.wrong.push(`${title}: left out *.`);
    if (/^(?:tbd|na|\?)$/i.test(text))
      this.#report(changed(`The design has no value for “${text}” under ${title}.`, line));
    if (isNothing(text)) return;
    if (column.id === 'publishers' || column.id === 'subscribers') return this.#addServices(cell, row);
    if (column.id === 'owner' && !this.#isOwn && (isNoName(text) || /[^\p{L}\p{Nd} @_.-]| (?:and|or) /u.test(text)))
      this.#report(assumed(`Jetlab takes “${text}” as the name of one owner.`, line));
    if (column.id === 'purpose' && HAS_ROW.test(text))
      this.#report(assumed(`${title}: Jetlab takes all lines between the quotes as one text, and not as rows.`, line));
    if (column.id === 'order' && isNoName(text))
      this.#report(assumed(`Jetlab takes “${text}” as an ordering key.`, line));
    this.#addValue(cell, row);
  }

  #addServices(cell: Cell, row: RowFacts): void {
    const { names, others } = servicesIn(cell.text);
    if (others.length > 0) row.wrong.push(`${cell.title}: left out ${others.join(', ')}.`);
    if (names === '') return;
    const queues = cell.column.id === 'publishers' ? 'never' : this.#isOwn ? 'always' : 'maybe';
    for (const doubt of doubtsOfServices(cell.text, names, queues, cell.line)) this.#report(doubt);
    this.#addValue({ ...cell, text: names }, row);
  }

  #addValue(cell: Cell, { facts, wrong }: RowFacts): void {
    const { text, title, column, line } = cell;
    const hasOwnUnits = this.#isOwn || isOfDesigner(this.#table);
    const amount = column.read(text, hasOwnUnits, cell.isNumber);
    const [read, doubts] = 'value' in amount ? [amount.value, []] : [amount.guess, amount.doubts];
    if ('wrong' in read) wrong.push(`${title}: ${read.wrong}`);
    else if (column.id === 'keep' && doubts.length > 0)
      wrong.push(`${title}: left out ${text}, ${doubts.map(({ reason }) => reason).join(' and ')}.`);
    else {
      for (const { of, reading } of doubts) {
        if (!this.#doubted.has(`${title} ${of}`)) this.#report(assumed(`${title}: Jetlab reads ${reading}.`, line));
        this.#doubted.add(`${title} ${of}`);
      }
      for (const remark of assumedOfValue(cell, read.patch, hasOwnUnits)) this.#report(remark);
      // A table can have both a description column and a remarks column. Join them into the purpose.
      if (facts.purpose !== undefined && read.patch.purpose !== undefined) facts.purpose += `; ${read.patch.purpose}`;
      else Object.assign(facts, read.patch);
    }
  }
}

function isNumberIn({ cells, numbers = [] }: TableRow, column: number): boolean {
  return numbers.includes(cells[column] ?? '');
}

function assumedOfValue(
  { text, title, column, line }: Cell,
  value: Partial<PlannedSubject>,
  hasOwnUnits: boolean,
): Remark[] {
  const withUnit = (unit: string): string => (isBare(text) ? `${text} ${unit}` : text);
  const isKeep = column.id === 'keep';
  const inexact = readingOfCell(column.id, isKeep ? withUnit(column.unit) : text, value);
  return [
    isKeep && MONTHS.test(`${text} ${title}`)
      ? assumed(`${text} became ${value.keep}, with months of 30 days.`, line)
      : [],
    inexact === null || (isKeep && hasOwnUnits && value.keep === text) ? [] : assumed(`${title}: ${inexact}`, line),
    column.id === 'size' && !hasOwnUnits ? assumedSize(withUnit(column.unit.toUpperCase()), value.size, line) : [],
  ].flat();
}

/** Kafka applies a retention time to a compacted topic only if its policy also has `delete`. */
function addCleanupPolicy(title: string, policy: string, { facts, wrong }: RowFacts): void {
  const [compacts, deletes] = [/compact/i.test(policy), /delete/i.test(policy)];
  if (isNothing(policy)) return;
  if (policy.replaceAll(/compact(?:ed|ion)?|delete|and|[^\p{L}\p{N}]/giu, '') !== '' || !(compacts || deletes))
    wrong.push(`${title}: left out ${policy}.`);
  else if (compacts && deletes && facts.keep?.match(/^\d/)) wrong.push(lostCompaction(facts.keep));
  else if (compacts) {
    if ((facts.keep ?? 'forever') !== 'forever')
      wrong.push(`Left out: the retention ${facts.keep} of a compacted topic.`);
    if (deletes && facts.keep === undefined) wrong.push(`${title}: left out delete, for lack of a retention.`);
    facts.keep = 'last';
  }
}
