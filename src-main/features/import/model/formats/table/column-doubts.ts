import type { PlannedSubject } from '#features/design/model/document.ts';
import { SUBJECT_TITLES } from '#features/design/model/export/markdown.ts';
import { TABLE_COLUMNS, type ColumnId } from '#features/design/model/table/columns.ts';
import { assumed, leftOut, type Remark } from '../../remarks/remark.ts';
import { YEARS } from '../../values/amounts.ts';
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
    if (wanted !== undefined && wanted !== use) {
      const why = uses.includes(wanted)
        ? 'an earlier column has that meaning'
        : 'this kind of table has no such column';
      return leftOut(`Jetlab does not read “${title}” as ${wanted}, because ${why}.`, table.line);
    }
    // A person can have added columns to a table of Jetlab.
    if (isOwn && OWN_COLUMNS.has(title)) return [];
    // Choosing a column does not say which way its answers go.
    if (use === 'durability' && columnTitle(title)?.id !== use && readsAnswers(table, at))
      return assumed(`Under “${title}”, Jetlab reads yes as loss-critical and no as loss-tolerant.`, table.line);
    const isShared = use === 'setting' && uses.includes('consumer') && SHARED.has(fieldNamed('stream', title));
    const reading = isShared ? 'a setting of the consumer, and not of its stream or its clients' : READINGS[use];
    const unit = use === 'rate' || use === 'keep' ? unitOfTitle(use, title) : '';
    const isSettled = Object.hasOwn(chosen, columnKey(title)) && !isRoughUnit(use, unit);
    if (reading === undefined || isSettled || isCertain(title, use, table.heads)) return [];
    if (title === 'Bytes' && isOfDesigner(table)) return [];
    const units: Record<string, string> = { s: 'second', min: 'minute', month: 'month of 30 days' };
    const how =
      unit === '' ? '' : use === 'rate' ? ` per ${units[unit] ?? unit}` : `, in ${unit.replace(/^min$/, 'minutes')}`;
    const text = `Column “${title || at + 1}” is read as ${reading}${how}.`;
    return assumed(text, table.line);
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

/** Describes the value that Jetlab has read from a cell, if the conversion is inexact; otherwise `null`. */
export function readingOfCell(id: ColumnId, cell: string, patch: Partial<PlannedSubject>): string | null {
  if (INEXACT[id]?.test(cell) !== true) return null;
  const units: Partial<Record<ColumnId, string>> = {
    rate: ' messages per second',
    size: ' bytes',
    keep: ', with years of 365 days',
  };
  return `Jetlab reads “${cell}” as ${String(patch[id])}${units[id] ?? ''}.`;
}
