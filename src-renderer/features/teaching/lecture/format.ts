import type { Takes } from '#features/teaching/model/lecture/lecture.ts';

/** Formats the measured time of a scene or its set-up, such as "9 to 14 s"; "not tried" without a measurement. */
export function formatTakes(takes: Takes): string {
  if (takes === null) return 'not tried';
  const [from, to] = [takes.from, takes.to].map((ms) => Math.round(ms / 1_000));
  if (from === undefined || to === undefined || to < 1) return 'less than 1 s';
  return from === to ? `${to} s` : `${from} to ${to} s`;
}

/** Formats a duration in a lecture's schedule: 4 -> "4 min", 2.5 -> "2 min 30 s". */
export function formatMinutes(minutes: number): string {
  const whole = Math.floor(minutes);
  const seconds = Math.round((minutes - whole) * 60);
  return seconds === 0 ? `${whole} min` : `${whole} min ${seconds} s`;
}
