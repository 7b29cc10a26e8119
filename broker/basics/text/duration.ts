import { natsError } from '../errors/nats-errors.ts';
import { AMOUNT, parseAmount } from './amount.ts';

/**
 * A duration in nanoseconds, the unit of the JetStream API. Only this file creates values of this type. As a JavaScript
 * number, a duration of whole milliseconds is exact up to 18 years, and one of whole seconds up to 292 years, which is
 * the server's limit.
 */
export type Nanos = number & { readonly [brand]: 'nanoseconds' };
declare const brand: unique symbol;

export interface DurationParts {
  days?: number;
  hours?: number;
  minutes?: number;
  seconds?: number;
  millis?: number;
}

/** The largest int64 that a double can represent. */
const MAX_NANOS = 2 ** 63 - 1024;

const NANOS_PER = {
  days: 86_400e9,
  hours: 3_600e9,
  minutes: 60e9,
  seconds: 1e9,
  millis: 1e6,
} satisfies Record<keyof DurationParts, number>;

/**
 * Creates a duration from its parts: `nanos({ hours: 24 })`. Fractions are allowed. Throws a plain error if the sum is
 * negative or beyond int64.
 */
export function nanos(parts: DurationParts): Nanos {
  let sum = 0;
  for (const [unit, each] of Object.entries(NANOS_PER)) sum += (parts[unit as keyof DurationParts] ?? 0) * each;
  return checked(Math.round(sum));
}

/** Converts a number of nanoseconds from the server to `Nanos`. */
export function nanosFromWire(value: number): Nanos {
  return checked(value);
}

export function toMillis(duration: Nanos): number {
  return duration / NANOS_PER.millis;
}

/**
 * Every accepted spelling of a time unit. Letter case does not matter, except that `M` is not accepted, because it can
 * also mean months.
 */
const UNITS = new Map(
  (
    [
      [1, 'ns nanosecond nanoseconds'],
      [1e3, 'us µs μs microsecond microseconds'],
      [1e6, 'ms msec millisecond milliseconds'],
      [1e9, 's sec secs second seconds'],
      [60e9, 'm min mins minute minutes'],
      [3_600e9, 'h hr hrs hour hours'],
      [86_400e9, 'd day days'],
      [7 * 86_400e9, 'w week weeks'],
      [365 * 86_400e9, 'y year years'],
    ] as const
  ).flatMap(([size, spellings]) => spellings.split(' ').map((unit) => [unit, size] as const)),
);

const PART = new RegExp(String.raw`\s*(${AMOUNT})\s*([a-zµμ]+)\s*`, 'giy');

/**
 * Parses a duration as people and the `nats` CLI write it: "24h", "30d", "1h30m", "1.5 h", "90 days", "0". A year has
 * 365 days. A number needs a unit, except for 0. Throws `invalid-config`.
 */
export function parseDuration(text: string): Nanos {
  if (text.trim() === '0') return checked(0);
  let sum = text.trim() === '' ? NaN : 0;
  let read = 0;
  for (const [part, amount = '', unit = ''] of text.matchAll(PART)) {
    sum += parseAmount(amount) * (UNITS.get(unit === 'M' ? '' : unit.toLowerCase()) ?? NaN);
    read += part.length;
  }
  if (read === text.length && sum >= 0 && sum <= MAX_NANOS) return checked(Math.round(sum));
  throw natsError('invalid-config', { field: null, reason: `"${text}" ${durationHelp(text.trim())}` });
}

function durationHelp(text: string): string {
  const [, amount, unit = ''] = new RegExp(String.raw`^(${AMOUNT})\s*(M|mo|months?)?$`, 'i').exec(text) ?? [];
  if (amount === undefined || unit === 'm') {
    return 'is not a duration. Write a number and a unit, such as 24h, 30d or 90s';
  }
  if (unit === '') return `has no unit. Write ${amount}s, ${amount}m, ${amount}h or ${amount}d`;
  const days = `${parseAmount(amount) * 30}d`;
  return unit === 'M'
    ? `can mean minutes or months. Write ${amount}m or ${days}`
    : `has no fixed length. Write days, such as ${days}`;
}

const WRITTEN = [
  ['d', 86_400e9],
  ['h', 3_600e9],
  ['m', 60e9],
  ['s', 1e9],
  ['ms', 1e6],
  ['us', 1e3],
  ['ns', 1],
] as const;

/**
 * Writes a duration without rounding, in a short form that `parseDuration` and the CLI accept: "30d", "1d2h", "1h30m",
 * "0s".
 */
export function writeDuration(duration: Nanos): string {
  return (
    split(duration)
      .map(([amount, unit]) => `${amount}${unit}`)
      .join('') || '0s'
  );
}

/** Formats a time limit for the screen: "7 d", "1 h 30 min". 0 is "no limit". */
export function formatDuration(duration: Nanos): string {
  return (
    split(duration)
      .map(([amount, unit]) => `${amount} ${unit === 'm' ? 'min' : unit}`)
      .join(' ') || 'no limit'
  );
}

/** Splits a duration into whole units. Uses BigInt, because `%` on numbers is not exact for days in nanoseconds. */
function split(duration: Nanos): (readonly [bigint, string])[] {
  let rest = BigInt(duration);
  return WRITTEN.flatMap(([unit, size]) => {
    const amount = rest / BigInt(size);
    rest %= BigInt(size);
    return amount === 0n ? [] : [[amount, unit] as const];
  });
}

function checked(value: number): Nanos {
  if (!Number.isInteger(value) || value < 0 || value > MAX_NANOS) throw new Error(`${value} ns is not a duration`);
  return value as Nanos;
}
