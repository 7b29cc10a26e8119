/**
 * Parses a time as people write it: `14:32:12.8`, `2026-11-21 14:32`, an ISO time, `5 m ago`, `2h`, or a Unix time in
 * seconds, milliseconds, microseconds or nanoseconds. Times without a zone are local. Returns milliseconds since the
 * epoch, or `null`.
 */
export function parseTime(text: string, now: number): number | null {
  const trimmed = text.trim();
  const ago = /^(?:-\s*)?(\d+(?:\.\d+)?)\s*(ms|s|sec|m|min|h|d)(?:\s+ago)?$/i.exec(trimmed);
  if (ago) return now - Number(ago[1]) * (UNITS[(ago[2] ?? '').toLowerCase()] ?? NaN);
  // A Unix time. For dates from 2001 to 2286, the number of digits shows its unit.
  const unix = /^\d{10}(\d{0,9})$/.exec(trimmed);
  if (unix && (unix[1] ?? '').length % 3 === 0) return Number(`${trimmed}000`.slice(0, 13));
  const clock = /^(\d{1,2}):(\d{2})(?::(\d{2})(?:\.(\d{1,9}))?)?$/.exec(trimmed);
  if (clock) return atClock(clock, now);
  if (!/^\d{4}-\d{2}-\d{2}/.test(trimmed)) return null;
  // Date.parse would take 31 February as a day in March.
  const day = trimmed.slice(0, 10);
  if (new Date(day).toJSON()?.slice(0, 10) !== day) return null;
  // A date without a time is local too; Date.parse would take it as UTC.
  const at = Date.parse(/^\d{4}-\d{2}-\d{2}$/.test(trimmed) ? `${trimmed}T00:00` : trimmed.replace(' ', 'T'));
  return Number.isNaN(at) ? null : at;
}

const UNITS: Record<string, number> = { ms: 1, s: 1e3, sec: 1e3, m: 6e4, min: 6e4, h: 36e5, d: 864e5 };

/**
 * Returns the most recent moment with this time of day. If that time is later than `now`, the result is on the previous
 * day.
 */
function atClock(clock: RegExpExecArray, now: number): number | null {
  const [hours, minutes, seconds] = [clock[1], clock[2], clock[3] ?? '0'].map(Number);
  if (hours === undefined || minutes === undefined || seconds === undefined) return null;
  if (hours > 23 || minutes > 59 || seconds > 59) return null;
  const at = new Date(now);
  at.setHours(hours, minutes, seconds, Math.floor(Number(`0.${clock[4] ?? '0'}`) * 1000));
  if (at.getTime() > now) at.setDate(at.getDate() - 1);
  return at.getTime();
}
