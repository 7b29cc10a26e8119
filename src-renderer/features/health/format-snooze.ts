import { clock, dateAndClock } from '#renderer/ui/times.ts';

const MORNING_HOUR = 8;

/** Returns the time of 08:00 tomorrow, in the local time zone. */
export function nextMorning(now: number): number {
  const at = new Date(now);
  return new Date(at.getFullYear(), at.getMonth(), at.getDate() + 1, MORNING_HOUR).getTime();
}

/** Formats when a snooze ends: "until 15:04", with the date if that is not today, or "always" for `null`. */
export function formatUntil(until: number | null, now: number): string {
  if (until === null) return 'always';
  const isToday = new Date(until).toDateString() === new Date(now).toDateString();
  return `until ${(isToday ? clock(until) : dateAndClock(until)).slice(0, -3)}`;
}
