import type { ColumnId } from '#features/design/model/table/columns.ts';
import { secondsOf } from '#features/design/model/table/read-rate.ts';

/** The meaning of a column, as derived from its complete title. */
export interface ColumnTitle {
  id: ColumnId;
  /** Whether the title is unambiguous. If not, the import's report says how the column was read. */
  isCertain: boolean;
}

const USUAL = String.raw`(?:avg\.?|average|usual|typical|expected|estimated|approx\.?)`;
const HIGHEST = String.raw`(?:peak|max\.?|maximum)`;
const MESSAGES = '(?:msgs?|messages?|events?|records?|req|requests?)';
const SIZE = '(?:(?:msg|message|payload) size)';
const whole = (pattern: string): RegExp => new RegExp(`^(?:${pattern})$`);

/**
 * For each column meaning, the titles that always have that meaning, and the titles that often have it. The patterns
 * match a title without its unit.
 */
const TITLES: readonly (readonly [ColumnId, certain: RegExp, likely?: RegExp])[] = [
  [
    'durability',
    /^(?:declared|durability|(?:loss[- ])?critical|persist(?:ent|ed)|stored|(?:may|can) be lost|delivery guarantee)$/,
    /^(?:(?:business|mission)[- ]critical|class|delivery|durable|jetstream)$/,
  ],
  ['kind', /^kind$/],
  ['size', whole(`(?:${USUAL} )?${SIZE}`), whole(`(?:(?:${USUAL}|${HIGHEST}) )?(?:size|${SIZE})|bytes`)],
  [
    'rate',
    whole(`(?:${USUAL} )?(?:(?:${MESSAGES} )?rate|frequency|tps|rps|(?:rate )?${MESSAGES})`),
    whole(
      `(?:(?:${USUAL}|${HIGHEST}|total) )?(?:${MESSAGES} )?(?:rate|frequency|throughput|traffic|load|volume|tps|rps|${MESSAGES})`,
    ),
  ],
  [
    'keep',
    /^(?:retention|keep|ttl|max age)(?: time| period| for)?$/,
    /^(?:expiry|expires|lifetime)(?: time| period| after)?$/,
  ],
  [
    'publishers',
    /^(?:publishers?|producers?|senders?|emitters?|(?:published|produced|sent|emitted) by|(?:producing|publishing) service)$/,
    /^(?:from|sources?|writers?|written by)$/,
  ],
  [
    'subscribers',
    /^(?:subscribers?|consumers?|receivers?|listeners?|(?:consumed|received) by|(?:consuming|subscribing) services?)$/,
    /^(?:to|targets?|readers?|handlers?|(?:read|used) by|(?:consumer|subscriber) groups?)$/,
  ],
  ['owner', /^(?:owners?|team|owned by|owning team)$/, /^(?:responsible|maintainers?|contact)$/],
  ['order', /^ordering key$/, /^order$/],
  ['purpose', /^(?:purpose|description|comments?|remarks?|notes?|meaning|summary|details)$/],
];

/**
 * Matches a column title that ends with a unit or another qualifier: `Retention (days)`, `Messages per day`,
 * `retention.ms`.
 */
const QUALIFIED = /^(.*?)\s*(?:[([]([^()[\]]*)[)\]]|((?:\/\s*|\bper )\w+)|\bin (\w+)|[._](ms))$/;
const LEADING = new RegExp(`^(?:${USUAL}|(${HIGHEST}))(?:[, ]+|$)`);
const PERIOD = whole(String.raw`(?:${MESSAGES}|1|#)?\s*(?:/\s*|per )(\w+)`);
/** Matches a title suffix that can be ignored in a column without amounts, such as the `s` of `Subject(s)`. */
const NEUTRAL = /^(?:s|services?|teams?|y\/n|yes\/no)$/;

function partsOf(title: string): { words: string; rest: string; isHighest: boolean } {
  const plain = title
    .replaceAll(/[`*?:]/g, '')
    .trim()
    .toLowerCase();
  const [, words = plain, ...after] = QUALIFIED.exec(plain) ?? [];
  const qualifier = after.join('').trim();
  return { words, rest: qualifier.replace(LEADING, ''), isHighest: LEADING.exec(qualifier)?.[1] !== undefined };
}

/**
 * Returns the unit that a column's title specifies for its amounts, in lower case; empty if the title has no unit that
 * Jetlab can convert. For a rate, this is the time unit, such as `day` in `Messages per day`. `Rate (ms)` gives no
 * unit, because it could mean the time between two messages.
 */
export function unitOfTitle(id: ColumnId, title: string): string {
  const { words, rest } = partsOf(title);
  // `m` can be minutes or months.
  const ofTime = (unit: string): string => (unit === '' || unit === 'm' || Number.isNaN(secondsOf(unit)) ? '' : unit);
  if (id === 'rate') return /\b(?:[rmtqe]ps|hz)$/.test(rest || words) ? 's' : ofTime(PERIOD.exec(rest)?.[1] ?? '');
  if (id === 'keep') return ofTime(rest.replace(/^in /, ''));
  if (id !== 'size') return '';
  const unit = (rest || (/\bbytes$/.test(words) ? 'b' : '')).replace(/^in /, '').replace(/^bytes?$/, 'b');
  return /^(?:[kmg]i?)?b$/.test(unit) ? unit : '';
}

/** Looks up a whole title. Returns `null` if it has any word or unit that is not known, such as `Non-critical`. */
export function columnTitle(title: string): ColumnTitle | null {
  const { words, rest, isHighest } = partsOf(title);
  const [id, certain] = TITLES.find(([, one, other]) => one.test(words) || other?.test(words) === true) ?? [];
  if (id === undefined || certain === undefined) return null;
  const unit = unitOfTitle(id, title);
  const hasAmounts = id === 'rate' || id === 'size' || id === 'keep';
  if (rest !== '' && unit === '' && (hasAmounts || !NEUTRAL.test(rest))) return null;
  // Without a period, "Messages" is a count.
  if (id === 'rate' && unit === '' && new RegExp(`${MESSAGES}$`).test(words)) return null;
  return { id, isCertain: certain.test(words) && !isHighest && !isRoughUnit(id, unit) };
}

/** Whether the unit of a title needs an assumption. A month has no fixed length, and `min` can be a minimum. */
export function isRoughUnit(id: string, unit: string): boolean {
  return (id === 'rate' && unit.startsWith('month')) || (id === 'keep' && unit === 'min');
}

const SUBJECTS =
  /^(?:(?:nats|jetstream|kafka|mqtt|all|our) )?(?:subjects?|topics?|routing[ _-]?keys?)(?:[ _-]?(?:names?|patterns?|list))?$/i;

/** Whether the whole title of a column, a list or a file says that its names are subjects. */
export function saysSubjects(title: string): boolean {
  return SUBJECTS.test(title.replaceAll(/[`*:#]|\(s\)|^\s*\/\//g, '').trim());
}
