/** Formats a stored time as a local time of day with four decimals: `14:32:12.8837`. */
export function storedClock(time: string): string {
  const at = new Date(time);
  if (Number.isNaN(at.getTime())) return time;
  const clock = [at.getHours(), at.getMinutes(), at.getSeconds()]
    .map((part) => String(part).padStart(2, '0'))
    .join(':');
  const fraction = /\.(\d+)/.exec(time)?.[1] ?? '';
  return `${clock}.${fraction.padEnd(4, '0').slice(0, 4)}`;
}

/** Formats a stored time with its full precision, in this machine's time zone: `2026-11-21 14:32:12.883712345`. */
export function storedFull(time: string): string {
  const at = new Date(time);
  if (Number.isNaN(at.getTime())) return time;
  const date = [at.getFullYear(), at.getMonth() + 1, at.getDate()]
    .map((part) => String(part).padStart(2, '0'))
    .join('-');
  const fraction = /\.(\d+)/.exec(time)?.[1] ?? '0';
  return `${date} ${storedClock(time).slice(0, 8)}.${fraction}`;
}
