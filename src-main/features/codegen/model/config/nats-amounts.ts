import { nanos, type Nanos } from '#basics/text/duration.ts';

const NANOS_PER: Readonly<Record<string, number>> = { ns: 1, us: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3_600e9 };
const DAYS_PER: Readonly<Record<string, number>> = { d: 1, D: 1, w: 7, W: 7, M: 30, y: 365, Y: 365 };
const HOUR: Nanos = nanos({ hours: 1 });

/**
 * Reads a duration as the `nats` command does (fisk, durations.go), in nanoseconds; `undefined` if the command would
 * reject the text.
 */
export function durationOfNats(text: string): number | undefined {
  if (text === '0') return 0;
  if (!/^(?:\s*\d+(?:\.\d+)?[A-Za-z]+)+$/.test(text)) return undefined;
  let sum = 0;
  for (const [, amount, unit = ''] of text.matchAll(/([\d.]+)([A-Za-z]+)/g)) {
    // The `nats` command rounds days and longer units down to whole hours.
    const hours = Math.trunc(Math.fround(Number(amount)) * 24 * (DAYS_PER[unit] ?? Number.NaN));
    sum += unit in DAYS_PER ? hours * HOUR : Number(amount) * (NANOS_PER[unit] ?? Number.NaN);
  }
  return sum < 2 ** 63 ? Math.round(sum) : undefined;
}

/**
 * Reads a size as the `nats` command does, with every unit as a power of 1,024; `undefined` if the command would reject
 * the text.
 */
export function bytesOfNats(text: string): number | undefined {
  if (/^-\d+$/.test(text)) return -1;
  const [, amount, unit = ''] = /^(\d+)(?:([KMGT])(?:i?B)?|B)?$/i.exec(text) ?? [];
  return amount === undefined ? undefined : Number(amount) * 1_024 ** ' KMGT'.indexOf(unit.toUpperCase() || ' ');
}

/** The delays of `--backoff linear`. The last delay is one step below the maximum (jsm.go, LinearBackoffPeriods). */
export function linearBackoff(steps = 10, from = 60e9, to = 20 * 60e9): number[] {
  const step = Math.floor(Math.abs(to - from) / steps);
  return Array.from({ length: steps }, (_, at) => Math.min(from, to) + Math.round((at * step) / 1e6) * 1e6);
}
