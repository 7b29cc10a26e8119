import { isJetlabError } from '#basics/errors/errors.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import type { PlannedSubject } from '#features/design/model/document.ts';
import { TABLE_COLUMNS, type ColumnId } from '#features/design/model/table/columns.ts';
import { readNumber } from '#features/design/model/table/read-number.ts';
import { lacksPeriod, perSecond, secondsOf } from '#features/design/model/table/read-rate.ts';
import { reason, type Reason } from '../../remarks/remark.ts';
import { isBare, listsAmounts, readAmount, type Amount, type AmountPlace } from '../../values/amounts.ts';
import { unitOfTitle } from './column-titles.ts';

/**
 * A recognized column of a team's hand-written table of subjects: which field of a subject it holds, and how to parse
 * its cells.
 */
export interface OwnColumn {
  id: ColumnId;
  /** The unit that the title names, in lower case; empty if it names none. */
  unit: string;
  /**
   * @param isOwn whether Jetlab wrote the table, in which `6m` is minutes
   * @param isNumber whether a spreadsheet has saved the cell as a number
   */
  read: (cell: string, isOwn: boolean, isNumber?: boolean) => Amount<CellValue>;
}

type CellValue = { patch: Partial<PlannedSubject> } | { wrong: Reason };

/** Matches a title whose rate counts thousands or bytes: `Rate (k/s)`, `Throughput (MB/s)`. */
const SCALED = /\b(?:k|[kmg]i?b(?:its?|ps)?|bytes?|thousands?|millions?|x? ?1,?000s?)\b/;
export const YES = /^(?:yes|y|true|x|✓|✔|✅|1)$/i;
export const NO = /^(?:no|n|false|✗|❌|0)$/i;
const CRITICAL = /^(?:high|must|(?:at[- ]least|exactly)[- ]once)$/i;
const TOLERANT = /^(?:low|at[- ]most[- ]once)$/i;
/** Matches a title under which yes means that a message may be lost. */
const MAY_BE_LOST = /^(?:may|can) be lost\b/;
/**
 * Matches a negated title, such as `Non-critical`, under which yes and no may have the opposite meaning. Such a column
 * can get here because the user has chosen it.
 */
export const NEGATED =
  /\b(?:non|not\b|no\b(?<!\/no)|un[a-z])|lost|los[es](?![- ]critical)|drop|forget|tolera|ephemeral|transient|volatile|optional|best.effort/;

/**
 * Returns the reader for the cells of a column, with the unit that its title names. Returns `null` if `id` is no field
 * of a subject.
 *
 * @param numbers the cells of all columns with numbers, from which to tell whether `1.250` means 1.25 or 1250
 */
export function ownColumn(title: string, numbers: readonly string[], id: string): OwnColumn | null {
  const column = TABLE_COLUMNS.find((column) => column.id === id);
  if (column === undefined) return null;
  const whole = title
    .replaceAll(/[`*?:]/g, '')
    .trim()
    .toLowerCase();
  const of = unitOfTitle(column.id, title);
  const seconds = of === '' ? Number.NaN : secondsOf(of);
  const kind = AMOUNTS[column.id];
  const parse = (cell: string): CellValue => {
    const about = { title, text: cell.replaceAll('\n', ', ') };
    if (kind && listsAmounts(cell, kind)) return { wrong: reason('several-in-cell', about) };
    if (column.id === 'durability' && [YES, NO, CRITICAL, TOLERANT].some((words) => words.test(cell))) {
      const isAnswer = YES.test(cell) || NO.test(cell);
      const isTurned = isAnswer && MAY_BE_LOST.test(whole);
      if (!isTurned && NEGATED.test(whole)) return { wrong: reason('negated-cell', about) };
      const isCritical = isAnswer ? YES.test(cell) !== isTurned : CRITICAL.test(cell);
      return { patch: { durability: isCritical ? 'loss-critical' : 'loss-tolerant' } };
    }
    if (column.id === 'rate' && SCALED.test(whole) && lacksPeriod(cell)) return { wrong: reason('scaled-cell', about) };
    const given = isBare(cell) && of !== '' && column.id !== 'rate' ? `${readNumber(cell)} ${of}` : cell;
    const answer = column.read(withoutUnit(column.id, given));
    if ('wrong' in answer && kind && of !== '') return { wrong: reason('unreadable-cell', { ...about, kind }) };
    if ('wrong' in answer) return { wrong: reason('invalid-cell', { title, problem: answer.wrong }) };
    if (/^[0.]+[a-z]*$/.test(answer.patch.keep ?? '')) return { wrong: reason('zero-keep-cell', about) };
    if (answer.patch.rate === undefined || !lacksPeriod(cell) || Number.isNaN(seconds)) return answer;
    return { patch: { rate: perSecond(answer.patch.rate, seconds) } };
  };
  if (kind === undefined) return { id: column.id, unit: of, read: (cell) => ({ value: parse(cell) }) };
  const place = { kind, hasUnit: of !== '', isLimit: kind === 'duration', others: numbers };
  return {
    id: column.id,
    unit: of,
    read: (cell, isOwn, isNumber = false) =>
      readAmount(cell, { ...place, isNumber, mayBeMonths: kind === 'duration' && !isOwn }, parse),
  };
}

const AMOUNTS: Partial<Record<string, AmountPlace['kind']>> = { rate: 'rate', size: 'size', keep: 'duration' };

/** Whether the cells of a column are amounts. */
export function hasNumbers(id: string): boolean {
  return id in AMOUNTS;
}

/** Converts a size with a unit, such as `620 B`, to a number of bytes. */
function withoutUnit(id: ColumnId, cell: string): string {
  if (id !== 'size' || !/[a-z]$/i.test(cell)) return cell;
  try {
    return String(
      parseBytes(cell.replace(/^(?:~|≈|about|approx\.?|ca\.?|max\.?|up to)\s*/i, '').replace(/\s*bytes?$/i, 'B')),
    );
  } catch (error) {
    if (isJetlabError(error, 'invalid-config')) return cell;
    throw error;
  }
}

/** Matches a source code location. */
const SOURCE_LOCATION = /^[\w.-]+(?:\/[\w.-]+){2,}|\.\w{1,5}:\d+$/;

/**
 * Splits a cell into service names, joined with commas, and `others`: remarks in parentheses and source code locations,
 * for which a design has no field.
 */
export function servicesIn(cell: string): { names: string; others: string[] } {
  const others: string[] = [];
  const plain = cell
    .replaceAll(/\s*\(queue(?: group)?:? (?!(?:groups?|consumers?|sub(?:scri\w+)?)\))([^(),;/]+)\)/g, '/$1')
    .replaceAll(/\s*\(((?:[^()]|\([^()]*\))*)\)/g, (_, remark: string) => {
      others.push(remark);
      return '';
    });
  const names = plain.split(/[,;\n]|<br\s*\/?>|\s+(?:\/|&|\+|and)\s+/).map((item) => item.trim());
  others.push(...names.filter((name) => SOURCE_LOCATION.test(name)));
  return { names: names.filter((name) => name !== '' && !SOURCE_LOCATION.test(name)).join(', '), others };
}
