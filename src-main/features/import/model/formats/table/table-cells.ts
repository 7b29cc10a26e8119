import { TABLE_COLUMNS } from '#features/design/model/table/columns.ts';
import { assumed, leftOut, type Remark } from '../../remarks/remark.ts';
import { doubtOfName } from '../../values/plain-names.ts';
import { isNothing, type ColumnUse } from './column-uses.ts';
import { plainCell, TOTAL, type TextTable } from './table-text.ts';

/** Matches a cell that points to the cell above it. */
const DITTO = /^(?:["“”„〃↑^]+|''|-"-|ditto|idem|same|(?:same )?(?:as|see) above)\.?$/i;
/** Matches what may separate two services, or be a part of one name. */
const JOINED = /\s(\/|&|\+|and)\s/;
const MAX_LINES = 12;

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
  const places: string[] = [];
  for (const [at, use] of uses.entries()) {
    if (use === 'ignore') continue;
    const title = table.heads[at] ?? '';
    const empty: number[] = [];
    let above = '';
    for (const { cells, line, emptied = [] } of items) {
      const cell = plainCell(cells[at] ?? '');
      if (cell.split(/[,;\n]/).some((part) => UNDECIDED.test(part.trim())) && isOfRouting(use, title))
        remarks.push(assumed(`${title}: Jetlab takes what “${cell}” leaves open as nothing.`, line));
      if (DITTO.test(cell)) {
        remarks.push(leftOut(`${title}: Jetlab does not read ${cell} as the value above. Write the value.`, line));
        cells[at] = '';
      } else if (cell !== '') above = cell;
      else if (!isNothing(above) && use !== 'subject' && !emptied.includes(at)) empty.push(line);
    }
    if (empty.length === 0) continue;
    const more = empty.length > MAX_LINES ? ` and ${empty.length - MAX_LINES} more` : '';
    const lines = `${empty.length > 1 ? 'lines' : 'line'} ${empty.slice(0, MAX_LINES).join(', ')}${more}`;
    places.push(`${title} (${lines})`);
  }
  if (places.length > 0 && !isOwnTable(table))
    remarks.push(assumed(`An empty cell means no value, and not the one above: ${places.join(', ')}.`));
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
  if (/^[xyn]$/i.test(cell))
    return [assumed(`Jetlab takes “${cell}” as the name of a service, and not as a mark.`, line)];
  const [, joint] = JOINED.exec(cell.replaceAll(/\([^()]*\)/g, '')) ?? [];
  const ofNames = names.split(', ').flatMap((name) => {
    const [service = '', queue] = name.split('/');
    if (queue === undefined || queues === 'never') return doubtOfName(name, 'service', line);
    if (queues === 'maybe' && cell.includes(name))
      return assumed(`Jetlab reads ${name} as a service and its queue group.`, line);
    return [...doubtOfName(service, 'service', line), ...doubtOfName(queue, 'queue group', line)];
  });
  return joint === undefined ? ofNames : [assumed(`Jetlab reads “${joint}” in ${cell} as a comma.`, line), ...ofNames];
}
