/**
 * The reason to show for an unchecked payload, if the result depends on digits of a number that Jetlab does not know.
 */
export const INEXACT = 'one of its numbers cannot be compared exactly with that of the schema';

/** Thrown if a number cannot be compared exactly. It aborts the validation of one payload; the schema stays usable. */
export class InexactNumber extends Error {}

/** A number as it is written: `digits` times ten to the `power`. `digits` has no leading or trailing zeros. */
interface Decimal {
  sign: number;
  digits: string;
  power: number;
}

const DECIMAL = /^([-+]?)(\d*)(?:\.(\d*))?(?:e([-+]?\d{1,9}))?$/i;
/** The maximum length of a number. Calculating with more digits would block the host. */
const MAX_CHARACTERS = 1_000;

/** @throws InexactNumber */
function decimalOf(text: string): Decimal {
  const parts = text.length > MAX_CHARACTERS ? null : DECIMAL.exec(text);
  if (parts === null) throw new InexactNumber();
  const [, sign, whole = '', fraction = '', power = '0'] = parts;
  const all = (whole + fraction).replace(/^0+/, '');
  const digits = all.replace(/0+$/, '');
  if (digits === '') return { sign: 0, digits, power: 0 };
  return { sign: sign === '-' ? -1 : 1, digits, power: Number(power) - fraction.length + all.length - digits.length };
}

/** Returns a text that is the same for equal numbers, such as `12.50` and `12.5`. @throws InexactNumber */
export function decimalKey(text: string): string {
  const { sign, digits, power } = decimalOf(text);
  return `${sign}*${digits}e${power}`;
}

/**
 * Compares two numbers: negative if `first` is smaller, 0 if equal, otherwise positive.
 *
 * @throws InexactNumber
 */
export function compareDecimals(first: string, second: string): number {
  const [a, b] = [decimalOf(first), decimalOf(second)];
  if (a.sign !== b.sign) return a.sign - b.sign;
  const byLength = a.digits.length + a.power - (b.digits.length + b.power);
  return a.sign * (byLength || (a.digits < b.digits ? -1 : Number(a.digits > b.digits)));
}

/** Whether `value` is an integer multiple of `of`, which must be positive. @throws InexactNumber */
export function isMultiple(value: string, of: string): boolean {
  const [a, b] = [decimalOf(value), decimalOf(of)];
  if (a.sign === 0) return true;
  if (a.power < b.power) return false;
  // Cap the appended zeros. Each zero only adds the prime factors 2 and 5, and a divisor with n digits contains each of
  // them fewer than 4n times, so further zeros cannot change the result.
  const zeros = Math.min(a.power - b.power, 4 * b.digits.length);
  return BigInt(a.digits + '0'.repeat(zeros)) % BigInt(b.digits) === 0n;
}
