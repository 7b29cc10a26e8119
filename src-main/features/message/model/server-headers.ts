import { goDurationMs } from '#basics/text/go-duration.ts';
import { utf8Length } from '#basics/text/text-size.ts';
import { isSchedule } from './schedule.ts';

/**
 * Maps each header to the minor version of nats-server 2 that began to act on it. Older servers store it like any other
 * header.
 */
const SINCE: Readonly<Record<string, number>> = {
  'Nats-Msg-Id': 2,
  'Nats-Expected-Stream': 2,
  'Nats-Expected-Last-Sequence': 2,
  'Nats-Expected-Last-Msg-Id': 2,
  'Nats-Expected-Last-Subject-Sequence': 3,
  'Nats-Rollup': 6,
  'Nats-TTL': 11,
  'Nats-Trace-Dest': 11,
  'Nats-Trace-Only': 11,
  'Nats-Expected-Last-Subject-Sequence-Subject': 11,
  'Nats-Incr': 12,
  'Nats-Batch-Id': 12,
  'Nats-Batch-Sequence': 12,
  'Nats-Batch-Commit': 12,
  'Nats-Required-Api-Level': 12,
  'Nats-Schedule': 12,
  'Nats-Schedule-Target': 12,
  'Nats-Schedule-TTL': 12,
  'Nats-Schedule-Rollup': 14,
  'Nats-Schedule-Source': 14,
  'Nats-Schedule-Time-Zone': 14,
  'Nats-Schedule-Next': 14,
  'Nats-Scheduler': 14,
  'Nats-Stream-Source': 15,
};

/**
 * Returns those of a message's headers that a server of this minor version acts on. Names are case-sensitive, so the
 * server ignores `nats-ttl`. Of two headers with the same name, it reads the first.
 */
export function serverHeaders(
  headers: readonly (readonly [string, string])[],
  minor: number | null,
): Record<string, string> {
  const acting = headers.filter(([name]) => (SINCE[name] ?? Infinity) <= (minor ?? Infinity));
  return Object.fromEntries(acting.toReversed().map(([name, value]) => [name, value.trim()]));
}

/** Returns the names of the `Nats-` headers for which the forecast has no rule. */
export function unknownHeaders(headers: readonly (readonly [string, string])[]): string[] {
  return [...new Set(headers.map(([name]) => name))].filter((name) => /^nats-/i.test(name) && !(name in SINCE));
}

/** Whether the message asks to be traced and not delivered (`initMsgTrace` in server/msgtrace.go). */
export function isTraceOnly(headers: Readonly<Record<string, string>>): boolean {
  return /^(1|true|on)$/i.test(headers['Nats-Trace-Only'] ?? '');
}

/**
 * Restores the letter case of the header names in an old case file. Before format version 2, case files stored them in
 * lower case.
 */
export function namesOfOldCase(headers: Record<string, string>): Record<string, string> {
  const names = new Map(Object.keys(SINCE).map((name) => [name.toLowerCase(), name]));
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [names.get(name) ?? name, value]));
}

/** Returns the size of the headers in the protocol: a version line, one line for each header, and an empty line. */
export function headerBlockBytes(headers: readonly (readonly [string, string])[]): number {
  if (headers.length === 0) return 0;
  const lines = headers.map(([name, value]) => `${name}: ${value}\r\n`);
  return utf8Length(['NATS/1.0\r\n', ...lines, '\r\n'].join(''));
}

/**
 * Parses a `Nats-TTL` header into seconds, as `parseMessageTTL` in nats-server does. Returns 0 without a TTL, -1 for
 * `never`, and `null` if the server refuses the value.
 */
export function ttlSeconds(value = ''): number | null {
  if (value === '') return 0;
  if (value.toLowerCase() === 'never') return -1;
  const millis = goDurationMs(value.replace(/^\+/, ''));
  if (millis !== null) return millis < 1_000 ? null : Math.floor(millis / 1_000);
  return /^\d+$/.test(value) ? Number(value) : null;
}

/**
 * Parses the sequence in a `Nats-Expected-…` header; `null` if the header is empty. Returns `Infinity` for anything but
 * digits, because the server treats that as a sequence that never matches.
 */
export function expectedSequence(value = ''): number | null {
  if (value === '') return null;
  return /^\d+$/.test(value) ? Number(value) : Infinity;
}

/** Whether the server can parse the message's `Nats-Schedule` header. Cron and `@every` are new in 2.14. */
export function isReadableSchedule(headers: Record<string, string>, minor: number | null): boolean {
  const { 'Nats-Schedule': pattern = '', 'Nats-Schedule-Time-Zone': zone } = headers;
  if (pattern === '') return true;
  if (zone !== undefined && /^@(at|every) /.test(pattern)) return false;
  return isSchedule(pattern) && (pattern.startsWith('@at ') || minor === null || minor >= 14);
}

/** Maps each minor version of nats-server 2 to its JetStream API level. */
const API_LEVEL: Readonly<Record<number, number>> = { 11: 1, 12: 2, 14: 4, 15: 5 };

export function hasApiLevel(required: string | undefined, minor: number | null): boolean {
  if (required === undefined || minor === null) return true;
  return /^[+-]?\d+$/.test(required) && Number(required) <= (API_LEVEL[minor] ?? (minor > 15 ? Infinity : 0));
}

/** Whether the server finds the time zone. It looks zones up as files, so names are case-sensitive. */
export function isTimeZone(zone: string): boolean {
  if (zone === 'Local') return true;
  try {
    const { timeZone } = new Intl.DateTimeFormat('en', { timeZone: zone }).resolvedOptions();
    return /^[A-Z]/.test(zone) && (timeZone === zone || timeZone.toLowerCase() !== zone.toLowerCase());
  } catch {
    return false;
  }
}
