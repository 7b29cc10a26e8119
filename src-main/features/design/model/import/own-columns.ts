import { isJetlabError } from '#domain/errors.ts';
import { parseBytes } from '#domain/text/bytes.ts';
import { columnNamed, TABLE_COLUMNS, type ColumnId, type ReadCell } from '../table/columns.ts';
import { perSecond, secondsOf } from '../table/read-rate.ts';
import { BARE, COUNT, readAmount, type Amount, type AmountPlace } from './amounts.ts';

/**
 * A recognized column of a team's hand-written table of subjects: which field of a subject it holds, and how to parse
 * its cells.
 */
export interface OwnColumn {
  id: ColumnId;
  /** The unit that the title names, in lower case; empty if it names none. */
  unit: string;
  /** @param isOwn whether Jetlab wrote the table, in which `6m` is minutes */
  read: (cell: string, isOwn: boolean) => Amount<ReadCell>;
}

/** Patterns for the titles that teams give each column, in addition to the names that `columnNamed` knows. */
const TITLES: readonly (readonly [ColumnId, RegExp])[] = [
  [
    'durability',
    /^(?:\w+[- ])?critical$|^(?:persist(?:ent|ed)|durable|stored|jetstream)$|^(?:may|can) be lost$|^delivery(?: guarantee)?$/,
  ],
  ['size', /^(?:(?:avg|average|usual|typical|max|maximum)\W+)?(?:(?:msg|message|payload) )?size$/],
  ['rate', /^(?:(?:expected|avg|average|peak) )?(?:rate|frequency|throughput|traffic|load|volume|tps|rps)$/],
  ['keep', /^(?:retention|keep|ttl|max age|expiry|expires|lifetime)(?: time| period| for| after)?$/],
  [
    'publishers',
    /^(?:published|produced|sent|written|emitted) by$|^(?:from|sources?|senders?|emitters?|writers?|producing service|publishing service)$/,
  ],
  [
    'subscribers',
    /^(?:consumed|read|received|used) by$|^(?:consumer|subscriber) groups?$|^(?:to|targets?|receivers?|listeners?|readers?|handlers?|consuming services?|subscribing services?)$/,
  ],
  ['owner', /^(?:owned by|owners|owning team|responsible|maintainers?|contact)$/],
  ['purpose', /^(?:comments?|remarks?|notes?|meaning|summary|details)$/],
];
const COUNTED = /^(?:\w+ )?(?:msgs?|messages|events|records|rate|volume|throughput|frequency)$/;
/**
 * Matches the unit at the end of a column title: `Retention (days)`, `Messages per day`, `Size in KB`, `retention.ms`.
 */
const UNIT = /\s*(?:[([](?:.*[/ ])?(\w+)[)\]]|(?:\/\s*|\b(?:per|in)\s+|[._](?=ms$))(\w+))$/;
const PER_SECOND = /\b(?:[rmtqe]ps|hz)\b/;
/** Matches a title whose rate counts thousands or bytes: `Rate (k/s)`, `Throughput (MB/s)`. */
const SCALED = /\b(?:k|[kmg]i?b(?:its?|ps)?|bytes?|thousands?|millions?|x? ?1,?000s?)\b/;
const YES = /^(?:yes|y|true|x|✓|✔|✅|1|high|critical|must|(?:at[- ]least|exactly)[- ]once)$/i;
const NO = /^(?:no|n|false|✗|❌|0|low|at[- ]most[- ]once)$/i;

/**
 * Recognizes a column by its title, including the unit that the title names. Returns `null` for an unknown column.
 *
 * @param numbers the cells of all columns with numbers, from which to tell whether `1.250` means 1.25 or 1250
 * @param chosen the meaning that the user chose for the column
 */
export function ownColumn(title: string, numbers: readonly string[], chosen: string | null = null): OwnColumn | null {
  const whole = title
    .replaceAll(/[`*?:]/g, '')
    .trim()
    .toLowerCase();
  const unit = UNIT.exec(whole);
  const of = (unit?.[1] ?? unit?.[2] ?? '').replace(/^bytes?$/, 'b');
  const words = unit === null ? whole : whole.slice(0, unit.index);
  const seconds = of === '' ? Number.NaN : secondsOf(of);
  const id =
    chosen ??
    columnNamed(whole) ??
    (!Number.isNaN(seconds) && COUNTED.test(words) ? 'rate' : null) ??
    columnNamed(words) ??
    TITLES.find(([, pattern]) => pattern.test(words))?.[0];
  const column = TABLE_COLUMNS.find((column) => column.id === id);
  if (column === undefined) return null;
  const parse = (cell: string): ReadCell => {
    if (column.id === 'durability' && (YES.test(cell) || NO.test(cell)))
      return { patch: { durability: YES.test(cell) === whole.endsWith('lost') ? 'loss-tolerant' : 'loss-critical' } };
    if (column.id === 'rate' && SCALED.test(whole) && COUNT.test(cell))
      return { wrong: `“${cell}” is not a plain number of messages.` };
    const isBare = BARE.test(cell);
    const hasNoPeriod = isBare || COUNT.test(cell);
    const given = isBare && column.id !== 'rate' ? `${cell} ${of}`.trim() : cell;
    const answer = column.read(withoutUnit(column.id, given));
    if ('patch' in answer && /^[0.]+[a-z]*$/.test(answer.patch.keep ?? ''))
      return { wrong: `“${cell}” can mean not at all or without end.` };
    if (!('patch' in answer) || answer.patch.rate === undefined || !hasNoPeriod || Number.isNaN(seconds)) return answer;
    return { patch: { rate: perSecond(answer.patch.rate, seconds) } };
  };
  const kind = AMOUNTS[column.id];
  if (kind === undefined) return { id: column.id, unit: of, read: (cell) => ({ value: parse(cell) }) };
  const hasUnit =
    kind === 'rate' ? !Number.isNaN(seconds) || PER_SECOND.test(whole) : of !== '' || /\bbytes?\b/.test(whole);
  const place = { kind, hasUnit, isLimit: kind === 'duration', others: numbers };
  return {
    id: column.id,
    unit: of,
    read: (cell, isOwn) => readAmount(cell, { ...place, mayBeMonths: kind === 'duration' && !isOwn }, parse),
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
    .replaceAll(/\s*\(queue ([^()]+)\)/g, '/$1')
    .replaceAll(/\s*\(((?:[^()]|\([^()]*\))*)\)/g, (_, remark: string) => {
      others.push(remark);
      return '';
    });
  const names = plain.split(/[,;\n]|<br\s*\/?>|\s+(?:\/|&|\+|and)\s+/).map((item) => item.trim());
  others.push(...names.filter((name) => SOURCE_LOCATION.test(name)));
  return { names: names.filter((name) => name !== '' && !SOURCE_LOCATION.test(name)).join(', '), others };
}
