import { isJetlabError } from '#basics/errors/errors.ts';
import type { FieldUnit } from '#basics/nats/config-field.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { formatChoice } from '#features/config/model/format-choice.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import { readNumber } from '#features/design/model/table/read-number.ts';
import { listsAmounts, readAmount, type Amount, type AmountPlace } from './amounts.ts';
import { plainName, withKeyUnit, type Kind, type KnownField } from './field-names.ts';
import { likelihoodOfNanos } from './nanoseconds.ts';

/** Whose conventions a value follows. See `readWritten`. */
export type Reader = 'person' | 'program' | 'server';

/** What a remark calls a value of each unit. */
export const UNITS: Partial<Record<FieldUnit, string>> = {
  nanos: 'duration with a unit',
  bytes: 'size',
  count: 'number',
  sequence: 'number',
};
const NO_LIMIT = /^(?:-1|unlimited|no limit|none|infinite|forever|∞|never)$/i;
/** Matches a list such as `1s, 5s`. In `1,5s` and `1m 5s`, it is unclear where an item ends. */
const DURATIONS = /^(?:\d+ ?[a-z]+(?:[,;] ?|$))+$/;

/** The durations inside a field that is a list or an object. */
export function innerDurations({ name }: KnownField, value: unknown): unknown[] {
  if (name === 'backoff' && Array.isArray(value)) return value;
  return name === 'consumer_limits' ? [(value as Record<string, unknown>)['inactive_threshold']] : [];
}

/** Parses the `innerDurations` that are strings, such as `5s`. Returns `undefined` if any is not a valid duration. */
function withParsedDurations(field: KnownField, value: unknown): unknown {
  const all = innerDurations(field, value).map((one) => (typeof one === 'string' ? parsed(parseDuration, one) : one));
  if (all.includes(undefined)) return undefined;
  return Array.isArray(value) ? all : { ...(value as object), inactive_threshold: all[0] };
}

const AMOUNTS: Partial<Record<FieldUnit, AmountPlace['kind']>> = {
  nanos: 'duration',
  bytes: 'size',
  count: 'count',
  sequence: 'count',
  'bits-per-second': 'count',
};

/** Like `wireOf`, but also reports whether a text amount is ambiguous. `key` is the value's key or column title. */
export function amountOf(field: KnownField, key: string, given: unknown, reader: Reader): Amount<unknown> {
  const value = withKeyUnit(field, given);
  const kind = AMOUNTS[field.unit];
  if (reader === 'server' && /^(?:nanos|nanos-list|object)$/.test(field.unit) && typeof value !== 'string')
    return { value };
  // No NATS tool has a field `max_size`, so its unit is unknown, whatever `reader` is.
  const isForeign = plainName(key) === 'maxsize';
  if (kind === undefined || (typeof value !== 'string' && !isForeign)) return { value: wireOf(field, value) };
  const text = String(value).trim();
  const hasUnit = (reader !== 'person' && !isForeign) || (/bytes/i.test(key) && !/[.,]\d{1,2}$/.test(text));
  const mayBeMonths = field.name === 'max_age' && (reader === 'person' || /y/i.test(text));
  const place = { kind, hasUnit, isLimit: true, mayBeMonths, others: [text] };
  return readAmount(text, place, (plain) => wireOf(field, plain));
}

/** Converts a written value to wire format. Returns `undefined` if the value is not valid. */
function wireOf(field: KnownField, value: unknown): unknown {
  const text = typeof value === 'string' ? value.trim() : null;
  const { unit, unlimited } = field;
  if (unit === 'nanos-list' && text !== null)
    return DURATIONS.test(text) ? wireOf(field, text.split(/[,;] ?/)) : undefined;
  const kind = AMOUNTS[unit];
  if (kind && listsAmounts(text ?? '', kind)) return undefined;
  if (innerDurations(field, value).some((one) => listsAmounts(String(one), 'duration'))) return undefined;
  if (text !== null && unlimited !== undefined && NO_LIMIT.test(text)) return unlimited;
  const isUnlikely = (one: unknown) => typeof one === 'number' && likelihoodOfNanos(field.name, one) === 'unlikely';
  if (innerDurations(field, value).some(isUnlikely)) return undefined;
  if (innerDurations(field, value).some((one) => typeof one === 'string')) return withParsedDurations(field, value);
  if (unit === 'nanos' && text === null) return typeof value === 'number' && !isUnlikely(value) ? value : undefined;
  if (unit === 'nanos') return parsed(parseDuration, text ?? '');
  if (unit === 'bytes') {
    if (text === null) return typeof value === 'number' ? value : undefined;
    // The NATS tools read a bare `K`, `M`, `G` or `T` as a power of 1,024, as Kubernetes reads `Gi`.
    return parsed(parseBytes, text.replace(/(\d\s*[KMGT])i?$/i, '$1iB'));
  }
  if (unit === 'count' || unit === 'sequence' || unit === 'bits-per-second') {
    const number =
      text === null ? value : countOf(field.name === 'num_replicas' ? text.replace(/^R(?=\d$)/, '') : text);
    return Number.isInteger(number) ? number : undefined;
  }
  if (unit === 'switch') {
    if (typeof value === 'boolean') return value;
    return /^(?:yes|true|on|y)$/i.test(text ?? '')
      ? true
      : /^(?:no|false|off|n)$/i.test(text ?? '')
        ? false
        : undefined;
  }
  if (unit === 'choice') {
    // Match the first word against the choices, then the first two, and so on, because people append words of their
    // own: `limits-based (default)`.
    const words = (text ?? '').split(/[^\p{L}\p{N}]+/u);
    const starts = words.map((_, at) => plainName(words.slice(0, at + 1).join('')).replace(/(?:policy|storage)$/, ''));
    const choiceOf = (start: string): string | undefined =>
      field.choices?.find((choice) =>
        [choice.value, formatChoice(field.name, choice.value)].some((word) => plainName(word) === start),
      )?.value;
    // The longest match counts, so that `Last Per Subject` is not read as `last`.
    const choices = starts.map(choiceOf);
    const last = choices.findLastIndex((choice) => choice !== undefined);
    // Reject a text that names two different choices, such as `file or memory`.
    const hasOther = words
      .slice(last + 1)
      .some((word) => (choiceOf(plainName(word)) ?? choices[last]) !== choices[last]);
    return hasOther ? undefined : choices[last];
  }
  if (unit === 'subjects' || unit === 'texts')
    return text === null
      ? value
      : text
          .split(/[,;\s]+(?![^{}]{0,200}\})/)
          .map((item) => item.replaceAll('`', ''))
          .filter((item) => item !== '');
  if (unit !== 'text' && unit !== 'subject') return value;
  return typeof value === 'object' ? undefined : String(value);
}

/** Parses a count such as `1,000,000` or `5M`. */
function countOf(text: string): number {
  const [, amount = text, letter = ''] = /^(.*\d)\s*([km])$/i.exec(text) ?? [];
  return readNumber(amount) * ({ k: 1e3, m: 1e6 }[letter.toLowerCase()] ?? 1);
}

function parsed(parse: (text: string) => number, text: string): number | undefined {
  try {
    return parse(text);
  } catch (error) {
    if (isJetlabError(error, 'invalid-config')) return undefined;
    throw error;
  }
}

/** If a value in wire format is invalid for its field, describes what is expected instead; otherwise returns `null`. */
export function expectedInstead(kind: Kind, name: string, value: unknown): string | null {
  const all: readonly KnownField[] = kind === 'stream' ? streamFields : consumerFields;
  const field = all.find((one) => one.name === name);
  if (field === undefined || value === undefined || value === null) return null;
  const choices = field.choices?.map((choice) => choice.value) ?? [];
  if (field.unit in UNITS) return typeof value === 'number' && Number.isInteger(value) ? null : 'a whole number';
  if (field.unit === 'switch') return typeof value === 'boolean' ? null : 'true or false';
  if (field.unit === 'text' || field.unit === 'subject') return typeof value === 'string' ? null : 'a text';
  if (field.unit === 'subjects') return Array.isArray(value) ? null : 'a list';
  return field.unit !== 'choice' || value === '' || choices.includes(value as string)
    ? null
    : `one of ${choices.join(', ')}`;
}
