import type { LogLevel } from '../lab/model/node.ts';

/** One parsed line of nats-server's output. `at` is milliseconds since the epoch. */
export interface ParsedLine {
  at: number;
  level: LogLevel;
  text: string;
}

/** `[3864] 2026/11/21 01:02:03.123456 [INF] text`, as written with `logtime_utc: true` (server/log.go). */
const PREFIXED =
  /^\[\d+\] (\d{4})\/(\d{2})\/(\d{2}) (\d{2}):(\d{2}):(\d{2})\.(\d{3})\d* \[(INF|DBG|WRN|ERR|FTL|TRC)\] ?(.*)$/;

/**
 * Matches the start of a fatal line without the usual prefix: an error about the command line or the config file, or a
 * panic of the Go runtime.
 */
export const FATAL_START = /^(nats-server[^:\s]*: |panic: |fatal error: )/;

/**
 * Parses one line of nats-server's output. A line without the usual prefix is a start-up error, a panic, or a
 * continuation of the line before. A continuation gets the level and time of `previous`.
 */
export function parseLogLine(line: string, now: number, previous: ParsedLine | null): ParsedLine {
  const match = PREFIXED.exec(line);
  if (match) {
    const [, year, month, day, hour, minute, second, milli, level, text] = match;
    const at = Date.UTC(
      Number(year),
      Number(month) - 1,
      Number(day),
      Number(hour),
      Number(minute),
      Number(second),
      Number(milli),
    );
    return { at, level: level as LogLevel, text: text ?? '' };
  }
  if (FATAL_START.test(line)) return { at: now, level: 'FTL', text: line };
  return { at: previous?.at ?? now, level: previous?.level ?? 'ERR', text: line };
}

/**
 * Returns the text of the first FTL line, which explains why the server exited, without a leading "nats-server: ".
 * Returns `null` if there is no FTL line.
 */
export function fatalText(lines: readonly ParsedLine[]): string | null {
  const first = lines.find((line) => line.level === 'FTL');
  return first ? first.text.replace(/^nats-server[^:\s]*: /, '') : null;
}
