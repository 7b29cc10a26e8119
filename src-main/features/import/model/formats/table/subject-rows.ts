import { hasWildcard, isSubset } from '#basics/subject/subject.ts';
import type { PlannedStream, PlannedSubject } from '#features/design/model/document.ts';
import { withoutOverlap } from '#features/design/model/match/without-overlap.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { Found } from '../../found.ts';
import type { ReadLine } from '../../imported-design.ts';
import { assumedHeadings } from '../../remarks/name-places.ts';
import { placed, reason, remark, wildcardFor, type Reason, type Remark } from '../../remarks/remark.ts';
import { doubtOfName } from '../../values/plain-names.ts';
import { subjectOf } from '../../values/read-name.ts';
import { keepByKey } from '../../values/topic-keep.ts';
import { namesIn } from './cell-names.ts';
import { isNothing, type ColumnUse } from './column-uses.ts';
import { RowReader, type RowFacts } from './row-facts.ts';
import { isOwnTable } from './table-cells.ts';
import { leaveOutRow } from './table-rows.ts';
import { plainCell, TOTAL, type TextTable } from './table-text.ts';

/** The account names every cell that is left out. The `notes` of `--json` repeat only the first ones. */
const MAX_NOTES = 100;

/** A subject whose row names its stream. */
export interface StoredSubject {
  stream: string;
  subject: string;
  /** The subject with wildcards in place of its placeholders. */
  pattern: string;
  part: string;
  line: number;
}

/** Reads a table in which each row is a subject, with its properties in the other columns. */
export function readSubjects(table: TextTable, uses: readonly ColumnUse[], found: Found): StoredSubject[] {
  const { heads, rows } = table;
  const { part, remarks } = found;
  const earlier = found.lines.length;
  const reader = new RowReader(table, uses, remarks);
  const prefix = table.prefix || prefixIn(heads[uses.indexOf('subject')] ?? '');
  if (prefix !== '') remarks.push(remark('table-prefix', table.line, { prefix }));
  const patterns = new Set(prefix === '' ? [] : found.subjects.map((subject) => toPattern(subject.subject)));
  const stored: StoredSubject[] = [];
  const last = rows.findLast(({ cells }) => cells.some((cell) => cell !== ''))?.line;
  const hasTokens = rows.some(({ cells }) => /\w[./]\w/.test(cells[uses.indexOf('subject')] ?? ''));
  // Among such names, a word with a capital stands out as a heading or the label of a sum.
  const hasUsualNames =
    hasTokens || rows.some(({ cells }) => /^`?\p{Ll}|\w[-_]\w/u.test(cells[uses.indexOf('subject')] ?? ''));
  for (const row of rows) {
    const { cells, line } = row;
    const isHeading = hasTokens && heads.length > 1 && hasOneWord(cells);
    const names = uses.flatMap((use, i) =>
      use === 'subject' && !isHeading ? namesIn(cells[i] ?? '', line, found) : [],
    );
    // Do not read the other cells of a row that is left out, because remarks would say how they were taken.
    const isTaken = names.some((name) => whyNoSubject(name, line === last) === null);
    const { facts, wrong }: RowFacts = isTaken ? reader.read(row) : { facts: {}, wrong: [] };
    if (names.length > 1 && mayDivide(facts, names.length)) remarks.push(remark('row-of-several-subjects', line));
    for (const item of wrong) if (remarks.length < MAX_NOTES) remarks.push({ ...placed(item, line), isRepeat: true });
    const stream = plainCell(cells[uses.indexOf('stream')] ?? '');
    if (!isNothing(stream) && isTaken) remarks.push(...doubtOfName(stream, 'stream', line));
    for (const name of names) {
      const whole = prefix + name;
      const subject = subjectOf(whole);
      const why = whyNoSubject(name, line === last);
      if (why !== null) found.leftOut(name, line, why);
      else if (patterns.has(toPattern(subject))) found.leftOut(whole, line, reason('row-of-same-pattern'));
      else {
        const kept = isByKey(heads, cells) ? keepByKey(facts, subject) : { facts, why: [] };
        found.written(whole, line, kept.facts, [...wrong, ...kept.why]);
        if (kept.facts.keep === 'last' && isCompacted(cells)) remarks.push(remark('compacted-row', line));
        if (hasUsualNames && heads.length > 1 && /^\p{Lu}\p{L}+$|^(?:subject|topic|string)$/u.test(whole))
          remarks.push(remark('label-as-subject', line, { name: whole }));
        // On a page, Topic and Subject are also everyday words, as in a table of contents.
        else if (table.isOnPage && /^\p{Lu}[\p{L}-]+$/u.test(whole) && !cells.includes(`\`${whole}\``))
          remarks.push(remark('cell-word-as-subject', line, { name: whole }));
        // The name can have been left out, or have had a variable filled in.
        const added = found.lines.at(-1);
        if (!isNothing(stream) && added?.is === 'subject')
          stored.push({ stream, subject: added.became, pattern: toPattern(added.became), part, line });
        else if (!isNothing(stream)) remarks.push(remark('row-not-in-stream', line, { subject: whole, stream }));
      }
    }
    if (names.length === 0) leaveOutRow(row, found);
  }
  if (heads.length === 1) remarks.push(...assumedHeadings(found.lines.slice(earlier)));
  if (stored.length > 0 && uses.includes('keep') && found.subjects.some(({ keep }) => keep) && !isOwnTable(table))
    remarks.push(remark('column-as-keep', table.line, { title: heads[uses.indexOf('keep')] ?? '' }));
  return stored;
}

/** Adds the streams that the rows of all tables name. A stream that has a row of its own stays as it is there. */
export function addNamedStreams(stored: readonly StoredSubject[], streams: PlannedStream[], found: Found): void {
  const described = Map.groupBy(streams, ({ name }) => name);
  const named = new Set(stored.map(({ subject }) => subject));
  const unstored = found.lines.filter(({ is, became }) => is === 'subject' && !named.has(became));
  for (const [name, own] of Map.groupBy(stored, ({ stream }) => stream)) {
    const [known] = described.get(name) ?? [];
    if (known === undefined) {
      const { part = '', line = null } = own[0] ?? {};
      const patterns = new Set(own.map(({ pattern }) => pattern));
      const subjects = withoutOverlap([...patterns]);
      streams.push({ name, subjects });
      for (const { subject, pattern, ...place } of own.filter((one) => one.subject !== one.pattern))
        found.remarks.push({
          ...wildcardFor(pattern, `${subject} for the stream ${name}`, place.line),
          part: place.part,
        });
      for (const wider of subjects.filter((subject) => !patterns.has(subject)))
        found.remarks.push({ ...remark('overlapping-rows', line, { stream: name, wider }), part });
      found.remarks.push(...capturedToo(name, subjects, unstored));
      found.lines.push({ part, line, found: name, is: 'stream', became: name, why: [] });
      continue;
    }
    for (const { pattern, part, line } of own)
      if (!known.subjects?.some((subject) => isSubset(pattern, subject)))
        found.remarks.push({ ...remark('stream-has-own-row', line, { stream: name, pattern }), part });
  }
}

/** The prefix that a title such as `Topic (r/<robot>/...)` gives each name; empty if there is none. */
const prefixIn = (title: string): string => /\(`?([^()`]+[/.])(?:\.{3}|…)?`?\)/.exec(title)?.[1] ?? '';

/** A row with a single word is a heading between groups of rows. */
const hasOneWord = (cells: readonly string[]): boolean => /^[\w-]+$/.test(cells.filter(Boolean).join(' '));

/** Whether “the last message” in a row can mean the last of each key, as in Kafka. */
const isByKey = (heads: readonly string[], cells: readonly string[]): boolean =>
  heads.some((head) => /topic|partition|^(?:message )?key$/i.test(head)) || isCompacted(cells);

const isCompacted = (cells: readonly string[]): boolean => cells.some((cell) => /compact/i.test(cell));

function whyNoSubject(name: string, isLastRow: boolean): Reason | null {
  if (isLastRow && TOTAL.test(name)) return reason('sum-row');
  if (/^(?:#\s*\w|\/\/)/.test(name)) return reason('commented-row');
  return isSentence(name) ? reason('description-row') : null;
}

const isSentence = (name: string): boolean =>
  /\s/.test(name.replaceAll(/[{<[][^{}<>[\]]*[}>\]]/g, '')) && !/[./]/.test(name.slice(0, -1));

/** Whether the values of a row may be meant as a sum for its subjects, or one for each. */
function mayDivide({ rate, size, publishers, subscribers }: Partial<PlannedSubject>, subjects: number): boolean {
  return (rate ?? size) !== undefined || [publishers, subscribers].some((services) => services?.length === subjects);
}

/** Reports the subjects whose rows name no stream, but that a wildcard of this stream matches. */
function capturedToo(stream: string, subjects: readonly string[], unstored: readonly ReadLine[]): Remark[] {
  const wildcards = subjects.filter(hasWildcard);
  return unstored
    .filter(({ became }) => wildcards.some((wildcard) => isSubset(toPattern(became), wildcard)))
    .map(({ became, part, line }) => ({ ...remark('row-stored-too', line, { stream, subject: became }), part }));
}
