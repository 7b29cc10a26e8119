import { TABLE_COLUMNS } from '#features/design/model/table/columns.ts';
import { listRemark, reason, remark, type NamedLine, type Reason, type Remark } from '../../remarks/remark.ts';
import { doubtOfName } from '../../values/plain-names.ts';
import { isNothing, type ColumnUse } from './column-uses.ts';
import { plainCell, TOTAL, type TextTable } from './table-text.ts';

/** Matches a cell that points to the cell above it. */
const DITTO = /^(?:["“”„〃↑^]+|''|-"-|ditto|idem|same|(?:same )?(?:as|see) above)\.?$/i;
/** Matches what may separate two services, or be a part of one name. */
const JOINED = /\s(\/|&|\+|and)\s/;

/** Titles that only Jetlab's own tables have in this order: those of the Designer and of the Markdown export. */
const OWN_TITLES = /^Subject,Declared,|^Subject,Purpose,Kind,Durability,Retention,Stored in,/;
/** The other titles of the Markdown export. People write these too. */
const EXPORTED_TITLES = /^Stream,Subjects,Retention,Storage,Replicas,Max age$|^Consumer,Stream,Filters$/;

/**
 * Whether Jetlab wrote the table. If so, an empty cell is simply empty (not a merged cell), and `a/b` means the service
 * `a` with the queue group `b`.
 */
export function isOwnTable({ heads, isInExport = false }: TextTable): boolean {
  return OWN_TITLES.test(heads.join()) || (isInExport && EXPORTED_TITLES.test(heads.join()));
}

/** Whether a table has some columns of the Designer's table, with its title for the rate, and no others. */
export function isOfDesigner({ heads }: TextTable): boolean {
  return heads.includes('Msg/s') && heads.every((head) => TABLE_COLUMNS.some(({ title }) => title === head));
}

/** A reason for each filled cell after the last title. */
export function withoutColumn(cells: readonly string[], heads: readonly string[]): Reason[] {
  return cells.slice(heads.length).flatMap((text) => (text === '' ? [] : reason('cell-without-column', { text })));
}

const UNDECIDED = /^(?:tbd|\?)$/i;

/** Whether a column decides where messages go, so that a missing value changes what the design does. */
function isOfRouting(use: ColumnUse, title: string): boolean {
  return /^(?:subject|stream|publishes|subscribes)$/.test(use) || (use === 'setting' && /filter|subject/i.test(title));
}

/**
 * Empties and reports the cells that say “ditto”. Also reports empty cells below a filled cell, because they may be
 * merged cells, and undecided subjects, streams and filters.
 */
export function withoutDittos(table: TextTable, uses: readonly ColumnUse[]): { table: TextTable; remarks: Remark[] } {
  const remarks: Remark[] = [];
  const rows = table.rows.map((row) => ({ ...row, cells: [...row.cells] }));
  const items = rows.filter(({ cells }) => cells.some(Boolean) && !cells.some((cell) => TOTAL.test(plainCell(cell))));
  const empty: NamedLine[] = [];
  for (const [at, use] of uses.entries()) {
    if (use === 'ignore') continue;
    const title = table.heads[at] ?? '';
    let above = '';
    for (const { cells, line, emptied = [] } of items) {
      const cell = plainCell(cells[at] ?? '');
      if (cell.split(/[,;\n]/).some((part) => UNDECIDED.test(part.trim())) && isOfRouting(use, title))
        remarks.push(remark('undecided-cell', line, { title, text: cell }));
      if (DITTO.test(cell)) {
        remarks.push(remark('ditto-cell', line, { title, text: cell }));
        cells[at] = '';
      } else if (cell !== '') above = cell;
      else if (!isNothing(above) && use !== 'subject' && !emptied.includes(at)) empty.push([title, line]);
    }
  }
  if (!isOwnTable(table)) remarks.push(...listRemark('empty-cells', empty));
  return { table: { ...table, rows }, remarks };
}

/**
 * Returns a remark for each ambiguity in a cell that lists services.
 *
 * @param names the services that Jetlab has found in the cell, joined with commas
 * @param queues whether a slash in a name begins a queue group
 */
export function doubtsOfServices(
  cell: string,
  names: string,
  queues: 'never' | 'maybe' | 'always',
  line: number,
): Remark[] {
  if (/^[xyn]$/i.test(cell)) return [remark('mark-as-service', line, { text: cell })];
  const [, joint] = JOINED.exec(cell.replaceAll(/\([^()]*\)/g, '')) ?? [];
  const ofNames = names.split(', ').flatMap((name) => {
    const [service = '', queue] = name.split('/');
    if (queue === undefined || queues === 'never') return doubtOfName(name, 'service', line);
    if (queues === 'maybe' && cell.includes(name)) return remark('service-with-queue', line, { name });
    return [...doubtOfName(service, 'service', line), ...doubtOfName(queue, 'queue group', line)];
  });
  return joint === undefined ? ofNames : [remark('joined-services', line, { joint, text: cell }), ...ofNames];
}
