import { unescapeMarkdown } from '#basics/text/markdown.ts';
import type { PlannedStream } from '#features/design/model/document.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { Found } from '../../found.ts';
import type { Fields } from '../../imported-design.ts';
import { placed, reason, remark, wildcardFor, type Reason, type Remark } from '../../remarks/remark.ts';
import { assumedMeanings, assumedSizes } from '../../values/config-doubts.ts';
import { fieldNamed, knownField, withKeyUnit, type Kind } from '../../values/field-names.ts';
import { doubtOfName, doubtOfSubject } from '../../values/plain-names.ts';
import { subjectOf } from '../../values/read-name.ts';
import { readWritten } from '../../values/written-config.ts';
import { namesIn } from './cell-names.ts';
import { isNothing, type ColumnUse, type TableForm } from './column-uses.ts';
import { NO, YES } from './own-columns.ts';
import type { Reference } from './reference-tables.ts';
import { isOwnTable, withoutColumn } from './table-cells.ts';
import { freeText, plainCell, TOTAL, type TableRow, type TextTable } from './table-text.ts';

/** Whether a row follows others, begins with a word such as Total, and has no name of several tokens. */
function isSumRow(row: TableRow, rows: readonly TableRow[]): boolean {
  return row !== rows[0] && TOTAL.test(plainCell(row.cells[0] ?? '')) && !/[a-z][./]\S/i.test(row.cells.join(' '));
}

/** Records a row without a subject name, such as a heading or a total, as left out. */
export function leaveOutRow({ cells, line }: TableRow, found: Found, item = 'subject'): void {
  const filled = cells.filter((cell) => cell !== '');
  if (filled.length === 0 || /^[-=]+$/.test(filled.join(''))) return;
  const why = filled.some((cell) => TOTAL.test(plainCell(cell)))
    ? reason('sum-row')
    : filled.length === 1
      ? reason('heading-row')
      : reason(item === 'subject' ? 'row-without-name' : 'row-without-asset', { item });
  found.leftOut(filled.join(' | '), line, why);
}

/** Reads a table in which each row is a service with the subjects that it uses. */
export function readServices({ heads, rows }: TextTable, uses: readonly ColumnUse[], found: Found): void {
  const services = new Set(rows.map(({ cells }) => plainCell(cells[uses.indexOf('service')] ?? '')));
  for (const row of rows) {
    const { cells, line } = row;
    const service = plainCell(cells[uses.indexOf('service')] ?? '');
    if (isSumRow(row, rows)) {
      leaveOutRow(row, found);
      continue;
    }
    let count = 0;
    for (const [i, use] of uses.entries()) {
      if (use !== 'publishes' && use !== 'subscribes') continue;
      for (const name of namesIn(cells[i] ?? '', line, found)) {
        count += 1;
        const side = use === 'publishes' ? 'publishers' : 'subscribers';
        found.written(name, line, isNothing(service) ? {} : { [side]: [service] });
        if (services.has(name)) found.remarks.push(remark('service-as-subject', line, { name }));
      }
    }
    found.remarks.push(...withoutColumn(cells, heads).map((why) => placed(why, line)));
    if (count > 0 && isNothing(service)) found.remarks.push(remark('row-without-name', line, { item: 'service' }));
    if (count > 0 && !isNothing(service)) found.remarks.push(...doubtOfName(service, 'service', line));
    if (count === 0 && !isNothing(service)) found.leftOut(service, line, reason('service-row-without-subject'));
  }
}

/** Matches the words that set no value, and say more than an empty cell. */
const NO_VALUE = /^(?:none|tbd|n\/?a|[?*])$/i;
/** Matches the words with which people say that a consumer gets all messages. */
const NO_FILTER = /^(?:\(?(?:all|any|everything|no filter)\)?|\*|\(none\))$/i;
/** The configuration fields that are filled from the dedicated columns for names and subjects. */
const OF_OWN_COLUMN = { stream: ['name', 'subjects'], consumer: ['name', 'durable_name'] };

/** Reads a table in which each row is a stream or consumer with its settings. */
export function readAssets(table: TextTable, { is, uses }: TableForm, into: Reference, found: Found): void {
  const { heads, rows } = table;
  const kind = is === 'streams' ? 'stream' : 'consumer';
  for (const row of rows) {
    const { cells, line } = row;
    const cell = (use: ColumnUse): string => plainCell(cells[uses.indexOf(use)] ?? '');
    const lineOf = (): number => line;
    const [stream, name] = [cell('stream'), cell(kind)];
    if (isNothing(stream) || isNothing(name) || isSumRow(row, rows)) {
      leaveOutRow(row, found, isNothing(name) ? kind : 'stream');
      continue;
    }
    const { given, again, noFilters, isEphemeral } = settingsOf(table, uses, kind, row, found);
    const { config, problems } = readWritten(kind, given, isOwnTable(table) ? 'program' : 'person');
    const why = [...problems, ...again, ...withoutColumn(cells, heads)];
    const stored = storedIn(cells[uses.indexOf('subject')] ?? '', line, found);
    if (isEphemeral) found.leftOut(`${stream}/${name}`, line, reason('ephemeral'));
    else if (kind === 'stream' && stored === null) found.leftOut(name, line, reason('stream-row-without-subjects'));
    else {
      if (kind === 'stream') into.streams.push({ name, ...stored, ...config });
      else into.consumers.push({ stream, durable_name: name, ...config });
      found.remarks.push(...assumedSizes(kind, given, lineOf), ...assumedMeanings(kind, given, lineOf, table.line));
      found.remarks.push(...noFilters, ...doubtOfName(stream, 'stream', line));
      if (kind === 'consumer') found.remarks.push(...doubtOfName(name, kind, line));
      const queue = config['deliver_group'];
      if (typeof queue === 'string') found.remarks.push(...doubtOfName(queue, 'queue group', line));
      if (kind === 'consumer' && config['ack_policy'] === undefined)
        found.remarks.push(remark('default-ack-policy', line, { consumer: name }));
      for (const subject of [config['subjects'], config['filter_subject'], config['filter_subjects']].flat())
        if (typeof subject === 'string') found.remarks.push(...doubtOfSubject(subject, subject, line));
      const became = kind === 'stream' ? name : `${stream}/${name}`;
      found.lines.push({ part: found.part, line, found: became, is: kind, became, why });
    }
  }
}

/** The settings of a row by their titles. `again` names the cells that are left out. */
function settingsOf(table: TextTable, uses: readonly ColumnUse[], kind: Kind, { cells, line }: TableRow, found: Found) {
  const { heads } = table;
  const cell = (at: number): string => plainCell(cells[at] ?? '');
  const name = cell(uses.indexOf(kind));
  const given: Fields = {};
  const again: Reason[] = [];
  const noFilters: Remark[] = [];
  let isEphemeral = false;
  for (const [i, use] of uses.entries()) {
    const title = heads[i] ?? '';
    const known = knownField(kind, title);
    const value = known === undefined ? cell(i) : String(withKeyUnit(known, cell(i)));
    const about = { title, text: value };
    const key = keyOf(title, value);
    const field = fieldNamed(kind, key);
    // Another column of the same field goes first if it says that there is no value, or if this one is Retention.
    const rival = heads.findIndex((head, at) => {
      const differs =
        at !== i && uses[at] === 'setting' && fieldNamed(kind, head) === field && !['', value].includes(cell(at));
      return differs && ((key === 'max_age' && key !== title) || (isNothing(cell(at)) && field !== 'filter_subjects'));
    });
    // Elsewhere, “none” means that the cell is empty.
    const isNoAcks = field === 'ack_policy' && /^none$/i.test(value);
    const isUnset = use === 'setting' && field !== 'filter_subjects' && !isNoAcks && NO_VALUE.test(value);
    if (isUnset) found.remarks.push(remark('cell-without-value', line, about));
    if (use !== 'setting' || (isNothing(value) && !isNoAcks && !(field === 'filter_subjects' && value === '*')))
      continue;
    if (field === null) again.push(reason('cell-of-unknown-title', about));
    else if (rival >= 0)
      again.push(reason('cell-with-rival', { ...about, rival: heads[rival] ?? '', other: cell(rival) }));
    else if (field === 'filter_subjects' && NO_FILTER.test(value))
      noFilters.push(remark('cell-as-no-filter', line, about));
    else if (field === 'durable_name' && /^x$/i.test(value) && value !== name)
      again.push(reason('cell-yes-or-no', about));
    else if (field === 'durable_name' && (YES.test(value) || NO.test(value))) isEphemeral = NO.test(value);
    else if (key in given ? given[key] !== value : OF_OWN_COLUMN[kind].includes(field) && value !== name)
      again.push(reason('cell-of-taken-field', { ...about, field }));
    else if (field === 'description') given[key] = freeText(cells[i] ?? '', table);
    else given[key] = field === 'filter_subjects' ? filtersIn(cells[i] ?? '', line, found) : value;
  }
  return { given, again, noFilters, isEphemeral };
}

/** A Retention column with a number holds the maximum age, unless the cell begins with a retention policy. */
function keyOf(title: string, cell: string): string {
  if (!/^retention/i.test(title)) return title;
  if (!/^(?:limits|interest|work)/i.test(cell)) return /\d/.test(cell) ? 'max_age' : title;
  return knownField('stream', title)?.keyUnit === undefined ? title : 'retention';
}

/**
 * Parses a cell into a stream's subjects and the streams that it mirrors or sources; `null` if the cell has neither.
 */
function storedIn(cell: string, line: number, found: Found): Partial<PlannedStream> | null {
  const [, how, of = ''] = /^(mirror of|copies) ([^`]+)/.exec(cell) ?? [];
  const origins = of.split(',').map((name) => ({ name: unescapeMarkdown(name.trim()) }));
  const names = namesIn(how === undefined ? cell : cell.replace(/^[^`]*/, ''), line, found);
  if (names.length === 0 && how === undefined) return null;
  const named = origins.map(({ name }) => name).filter(Boolean);
  if (how === 'mirror of' && named.length > 1)
    found.remarks.push(remark('further-mirror-origins', line, { names: named.slice(1) }));
  found.remarks.push(...named.flatMap((name) => (/\s/.test(name) ? doubtOfName(name, 'stream', line) : [])));
  found.remarks.push(...names.flatMap((name) => doubtOfSubject(name, subjectOf(name), line)));
  if (/^(?:mirror|source[sd]?|aggregate)$/i.test(cell))
    found.remarks.push(remark('stream-kind-as-subject', line, { text: cell }));
  return {
    ...(names.length === 0 ? {} : { subjects: names.map((name) => patternOf(name, line, found)) }),
    ...(how === undefined ? {} : how === 'copies' ? { sources: origins } : { mirror: origins[0] }),
  };
}

/** Returns the filters of a cell, with commas between them. Reports the words beside them. */
function filtersIn(cell: string, line: number, found: Found): string {
  const names = namesIn(cell, line, found);
  for (const words of names.filter((name) => /\s/.test(name)))
    found.remarks.push(remark('words-as-filters', line, { words }));
  return names.map((name) => (name.includes('{') ? patternOf(name, line, found) : name)).join(',');
}

/** Converts a name to a subject of a configuration, which has wildcards in place of placeholders. */
function patternOf(name: string, line: number, found: Found): string {
  const subject = subjectOf(name);
  const pattern = toPattern(subject);
  if (pattern !== subject && pattern !== name) found.remarks.push(wildcardFor(pattern, name, line));
  else if (pattern !== name) found.remarks.push(remark('rewritten-cell', line, { name, subject }));
  return pattern;
}
