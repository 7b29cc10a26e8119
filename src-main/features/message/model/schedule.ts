import { goDurationMs } from '#basics/text/go-duration.ts';

const NAMED_CRON: Partial<Record<string, string>> = {
  '@yearly': '0 0 0 1 1 *',
  '@annually': '0 0 0 1 1 *',
  '@monthly': '0 0 0 1 * *',
  '@weekly': '0 0 0 * * 0',
  '@daily': '0 0 0 * * *',
  '@midnight': '0 0 0 * * *',
  '@hourly': '0 0 * * * *',
};
const DAY_MS = 86_400_000;
/** How many days ahead to search for a schedule's next time. Like the server, Jetlab searches five years. */
const SEARCHED_DAYS = 5 * 366;
const TIME = /^\d{4}-(\d\d)-(\d\d)T([01]\d|2[0-3]):[0-5]\d:[0-5]\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):[0-5]\d)$/;
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const DAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const LONGEST = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

interface CronField {
  from: number;
  to: number;
  /** The names that can be written instead of numbers, such as `jan`. The first name means the value `from`. */
  names?: readonly string[];
}

const FIELDS: readonly CronField[] = [
  { from: 0, to: 59 },
  { from: 0, to: 59 },
  { from: 0, to: 23 },
  { from: 1, to: 31 },
  { from: 1, to: 12, names: MONTHS },
  { from: 0, to: 6, names: DAYS },
];

/**
 * Whether the server accepts the text as `Nats-Schedule`. Follows `parseMsgSchedule` and `parseCron` in nats-server.
 */
export function isSchedule(text: string): boolean {
  if (text.startsWith('@at ')) return isTime(text.slice(4));
  if (text.startsWith('@every ')) return (goDurationMs(text.slice(7)) ?? 0) >= 1_000;
  return Object.hasOwn(NAMED_CRON, text) || isCron(text);
}

/**
 * Returns when a schedule fires next, with cron fields read as UTC; `null` if its text is not valid. A result in the
 * past means that it fires at once. All times are milliseconds since the epoch.
 *
 * @param since when the schedule was stored, or was last due
 */
export function nextTime(text: string, since: number, now: number): number | null {
  if (!isSchedule(text)) return null;
  if (text.startsWith('@at ')) return Date.parse(text.slice(4).replace(',', '.'));
  if (!text.startsWith('@every ')) return nextOfCron(NAMED_CRON[text] ?? text, now);
  const interval = goDurationMs(text.slice(7)) ?? 0;
  return since + interval * Math.max(1, Math.ceil((now - since) / interval));
}

function nextOfCron(text: string, now: number): number | null {
  const parts = text.trim().split(/\s+/);
  const [seconds = [], minutes = [], hours = [], days = [], months = [], weekdays = []] = FIELDS.map((field, at) =>
    (valuesOf(parts[at] ?? '', field) ?? []).toSorted((a, b) => a - b),
  );
  for (let day = 0; day < SEARCHED_DAYS; day += 1) {
    const date = new Date((Math.floor(now / DAY_MS) + day) * DAY_MS);
    const fits = [days.includes(date.getUTCDate()), weekdays.includes(date.getUTCDay())];
    if (!months.includes(date.getUTCMonth() + 1) || !(needsBothDays(parts) ? fits.every(Boolean) : fits.includes(true)))
      continue;
    for (const hour of hours) {
      for (const minute of minutes) {
        const times = seconds.map((second) => date.getTime() + ((hour * 60 + minute) * 60 + second) * 1_000);
        const time = times.find((own) => own > now);
        if (time !== undefined) return time;
      }
    }
  }
  return null;
}

/**
 * Whether both the day of the month and the day of the week must match. Cron requires that if at least one of the two
 * fields is `*`. Otherwise it fires when either matches.
 */
function needsBothDays(parts: readonly string[]): boolean {
  return [parts[3], parts[5]].some((part) => /(^|,)[*?](\/1)?(,|$)/.test(part ?? ''));
}

/** Whether the text is an RFC 3339 time on a day that exists. */
function isTime(text: string): boolean {
  const [, month, day] = TIME.exec(text) ?? [];
  if (month === undefined) return false;
  const date = new Date(`${text.slice(0, 10)}T00:00:00Z`);
  return !Number.isNaN(date.getTime()) && date.getUTCDate() === Number(day);
}

function isCron(text: string): boolean {
  const parts = text.trim().split(/\s+/);
  if (parts.length !== FIELDS.length) return false;
  const fields = parts.map((part, at) => valuesOf(part, FIELDS[at] ?? { from: 0, to: 0 }));
  if (fields.some((values) => (values ?? []).length === 0)) return false;
  const [, , , days, months] = fields;
  // Check that the day of the month exists in at least one of the schedule's months (February 30 does not). Skip the
  // check if a matching day of the week is enough to make the schedule fire.
  return (
    !needsBothDays(parts) ||
    (months ?? []).some((month) => (days ?? []).some((day) => day <= (LONGEST[month - 1] ?? 0)))
  );
}

/** The values that a field of a cron line allows; `null` if the server cannot read it. */
function valuesOf(text: string, field: CronField): number[] | null {
  const all: number[] = [];
  for (const range of text.split(',').filter((item) => item !== '')) {
    const [ends = '', step = '1', ...tooMany] = range.split('/');
    const [low = '', high, ...more] = ends.split('-');
    const isStar = low === '*' || low === '?';
    const from = isStar ? field.from : valueOf(low, field);
    const to = isStar || (high === undefined && range.includes('/')) ? field.to : valueOf(high ?? low, field);
    const isForm = tooMany.length === 0 && (isStar || more.length === 0) && /^\d+$/.test(step) && Number(step) > 0;
    if (!isForm || from === null || to === null || from < field.from || to > field.to || from > to) return null;
    for (let value = from; value <= to; value += Number(step)) all.push(value);
  }
  return all;
}

function valueOf(text: string, { from, names = [] }: CronField): number | null {
  const at = names.indexOf(text.toLowerCase());
  if (at >= 0) return at + from;
  return /^\+?\d+$/.test(text) ? Number(text) : null;
}
