import { SUBJECT_TITLES } from '#features/design/model/export/markdown.ts';
import { TABLE_COLUMNS } from '#features/design/model/table/columns.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import { fieldNamed } from '../../values/field-names.ts';
import { columnTitle, isRoughUnit, saysSubjects, unitOfTitle } from './column-titles.ts';
import { columnKey, READER, type ChosenColumns, type ColumnUse } from './column-uses.ts';
import { NEGATED, NO, YES } from './own-columns.ts';
import { isOfDesigner, isOwnTable } from './table-cells.ts';
import { plainCell, type TextTable } from './table-text.ts';

/** For each column use, the words that a remark uses to say how Jetlab interpreted a column with an ambiguous title. */
const READINGS: Partial<Record<ColumnUse, string>> = {
  subject: 'subjects',
  publishes: 'the subjects that the service publishes',
  subscribes: 'the subjects that the service subscribes to',
  publishers: 'the services that publish',
  subscribers: 'the services that subscribe',
  rate: 'the usual number of messages',
  size: 'the size of a usual message',
  keep: 'how long a message must stay',
  durability: 'whether a message is loss-critical',
  owner: 'the owner',
  order: 'the key by which messages stay in order',
};
const OWN_COLUMNS = new Set([...SUBJECT_TITLES, ...TABLE_COLUMNS.map(({ title }) => title)]);
/** The settings that both streams and consumers have. */
const SHARED = new Set<string | null>(['num_replicas', 'max_bytes', 'metadata']);
const SIDE = /^(?:publish|subscribe|produce|consume|emit|listen)|(?:subject|topic)s?$/;

/**
 * Returns a remark for each column whose meaning Jetlab had to guess: its title is ambiguous, and the user has not
 * chosen a meaning.
 */
export function doubtsOfColumns(table: TextTable, uses: readonly ColumnUse[], chosen: ChosenColumns): Remark[] {
  const isOwn = isOwnTable(table);
  return uses.flatMap((use, at) => {
    const title = table.heads[at] ?? '';
    const wanted = Object.hasOwn(chosen, columnKey(title)) ? chosen[columnKey(title)] : undefined;
    const refusal = uses.some((one) => one === wanted) ? 'column-chosen-twice' : 'column-of-other-table';
    if (wanted !== undefined && wanted !== use) return remark(refusal, table.line, { title, use: wanted });
    // A person can have added columns to a table of Jetlab.
    if (isOwn && OWN_COLUMNS.has(title)) return [];
    // Choosing a column does not say which way its answers go.
    if (use === 'durability' && columnTitle(title)?.id !== use && readsAnswers(table, at))
      return remark('column-of-answers', table.line, { title });
    const isShared = use === 'setting' && uses.includes('consumer') && SHARED.has(fieldNamed('stream', title));
    const reading = READINGS[use];
    const unit = use === 'rate' || use === 'keep' ? unitOfTitle(use, title) : '';
    const isSettled = Object.hasOwn(chosen, columnKey(title)) && !isRoughUnit(use, unit);
    if (isSettled || isCertain(title, use, table.heads)) return [];
    if (isShared) return remark('column-of-consumer', table.line, { title });
    if (reading === undefined || (title === 'Bytes' && isOfDesigner(table))) return [];
    const units: Record<string, string> = { s: 'second', min: 'minute', month: 'month of 30 days' };
    const how =
      unit === '' ? '' : use === 'rate' ? ` per ${units[unit] ?? unit}` : `, in ${unit.replace(/^min$/, 'minutes')}`;
    return remark('column-meaning', table.line, { title: title || at + 1, meaning: reading + how });
  });
}

/** Whether a column has yes or no, and Jetlab takes yes there as loss-critical. */
function readsAnswers({ heads, rows }: TextTable, at: number): boolean {
  const cells = rows.map((row) => plainCell(row.cells[at] ?? ''));
  return !NEGATED.test(columnKey(heads[at] ?? '')) && cells.some((cell) => YES.test(cell) || NO.test(cell));
}

function isCertain(title: string, use: ColumnUse, heads: readonly string[]): boolean {
  // Beside a stream, these can be JetStream consumers, and the subjects their filters.
  if (use === 'subscribers' && READER.test(columnKey(title)) && heads.some((head) => /\bstream\b/i.test(head)))
    return false;
  // If each row is a consumer or a queue, a column can be about that, and not about its subject.
  if (/^(?:durability|keep|rate|owner)$/.test(use) && READER.test(columnKey(heads[0] ?? ''))) return false;
  if (use === 'subject') return saysSubjects(title);
  if (use === 'publishes' || use === 'subscribes') return SIDE.test(columnKey(title));
  return columnTitle(title)?.isCertain === true;
}
