import { isJetlabError } from '#basics/errors/errors.ts';
import { nanos, parseDuration, toMillis } from '#basics/text/duration.ts';
import { readNumber } from './read-number.ts';

const MESSAGES = String.raw`(?:msgs?|messages?|events?|records?|requests?|req|times?|x)`;
/** Matches rates such as `100/min`, `5k per day`, `1.2M messages a day` and `10 msg/s`. */
const PER = new RegExp(String.raw`^(.*\d)\s*([km]?)\s*${MESSAGES}?\s*(?:\/|per|an?\s|each|every)\s*([a-z]+)$`, 'i');
/** Matches rates such as `10 rps` and `1 Hz`. */
const PER_SECOND = /^(.*\d)\s*(k|m(?!\s*hz))?\s*(?:hz|[rmtqe]ps)$/i;
/** Matches a number of messages without a period, such as `12k` and `500 msgs`. */
const COUNT = new RegExp(String.raw`^(.*\d\.?)\s*([km]?)\s*${MESSAGES}?$`, 'i');
const EVERY = /^(?:once )?(?:every|an?|per|each)\s+(?:(\d+)\s*)?([a-z]+)$/;
const WORDS: Readonly<Record<string, string>> = { hourly: 'hour', daily: 'day', weekly: 'week', yearly: 'year' };
const FACTORS: Readonly<Record<string, number>> = { k: 1e3, m: 1e6 };

/**
 * Parses a rate as people write it (`24`, `100/min`, `5k per day`, `10 rps`, `hourly`) into messages per second.
 * Returns `NaN` for any other text.
 */
export function readRate(text: string): number {
  const plain = withoutRough(text);
  const [, amount, factor, unit = 's'] = PER.exec(plain) ?? PER_SECOND.exec(plain) ?? [];
  if (amount !== undefined) return perSecond(scaled(amount, factor), secondsOf(unit));
  const word = plain.toLowerCase();
  const [, several = '1', each] = EVERY.exec(word) ?? [];
  const period = WORDS[word] ?? each;
  return period === undefined ? readCount(text) : perSecond(1, secondsOf(period) * Number(several));
}

/** Whether a text is a number of messages without a period, which `readRate` takes as one per second. */
export function lacksPeriod(text: string): boolean {
  return !Number.isNaN(readCount(text));
}

function readCount(text: string): number {
  const [, amount = '', factor] = COUNT.exec(withoutRough(text)) ?? [];
  return scaled(amount, factor);
}

const scaled = (amount: string, factor = ''): number => readNumber(amount) * (FACTORS[factor.toLowerCase()] ?? 1);

function withoutRough(text: string): string {
  return text
    .trim()
    .replace(/^(?:~|≈|about|approx\.?|circa|ca\.?|up to|max\.?)\s*/i, '')
    .replace(/(?<=\d)\s*\+$/, '');
}

/** Converts an amount per period to a rate per second, rounded to avoid false precision. */
export function perSecond(amount: number, seconds: number): number {
  const rate = amount / seconds;
  if (rate >= 100) return Math.round(rate * 10) / 10;
  return Number.isInteger(rate * 1_000) ? rate : Number(rate.toPrecision(3));
}

/** Returns the length of a time unit such as `day` in seconds; `NaN` if `unit` is not a unit of time. */
export function secondsOf(unit: string): number {
  if (/^months?$/i.test(unit)) return toMillis(nanos({ days: 30 })) / 1e3;
  try {
    return toMillis(parseDuration(`1${unit}`)) / 1e3;
  } catch (error) {
    if (isJetlabError(error, 'invalid-config')) return Number.NaN;
    throw error;
  }
}
