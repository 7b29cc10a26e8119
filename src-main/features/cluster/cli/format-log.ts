import { formatClockMs } from '#basics/text/elapsed.ts';
import type { LogLevel, LogLine } from '#broker/cluster/lab/model/node.ts';
import type { Style } from '#cli/format/style.ts';

export const LEVELS: readonly LogLevel[] = ['TRC', 'DBG', 'INF', 'WRN', 'ERR', 'FTL'];

/** Whether `level` is at least as severe as `minLevel`. */
export function isAtLeast(level: LogLevel, minLevel: LogLevel): boolean {
  return LEVELS.indexOf(level) >= LEVELS.indexOf(minLevel);
}

export function logLine(line: LogLine, style: Style): string {
  const paint =
    line.level === 'ERR' || line.level === 'FTL' ? style.bad : line.level === 'WRN' ? style.late : style.faint;
  return `${formatClockMs(line.at)}  ${style.strong(line.node)}  ${paint(`[${line.level}]`)}  ${line.text}`;
}
