import { natsError } from '../errors/nats-errors.ts';
import { AMOUNT, parseAmount } from './amount.ts';

/** The text that is shown in place of a number that is unknown. */
export const UNKNOWN = '–';

const DECIMAL = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];
const BINARY = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/**
 * Formats a total or a rate in decimal units: 71_300_000 -> "71 MB", 1_240_000 -> "1.2 MB", 22_500_000_000 -> "22.5
 * GB".
 */
export function formatBytes(bytes: number | null): string {
  if (bytes === null || !Number.isFinite(bytes)) return UNKNOWN;
  return scaled(bytes, 1000, DECIMAL, (size, unit) => (size < 9.95 || (unit >= 3 && size < 99.95) ? 1 : 0));
}

/** 412_000 -> "412 kB/s". */
export function formatBytesPerSecond(bytes: number | null): string {
  const text = formatBytes(bytes);
  return text === UNKNOWN ? text : `${text}/s`;
}

/**
 * Formats a limit in binary units, with up to three digits and no trailing zeros: "20 GiB", "1.84 GiB", "512 MiB". -1
 * is "no limit".
 */
export function formatLimitBytes(bytes: number | null): string {
  if (bytes === null || !Number.isFinite(bytes)) return UNKNOWN;
  if (bytes < 0) return 'no limit';
  const text = scaled(bytes, 1024, BINARY, (size) => (size < 9.995 ? 2 : size < 99.95 ? 1 : 0));
  return text.replace(/(\.\d*?)0+ /, '$1 ').replace('. ', ' ');
}

/**
 * Parses a size as people write it, and returns bytes: "1.5 GiB", "20GiB", "1,5 GB", "1024". Accepts decimal units (kB,
 * MB, GB, TB) and binary units (KiB, MiB, GiB, TiB) in upper or lower case, but not K or M alone, whose meaning differs
 * between tools. Throws `invalid-config`.
 */
export function parseBytes(text: string): number {
  const [, amount = '', unit = ''] = SIZE.exec(text.trim()) ?? [];
  const factor = factors.get((unit || 'B').toLowerCase());
  const bytes = factor === undefined ? NaN : Math.round(parseAmount(amount) * factor);
  if (Number.isSafeInteger(bytes)) return bytes;
  const letter = unit.toUpperCase();
  const reason = /^[KMGTP]$/.test(letter)
    ? `can have two meanings. Write ${amount} ${letter}iB (units of 1,024) or ${amount} ${letter === 'K' ? 'k' : letter}B (units of 1,000)`
    : 'is not a size. Write a number and a unit, such as 1.5 GiB or 500 MB';
  throw natsError('invalid-config', { field: null, reason: `"${text}" ${reason}` });
}

const SIZE = new RegExp(String.raw`^(${AMOUNT})\s*([a-z]*)$`, 'i');

/**
 * Returns the shortest text that `parseBytes` reads as exactly this size: 1_610_612_736 -> "1.5 GiB", 500_000_000 ->
 * "500 MB".
 */
export function writeBytes(bytes: number): string {
  const forms = [...factors.values()].flatMap((factor, i) => {
    const size = bytes / factor;
    const text = String(size);
    const isExact = /^\d+(\.\d{1,3})?$/.test(text) && Math.round(Number(text) * factor) === bytes;
    return isExact && (size >= 1 || factor === 1) ? [{ text: `${text} ${writtenUnits[i] ?? 'B'}`, factor }] : [];
  });
  const shortest = forms.toSorted((a, b) => a.text.length - b.text.length || b.factor - a.factor)[0];
  return shortest?.text ?? `${bytes} B`;
}

const writtenUnits = [...BINARY, ...DECIMAL.slice(1)];
const factors = new Map(
  writtenUnits.map((unit, i) => [unit.toLowerCase(), i < BINARY.length ? 1024 ** i : 1000 ** (i - BINARY.length + 1)]),
);

/**
 * Formats a value in the largest unit that fits. `decimals` returns the number of decimal places, given the scaled
 * value and the unit's index.
 */
function scaled(
  value: number,
  step: number,
  units: readonly string[],
  decimals: (size: number, unit: number) => number,
): string {
  let size = value;
  let unit = 0;
  // Rounding can reach the next unit: 999_700 is "1.0 MB", never "1000 kB".
  while (Math.abs(size) >= step - 0.5 && unit < units.length - 1) {
    size /= step;
    unit += 1;
  }
  return `${size.toFixed(unit === 0 ? 0 : decimals(size, unit))} ${units[unit] ?? ''}`;
}
