import { readNumber } from '#features/design/model/table/read-number.ts';
import { lacksPeriod } from '#features/design/model/table/read-rate.ts';

/** The context of an amount that a person has written, such as the table column that it is in. */
export interface AmountPlace {
  kind: 'count' | 'size' | 'duration' | 'rate';
  /** Whether the title of the column or item gives the unit. */
  hasUnit: boolean;
  /**
   * Whether the amount is a limit, so that a wrong value would delete or refuse messages. In a limit, the amounts in
   * `others` never remove the doubt about a separator.
   */
  isLimit: boolean;
  /** Whether a program has saved the amount as a number, so that a point is a decimal mark. */
  isNumber?: boolean;
  /** Whether `6m` can mean months here. */
  mayBeMonths: boolean;
  /** The neighbouring amounts, which help to decide whether `1.250` means 1.25 or 1250. */
  others: readonly string[];
}

/** One ambiguity of an amount: its unit or its separator could be read differently. */
export interface Doubt {
  of: 'unit' | 'separator';
  /** How Jetlab has read the amount: `1.250 as 1250, and such numbers likewise`. */
  reading: string;
  /** Why that is not certain, as a relative clause: `which has no unit`. */
  reason: string;
}

/** A parsed amount. An ambiguous one has a `guess` instead of a `value`, so that no caller can overlook its doubts. */
export type Amount<T> = { value: T } | { guess: T; doubts: Doubt[] };

/** Whether a text is a number without a unit. A negative one is not, because -1 can mean no limit. */
export const isBare = (text: string): boolean => readNumber(text) >= 0;
/**
 * Matches a number with a single separator that could be either a decimal mark or a thousands separator. Captures that
 * separator.
 */
const ONE_SEPARATOR = /(?<![\d.,])[1-9]\d{0,2}([.,])\d{3}(?![\d.,])/;
/**
 * Matches a number in which the point is unambiguously a decimal mark or a thousands separator: `5.400.000`, `1.250,5`,
 * `1,250.5`, `0.125` or `2.5`.
 */
const SETTLED_POINT = /\d\.\d{3}[.,]\d|,\d{3}\.\d|(?<![\d.])0\.\d|\d\.\d{1,2}(?!\d)/;
/** Matches a number that shows that commas separate thousands: `5,400,000`, `12,000` or `2.5`. */
const GROUPING_COMMA = /\d,\d{3}[.,]\d|\d,000(?!\d)|(?<![\d.])0\.\d|\d\.\d{1,2}(?!\d)/;

/**
 * Reads a number, size, duration or rate that a person has written. All importers of free text use this function.
 *
 * @param parse converts the text. Points that separate thousands have already been removed from it
 */
export function readAmount<T>(text: string, place: AmountPlace, parse: (text: string) => T): Amount<T> {
  const hasPoints = !place.isNumber && pointsSeparateThousands(place.others);
  const plain = hasPoints ? text.replaceAll('.', '') : text;
  const value = parse(plain);
  const doubts = [doubtOfUnit(plain, place), doubtOfSeparator(text, place, hasPoints)].filter((one) => one !== null);
  return doubts.length === 0 ? { value } : { guess: value, doubts };
}

function doubtOfUnit(text: string, { kind, hasUnit, mayBeMonths }: AmountPlace): Doubt | null {
  const doubt = (unit: string, reason: string): Doubt => ({
    of: 'unit',
    reading: `${text} and the like as ${unit}`,
    reason,
  });
  if (!hasUnit && kind === 'rate' && lacksPeriod(text)) return doubt('messages per second', 'which names no period');
  if (!hasUnit && kind === 'size' && isBare(text) && /[1-9]/.test(text)) return doubt('bytes', 'which has no unit');
  const isMinutesOrMonths =
    mayBeMonths && /^\D*(?:\d+ ?y[a-z]* ?)?[\d.,]+ ?m\b/.test(text) && !/\d ?[sh]\b|\dh\d/.test(text);
  return isMinutesOrMonths ? doubt('minutes', 'which can be minutes or months') : null;
}

function doubtOfSeparator(
  text: string,
  { kind, isLimit, isNumber, others }: AmountPlace,
  hasPoints: boolean,
): Doubt | null {
  const [number, mark] = ONE_SEPARATOR.exec(text) ?? [];
  if (number === undefined || isNumber) return null;
  // Messages and bytes are counted in whole numbers, so `100,000` has no fraction.
  if (isLimit && mark === ',' && number === text && (kind === 'count' || kind === 'size')) return null;
  const isShown = others.some((other) => (mark === '.' ? SETTLED_POINT : GROUPING_COMMA).test(other));
  const isSettled = isShown && (!hasDecimalComma(others) || (mark === '.' && hasPoints));
  const isMixed = mark === '.' && !hasPoints && others.some((other) => /\d\.\d{3}\./.test(other));
  if (isSettled && !isMixed && !isLimit) return null;
  const [whole, fraction] = [number.replace(/[.,]/, ''), Number(number.replace(',', '.'))];
  return {
    of: 'separator',
    reading: `${number} as ${hasPoints || mark === ',' ? whole : fraction}, and such numbers likewise`,
    reason: `whose number can be ${fraction} or ${whole}`,
  };
}

/** Whether a comma in these cells can be a decimal mark: a cell looks like `12,5`, or points separate thousands. */
function hasDecimalComma(cells: readonly string[]): boolean {
  return cells.some((cell) => /\d,\d{1,2}(?!\d)|(?<![\d,])0,\d/.test(cell)) || pointsSeparateThousands(cells);
}

/**
 * Whether the numbers use points to separate thousands, as in German and Spanish. Cells such as `180.000` and
 * `5.400.000` show it, and so does a decimal comma, as in `12,5`.
 */
function pointsSeparateThousands(cells: readonly string[]): boolean {
  const pointed = cells.filter((cell) => /\.\d/.test(cell));
  return (
    pointed.every((cell) => /^[1-9]\d{0,2}(?:\.\d{3})+(?:,\d+)?(?: ?[a-z/]+)?$/i.test(cell)) &&
    cells.some((cell) => /\.\d{3}\.|\.000$|^\d+,\d{1,2}$/.test(cell))
  );
}

/** Matches what stands between two amounts of a list. A comma between digits is a part of one number. */
const BETWEEN_AMOUNTS = /\d\D{0,20}(?:[;\n]|<br\s*\/?>|,\s|[a-z],)\s*\d/i;
/** The first letters of the units of time, from the longest unit to the shortest. */
const TIME_UNITS = [/^y/, /^mo/, /^w/, /^d/, /^h/, /^m(?:in|$)/, /^s/, /^m/, /^[uµμ]/, /^n/];

/** Whether a text lists several amounts, such as `7d, 30d` or `1s 5s`, which a parser would add up or join. */
export function listsAmounts(text: string, kind: AmountPlace['kind']): boolean {
  if (BETWEEN_AMOUNTS.test(text)) return true;
  if (kind !== 'duration' || /^P/i.test(text)) return false;
  // The parts of one duration, as in `1h 30m`, go from long to short.
  const ranks = (text.toLowerCase().match(/(?<=\d ?)[a-zµμ]+/g) ?? []).map((unit) =>
    TIME_UNITS.findIndex((is) => is.test(unit)),
  );
  return ranks.some((rank, at) => rank >= 0 && rank <= (ranks[at - 1] ?? -1));
}

/** Matches a duration in years, whose length varies. */
export const YEARS = /\d ?(?:years?|yrs?|y)(?![a-z])/i;
