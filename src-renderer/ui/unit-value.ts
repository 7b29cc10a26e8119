import { isJetlabError } from '#basics/errors/errors.ts';
import { parseAmount } from '#basics/text/amount.ts';

/**
 * A unit that a number field offers, such as days or GiB. A number in this unit times `factor` gives the value in the
 * base unit.
 */
export interface Unit {
  id: string;
  label: string;
  factor: number;
}

/** The text and unit in the field. */
export interface WrittenValue {
  text: string;
  unit: string;
}

/**
 * Formats a value in the largest unit in which it is a whole number, or else in the smallest unit. A value equal to
 * `none` gives an empty text with the preferred unit.
 */
export function writeValue(
  value: number,
  none: number | null,
  units: readonly Unit[],
  preferred?: string,
): WrittenValue {
  const first = units.find((unit) => unit.id === preferred) ?? units[0];
  if (value === none || !first) return { text: '', unit: first?.id ?? '' };
  if (value === 0) return { text: '0', unit: first.id };
  const fitting = units
    .toSorted((a, b) => b.factor - a.factor)
    .find((unit) => Math.abs(value) >= unit.factor && /^-?\d+$/.test(plain(value / unit.factor)));
  const smallest = units.reduce((min, unit) => (unit.factor < min.factor ? unit : min), first);
  const unit = fitting ?? smallest;
  return { text: plain(value / unit.factor), unit: unit.id };
}

/**
 * Parses the typed number and converts it to the base unit. Returns `none` for an empty text, and `null` if the text is
 * not a number.
 */
export function readValue({ text, unit }: WrittenValue, none: number | null, units: readonly Unit[]): number | null {
  const typed = text.trim();
  if (typed === '') return none;
  const amount = parseAmount(typed.replace(/^-|\.$/g, ''));
  if (Number.isNaN(amount)) return null;
  const factor = units.find((candidate) => candidate.id === unit)?.factor ?? 1;
  return Math.round((typed.startsWith('-') ? -amount : amount) * factor);
}

/** Whether the typed text includes a unit, as in `7d`. */
export const hasUnit = (text: string): boolean => /[a-zµ]/i.test(text);

/**
 * Returns the field's value in the base unit, or a message that says why the text is invalid. A text with its own unit,
 * such as `7d`, is read with `parse` if that is given.
 */
export function readTyped(
  typed: WrittenValue,
  none: number | null,
  units: readonly Unit[],
  parse?: (text: string) => number,
): { read: number; problem: null } | { read: null; problem: string } {
  try {
    const read = parse && hasUnit(typed.text) ? parse(typed.text) : readValue(typed, none, units);
    return read === null ? { read, problem: `“${typed.text}” is not a number.` } : { read, problem: null };
  } catch (error) {
    if (!isJetlabError(error, 'invalid-config')) throw error;
    return { read: null, problem: `${error.details.reason}.` };
  }
}

function plain(value: number): string {
  return Number.isInteger(value)
    ? value.toLocaleString('en-US', { useGrouping: false, maximumFractionDigits: 0 })
    : String(value);
}
