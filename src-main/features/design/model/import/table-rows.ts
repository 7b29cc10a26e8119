import { unescapeMarkdown } from '#domain/text/markdown.ts';
import type { PlannedStream, PlannedSubject } from '../document.ts';
import { withoutOverlap } from '../match/without-overlap.ts';
import { toPattern } from '../tokens.ts';
import { BARE } from './amounts.ts';
import { namesIn } from './cell-names.ts';
import { readingOfCell } from './column-doubts.ts';
import { isNothing, type ColumnUse, type TableForm } from './column-uses.ts';
import { assumedMeanings, assumedSizes } from './config-doubts.ts';
import { fieldNamed } from './field-names.ts';
import type { Found } from './found.ts';
import type { Fields } from './imported-design.ts';
import { hasNumbers, NO, ownColumn, servicesIn, YES } from './own-columns.ts';
import { doubtOfName, doubtOfSubject } from './plain-names.ts';
import { subjectOf } from './read-name.ts';
import type { Reference } from './reference-tables.ts';
import { assumed, assumedAckPolicy, assumedWildcard, changed, EPHEMERAL, leftOut, type Remark } from './remark.ts';
import { assumedSize } from './size-units.ts';
import { doubtsOfServices, isOwnTable } from './table-cells.ts';
import { plainCell, TOTAL, type TableRow, type TextTable } from './table-text.ts';
import { keepByKey, lostCompaction } from './topic-keep.ts';
import { readWritten } from './written-config.ts';

const MAX_NOTES = 100;
/** Matches a retention in months: `6 months`, `P6M`, or a number followed by a column title such as `Keep (months)`. */
const MONTHS = /^\d+ ?months?\b|^P(?:\d+Y)?\d+M|^\d+ .*\(months?\)$/i;
/**
 * Matches the title of Kafka's cleanup policy column, which shows whether a topic keeps only the last message of each
 * key.
 */
export const CLEANUP = /^cleanup[ _.]policy$/i;

/** Reads a table in which each row is a subject, with its properties in the other columns. */
export function readSubjects(
  table: TextTable,
  uses: readonly ColumnUse[],
  streams: PlannedStream[],
  found: Found,
): void {
  const { heads, rows, prefix } = table;
  const said = new Set<string>();
  const addOnce = (remark: Remark): void => {
    if (!said.has(remark.text)) found.remarks.push(remark);
    said.add(remark.text);
  };
  const numbers = uses.flatMap((use, i) => (hasNumbers(use) ? rows.map(({ cells }) => plainCell(cells[i] ?? '')) : []));
  const columns = uses.map((use, i) =>
    /^(?:subject|stream|ignore)$/.test(use) ? null : ownColumn(heads[i] ?? '', numbers, use),
  );
  const policy = heads.findIndex((head) => CLEANUP.test(head));
  // A title such as `Topic (r/<robot>/...)` gives the prefix of each name.
  const title = heads[uses.indexOf('subject')] ?? '';
  const before = prefix || (/\(`?([^()`]+[/.])(?:\.{3}|…)?`?\)/.exec(title)?.[1] ?? '');
  if (before !== '')
    found.remarks.push({
      ...assumed(`Jetlab puts ${before} before each name of the table.`, table.line),
      part: found.part,
    });
  const patterns = new Set(before === '' ? [] : found.subjects.map((subject) => toPattern(subject.subject)));
  const stored = new Map<string, string[]>();
  const firstLines = new Map<string, number>();
  /** The ambiguities that are already reported. Each kind is reported only once per column. */
  const doubted = new Set<string>();
  const last = rows.findLast(({ cells }) => cells.some((cell) => cell !== ''))?.line;
  const hasTokens = rows.some(({ cells }) => /\w[./]\w/.test(cells[uses.indexOf('subject')] ?? ''));
  for (const row of rows) {
    const { cells, line } = row;
    // A row with a single word is a heading between groups of rows.
    const isHeading =
      hasTokens &&
      heads.length > 1 &&
      cells.filter((cell) => cell !== '').length === 1 &&
      /^[\w-]+$/.test(cells.join(''));
    const names = uses.flatMap((use, i) =>
      use === 'subject' && !isHeading ? namesIn(cells[i] ?? '', line, found) : [],
    );
    const isTotal = (name: string): boolean => line === last && TOTAL.test(name);
    // Do not read the other cells of a row that is left out, because remarks would say how they were taken.
    const isTaken = names.some((name) => !isTotal(name) && !isSentence(name));
    const facts: Partial<PlannedSubject> = {};
    const wrong = cells.slice(heads.length).flatMap((cell) => (cell === '' ? [] : [`“${cell}” is in no column.`]));
    for (const [i, column] of isTaken ? columns.entries() : []) {
      const cell = plainCell(cells[i] ?? '');
      if (column?.id === 'keep' && /^none$/i.test(cell))
        wrong.push(`${heads[i] ?? ''}: left out ${cell}, which can mean no limit or no storage.`);
      if (column !== null && /^(?:tbd|\?|\*)$/i.test(cell))
        addOnce(changed(`The design has no value for “${cell}” under ${heads[i] ?? ''}.`, line));
      if (column === null || isNothing(cell)) continue;
      const isServices = column.id === 'publishers' || column.id === 'subscribers';
      const { names, others } = isServices ? servicesIn(cell) : { names: cell, others: [] };
      if (others.length > 0) wrong.push(`${heads[i] ?? ''}: left out ${others.join(', ')}.`);
      if (names === '') continue;
      const queues = column.id === 'subscribers' ? (isOwnTable(table) ? 'always' : 'maybe') : 'never';
      if (isServices) for (const doubt of doubtsOfServices(cell, names, queues, line)) addOnce(doubt);
      else if (column.id === 'owner' && !isOwnTable(table) && /[^\p{L}\p{N} @_.-]/u.test(cell))
        addOnce(assumed(`Jetlab takes “${cell}” as the name of one owner.`, line));
      const isOwn = isOwnTable(table) || heads.includes('Msg/s');
      const amount = column.read(names, isOwn);
      const [read, doubts] = 'value' in amount ? [amount.value, []] : [amount.guess, amount.doubts];
      if (column.id === 'keep' && 'patch' in read && doubts.length > 0) {
        wrong.push(`${heads[i] ?? ''}: left out ${cell}, ${doubts.map(({ reason }) => reason).join(' and ')}.`);
        continue;
      }
      if (column.id === 'keep' && 'patch' in read && MONTHS.test(`${cell} ${heads[i] ?? ''}`))
        found.remarks.push(assumed(`${cell} became ${read.patch.keep}, with months of 30 days.`, line));
      for (const { of, reading } of 'patch' in read ? doubts : []) {
        if (!doubted.has(`${i} ${of}`))
          found.remarks.push(assumed(`${heads[i] ?? ''}: Jetlab reads ${reading}.`, line));
        doubted.add(`${i} ${of}`);
      }
      const written = column.id === 'keep' && BARE.test(cell) ? `${cell} ${column.unit}` : cell;
      const inexact = 'patch' in read ? readingOfCell(column.id, written, read.patch) : null;
      if (inexact !== null && found.remarks.length < MAX_NOTES)
        addOnce({ ...assumed(`${heads[i] ?? ''}: ${inexact}`, line), part: found.part });
      if (column.id === 'size' && 'patch' in read && !isOwn)
        for (const remark of assumedSize(
          BARE.test(cell) ? `${cell} ${column.unit.toUpperCase()}` : cell,
          read.patch.size,
          line,
        ))
          addOnce({ ...remark, part: found.part });
      if ('wrong' in read) wrong.push(`${heads[i] ?? ''}: ${read.wrong}`);
      // A table can have both a description column and a remarks column. Join them into the purpose.
      else if (facts.purpose !== undefined && read.patch.purpose !== undefined)
        facts.purpose += `; ${read.patch.purpose}`;
      else Object.assign(facts, read.patch);
    }
    // Kafka applies a retention time to a compacted topic only if its policy also has `delete`.
    const isCompacted = cells[policy]?.includes('compact') === true;
    if (isCompacted && cells[policy]?.includes('delete') && facts.keep?.match(/^\d/))
      wrong.push(lostCompaction(facts.keep));
    else if (isCompacted) {
      if ((facts.keep ?? 'forever') !== 'forever')
        wrong.push(`Left out: the retention ${facts.keep} of a compacted topic.`);
      facts.keep = 'last';
    } else if (!isNothing(cells[policy] ?? '') && !/delete/i.test(cells[policy] ?? ''))
      wrong.push(`${heads[policy]}: left out ${cells[policy]}.`);
    if (names.length > 1 && mayDivide(facts, names.length))
      found.remarks.push({ ...assumed(EACH_GETS_ALL, line), part: found.part });
    for (const item of wrong)
      if (found.remarks.length < MAX_NOTES) found.remarks.push({ ...leftOut(`Line ${line}: ${item}`), isRepeat: true });
    const stream = plainCell(cells[uses.indexOf('stream')] ?? '');
    if (!isNothing(stream) && names.length > 0) for (const doubt of doubtOfName(stream, 'stream', line)) addOnce(doubt);
    for (const name of names) {
      const whole = before === '' ? name : before + name;
      const subject = subjectOf(whole);
      const kept = keepByKey(facts, subject);
      if (isTotal(name)) found.leftOut(name, line, 'It looks like the sum of the rows above.');
      else if (isSentence(name)) found.leftOut(name, line, 'It looks like a description, and not like a name.');
      else if (before !== '' && patterns.has(toPattern(subject)))
        found.leftOut(whole, line, 'Another subject is the same for the server.');
      else {
        found.written(whole, line, kept.facts, [...wrong, kept.why].join(' ').trim());
        if (hasTokens && /^\p{Lu}\p{Ll}+$|^(?:subject|topic|string)$/u.test(whole))
          addOnce({
            ...assumed(`Jetlab takes “${whole}” as a subject, and not as a title for the rows below.`, line),
            part: found.part,
          });
        if (!firstLines.has(stream)) firstLines.set(stream, line);
        if (!isNothing(stream)) stored.set(stream, [...(stored.get(stream) ?? []), toPattern(subject)]);
      }
    }
    if (names.length === 0) leaveOutRow(row, found);
  }
  if (stored.size > 0 && uses.includes('keep') && found.subjects.some(({ keep }) => keep) && !isOwnTable(table)) {
    const text = `Each row is a subject, so ${heads[uses.indexOf('keep')] ?? ''} became its keep. The streams have no max_age.`;
    found.remarks.push({ ...changed(text, table.line), part: found.part });
  }
  for (const [name, subjects] of stored) {
    streams.push({ name, subjects: withoutOverlap(subjects) });
    found.lines.push({
      part: found.part,
      line: firstLines.get(name) ?? null,
      found: name,
      is: 'stream',
      became: name,
      why: '',
    });
  }
}

const isSentence = (name: string): boolean =>
  /\s/.test(name.replaceAll(/[{<[][^{}<>[\]]*[}>\]]/g, '')) && !/[./]/.test(name.slice(0, -1));

const EACH_GETS_ALL = 'The row has several subjects. Jetlab gives each the whole rate, size and services of the row.';

/** Whether the values of a row may be meant as a sum for its subjects, or one for each. */
function mayDivide({ rate, size, publishers, subscribers }: Partial<PlannedSubject>, subjects: number): boolean {
  return (rate ?? size) !== undefined || [publishers, subscribers].some((services) => services?.length === subjects);
}

/** Whether a row follows others, begins with a word such as Total, and has no name of several tokens. */
function isSumRow(row: TableRow, rows: readonly TableRow[]): boolean {
  return row !== rows[0] && TOTAL.test(plainCell(row.cells[0] ?? '')) && !/[a-z][./]\S/i.test(row.cells.join(' '));
}

/** Records a row without a subject name, such as a heading or a total, as left out. */
function leaveOutRow({ cells, line }: TableRow, found: Found, missing = 'subject'): void {
  const filled = cells.filter((cell) => cell !== '');
  if (filled.length === 0 || /^[-=]+$/.test(filled.join(''))) return;
  const why = filled.some((cell) => TOTAL.test(plainCell(cell)))
    ? 'It looks like the sum of the rows above.'
    : filled.length === 1
      ? 'It looks like a heading of the rows below.'
      : `Jetlab finds no ${missing} in this row.`;
  found.leftOut(filled.join(' | '), line, why);
}

/** Reads a table in which each row is a service with the subjects that it uses. */
export function readServices({ rows }: TextTable, uses: readonly ColumnUse[], found: Found): void {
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
      }
    }
    for (const extra of cells.slice(uses.length).filter(Boolean))
      found.remarks.push({ ...leftOut(`“${extra}” is in no column.`, line), part: found.part });
    if (count > 0 && isNothing(service)) found.remarks.push(leftOut('The row names no service.', line));
    if (count > 0 && !isNothing(service)) found.remarks.push(...doubtOfName(service, 'service', line));
    if (count === 0 && !isNothing(service)) found.leftOut(service, line, 'Jetlab finds no subject for it.');
  }
}

/** Matches the words that set no value, and say more than an empty cell. */
const NO_VALUE = /^(?:none|tbd|\?)$/i;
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
    const [stream, name] = [cell('stream'), cell(kind)];
    if (isNothing(stream) || isNothing(name) || isSumRow(row, rows)) {
      leaveOutRow(row, found, isNothing(name) ? kind : 'stream');
      continue;
    }
    const given: Fields = {};
    const again: string[] = [];
    const noFilters: Remark[] = [];
    let isEphemeral = false;
    for (const [i, use] of uses.entries()) {
      const value = plainCell(cells[i] ?? '');
      const title = heads[i] ?? '';
      // A Retention column with a number holds the maximum age, not the retention policy.
      const key = /^retention/i.test(title) && /\d/.test(value) ? 'max_age' : title;
      const field = fieldNamed(kind, key);
      // Elsewhere, “none” means that the cell is empty.
      const isNoAcks = field === 'ack_policy' && /^none$/i.test(value);
      const isUnset = use === 'setting' && field !== 'filter_subjects' && !isNoAcks && NO_VALUE.test(value);
      if (isUnset && !isOwnTable(table))
        found.remarks.push({
          ...changed(`The design has no value for “${value}” under ${title}.`, line),
          part: found.part,
        });
      if (use !== 'setting' || (isNothing(value) && !isNoAcks && !(field === 'filter_subjects' && value === '*')))
        continue;
      if (field === null) again.push(`“${value}” under ${title}, whose title Jetlab does not understand`);
      else if (field === 'filter_subjects' && NO_FILTER.test(value))
        noFilters.push({ ...assumed(`Jetlab takes “${value}” under ${title} as no filter.`, line), part: found.part });
      else if (field === 'durable_name' && (YES.test(value) || NO.test(value))) isEphemeral = NO.test(value);
      else if (key in given ? given[key] !== value : OF_OWN_COLUMN[kind].includes(field) && value !== cell(kind))
        again.push(`“${value}” under ${title}, because Jetlab takes ${field} from another column`);
      else given[key] = field === 'filter_subjects' ? filtersIn(cells[i] ?? '', line, found) : value;
    }
    const { config, problems } = readWritten(kind, given, isOwnTable(table) ? 'program' : 'person');
    problems.push(
      ...again,
      ...cells.slice(heads.length).flatMap((extra) => (extra === '' ? [] : `“${extra}”, which is in no column`)),
    );
    const why = problems.length === 0 ? '' : `Left out: ${problems.join(', ')}.`;
    const stored = storedIn(cells[uses.indexOf('subject')] ?? '', line, found);
    if (isEphemeral) found.leftOut(`${stream}/${name}`, line, EPHEMERAL);
    else if (kind === 'stream' && stored === null)
      found.leftOut(name, line, 'Jetlab finds no subjects for it, and reads no column of mirrors or sources.');
    else {
      if (kind === 'stream') into.streams.push({ name, ...stored, ...config });
      else into.consumers.push({ stream, durable_name: name, ...config });
      const doubts = [...assumedSizes(kind, given, () => line), ...assumedMeanings(kind, given, () => table.line)];
      found.remarks.push(...doubts.map((remark) => ({ ...remark, part: found.part })));
      found.remarks.push(...noFilters, ...doubtOfName(stream, 'stream', line));
      if (kind === 'consumer') found.remarks.push(...doubtOfName(name, kind, line));
      if (kind === 'consumer' && config['ack_policy'] === undefined)
        found.remarks.push({ ...assumedAckPolicy(name, line), part: found.part });
      for (const subject of [config['subjects'], config['filter_subject'], config['filter_subjects']].flat())
        if (typeof subject === 'string') found.remarks.push(...doubtOfSubject(subject, subject, line));
      const became = kind === 'stream' ? name : `${stream}/${name}`;
      found.lines.push({ part: found.part, line, found: became, is: kind, became, why });
    }
  }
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
    found.remarks.push(leftOut(`A mirror has one origin, so the design lacks ${named.slice(1).join(', ')}.`, line));
  found.remarks.push(...named.flatMap((name) => (/\s/.test(name) ? doubtOfName(name, 'stream', line) : [])));
  found.remarks.push(...names.flatMap((name) => doubtOfSubject(name, subjectOf(name), line)));
  return {
    ...(names.length === 0 ? {} : { subjects: names.map((name) => patternOf(name, line, found)) }),
    ...(how === undefined ? {} : how === 'copies' ? { sources: origins } : { mirror: origins[0] }),
  };
}

/** Returns the filters of a cell, with commas between them. Reports the words beside them. */
function filtersIn(cell: string, line: number, found: Found): string {
  const names = namesIn(cell, line, found);
  for (const words of names.filter((name) => /\s/.test(name)))
    found.remarks.push({ ...assumed(`Jetlab takes each word of “${words}” as a filter.`, line), part: found.part });
  return names.map((name) => (name.includes('{') ? patternOf(name, line, found) : name)).join(',');
}

/** Converts a name to a subject of a configuration, which has wildcards in place of placeholders. */
function patternOf(name: string, line: number, found: Found): string {
  const subject = subjectOf(name);
  const pattern = toPattern(subject);
  if (pattern === name) return pattern;
  const remark =
    pattern === subject ? assumed(`The design has ${name} as ${subject}.`, line) : assumedWildcard(pattern, name, line);
  found.remarks.push({ ...remark, part: found.part });
  return pattern;
}
