import type { PlannedSubject } from '#features/design/model/document.ts';
import type { ColumnId } from '#features/design/model/table/columns.ts';
import { reason, remark, type Reason, type Remark } from '../../remarks/remark.ts';
import { isBare, YEARS } from '../../values/amounts.ts';
import { isNoName } from '../../values/plain-names.ts';
import { assumedSize } from '../../values/size-units.ts';
import { isNothing, type ColumnUse } from './column-uses.ts';
import { hasNumbers, ownColumn, servicesIn, type OwnColumn } from './own-columns.ts';
import { doubtsOfServices, isOfDesigner, isOwnTable, withoutColumn } from './table-cells.ts';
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
  /** A reason for each cell that was left out. */
  wrong: Reason[];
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
  readonly #remarks: Remark[];
  /** The ambiguities that are already reported. Each kind is reported only once per column. */
  readonly #doubted = new Set<string>();

  constructor(table: TextTable, uses: readonly ColumnUse[], remarks: Remark[]) {
    const { heads, rows } = table;
    const numbers = uses.flatMap((use, i) =>
      hasNumbers(use) ? rows.flatMap((row) => (isNumberIn(row, i) ? [] : plainCell(row.cells[i] ?? ''))) : [],
    );
    this.#table = table;
    this.#columns = uses.map((use, i) =>
      /^(?:subject|stream|ignore)$/.test(use) ? null : ownColumn(heads[i] ?? '', numbers, use),
    );
    this.#isOwn = isOwnTable(table);
    this.#remarks = remarks;
  }

  /** Reads one row, and reports what it assumes of its cells. */
  read(given: TableRow): RowFacts {
    const { cells, line } = given;
    const { heads } = this.#table;
    const row: RowFacts = { facts: {}, wrong: withoutColumn(cells, heads) };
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
    if (column.id === 'keep' && /^none$/i.test(text)) row.wrong.push(reason('zero-keep-cell', { title, text }));
    if (text === '*') row.wrong.push(reason('unread-cell', { title, text }));
    if (/^(?:tbd|na|\?)$/i.test(text)) this.#remarks.push(remark('cell-without-value', line, { title, text }));
    if (isNothing(text)) return;
    if (column.id === 'publishers' || column.id === 'subscribers') return this.#addServices(cell, row);
    if (column.id === 'owner' && !this.#isOwn && (isNoName(text) || /[^\p{L}\p{Nd} @_.-]| (?:and|or) /u.test(text)))
      this.#remarks.push(remark('cell-as-owner', line, { text }));
    if (column.id === 'purpose' && HAS_ROW.test(text)) this.#remarks.push(remark('rows-in-cell', line, { title }));
    if (column.id === 'order' && isNoName(text)) this.#remarks.push(remark('cell-as-order', line, { text }));
    this.#addValue(cell, row);
  }

  #addServices(cell: Cell, row: RowFacts): void {
    const { names, others } = servicesIn(cell.text);
    if (others.length > 0) row.wrong.push(reason('beside-services', { title: cell.title, notes: others }));
    if (names === '') return;
    const queues = cell.column.id === 'publishers' ? 'never' : this.#isOwn ? 'always' : 'maybe';
    this.#remarks.push(...doubtsOfServices(cell.text, names, queues, cell.line));
    this.#addValue({ ...cell, text: names }, row);
  }

  #addValue(cell: Cell, { facts, wrong }: RowFacts): void {
    const { text, title, column, line } = cell;
    const hasOwnUnits = this.#isOwn || isOfDesigner(this.#table);
    const amount = column.read(text, hasOwnUnits, cell.isNumber);
    const [read, doubts] = 'value' in amount ? [amount.value, []] : [amount.guess, amount.doubts];
    if ('wrong' in read) wrong.push(read.wrong);
    else if (column.id === 'keep' && doubts.length > 0)
      wrong.push(reason('ambiguous-cell', { title, text, doubts: doubts.map((one) => one.reason).join(' and ') }));
    else {
      for (const { of, reading } of doubts) {
        if (!this.#doubted.has(`${title} ${of}`)) this.#remarks.push(remark('column-unit', line, { title, reading }));
        this.#doubted.add(`${title} ${of}`);
      }
      this.#remarks.push(...assumedOfValue(cell, read.patch, hasOwnUnits));
      // A table can have both a description column and a remarks column. Join them into the purpose.
      if (facts.purpose !== undefined && read.patch.purpose !== undefined) facts.purpose += `; ${read.patch.purpose}`;
      else Object.assign(facts, read.patch);
    }
  }
}

function isNumberIn({ cells, numbers = [] }: TableRow, column: number): boolean {
  return numbers.includes(cells[column] ?? '');
}

const ROUGH = /^(?:[~≈<>]|about|approx|circa|ca\b|up to|max)|\+$/i;
/** For each column, matches the cells that Jetlab can convert only approximately. */
const INEXACT: Partial<Record<ColumnId, RegExp>> = {
  rate: new RegExp(String.raw`${ROUGH.source}|month|\d ?m(?:/|$)|(?:/|per |every \d* ?)m$`, 'i'),
  size: ROUGH,
  keep: YEARS,
  durability:
    /^(?!(?:yes|no|y|n|true|false|[✓✔✅✗❌]|(?:loss-)?(?:critical|tolerant)|at[- ](?:least|most)[- ]once)$)/iu,
  kind: /^(?!(?:event|command|request|state)$)/i,
};
const UNITS: Partial<Record<ColumnId, string>> = { rate: ' messages per second', size: ' bytes' };

function assumedOfValue(
  { text, title, column, line }: Cell,
  read: Partial<PlannedSubject>,
  hasOwnUnits: boolean,
): Remark[] {
  const { id, unit } = column;
  const whole = isBare(text) ? `${text} ${id === 'size' ? unit.toUpperCase() : unit}` : text;
  const about = { title, text: id === 'keep' ? whole : text, value: String(read[id]) + (UNITS[id] ?? '') };
  const isInexact = INEXACT[id]?.test(about.text) === true && !(id === 'keep' && hasOwnUnits && read.keep === text);
  return [
    id === 'keep' && MONTHS.test(`${text} ${title}`) ? remark('cell-in-months', line, { ...about, text }) : [],
    isInexact ? remark(id === 'keep' ? 'cell-in-years' : 'rough-cell', line, about) : [],
    id === 'size' && !hasOwnUnits ? assumedSize(whole, read.size, line) : [],
  ].flat();
}

/** Kafka applies a retention time to a compacted topic only if its policy also has `delete`. */
function addCleanupPolicy(title: string, policy: string, { facts, wrong }: RowFacts): void {
  const [compacts, deletes] = [/compact/i.test(policy), /delete/i.test(policy)];
  if (isNothing(policy)) return;
  if (policy.replaceAll(/compact(?:ed|ion)?|delete|and|[^\p{L}\p{N}]/giu, '') !== '' || !(compacts || deletes))
    wrong.push(reason('unread-cell', { title, text: policy }));
  else if (compacts && deletes && facts.keep?.match(/^\d/)) wrong.push(reason('lost-compaction', { age: facts.keep }));
  else if (compacts) {
    if (facts.keep !== undefined && facts.keep !== 'forever')
      wrong.push(reason('compacted-row-retention', { keep: facts.keep }));
    if (deletes && facts.keep === undefined) wrong.push(reason('cleanup-without-retention', { title }));
    facts.keep = 'last';
  }
}
