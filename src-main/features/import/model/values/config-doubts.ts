import { remark, type Remark } from '../remarks/remark.ts';
import { YEARS } from './amounts.ts';
import { fieldNamed, knownField, plainName, withKeyUnit, type Kind } from './field-names.ts';
import { amountOf, innerDurations } from './field-values.ts';
import { likelihoodOfNanos } from './nanoseconds.ts';
import { assumedSize } from './size-units.ts';
import { readWritten } from './written-config.ts';

/** Matches the field aliases that are ambiguous. For example, `age` can also mean how old a stream is. */
const UNCERTAIN = /^(?:age|keep|ttl|r|replica|duplicates|maxsize|wait|target|maxpending|ratelimit)$/;

/** For a field that takes a name, matches the words that more likely describe it. */
const NO_NAMES: Readonly<Record<string, RegExp>> = {
  subjects: /^(?:none|all)$/i,
  deliver_group: /^(?:none|all)$/i,
  deliver_subject: /^\(?(?:none|all|pull|push|inbox|auto)\)?$/i,
};

/**
 * Reports the ambiguous keys and values that `readWritten` accepts from a configuration.
 *
 * @param lineOfKeys the line of the keys, if they are the titles of a table
 */
export function assumedMeanings(
  kind: Kind,
  values: Record<string, unknown>,
  lineOf: (key: string) => number | null,
  lineOfKeys?: number,
): Remark[] {
  return Object.entries(values).flatMap(([key, value]) => {
    const field = fieldNamed(kind, key);
    const own = Object.values(readWritten(kind, { [key]: value }, 'program').config);
    if (field === null || own.length === 0) return [];
    const text = typeof value === 'string' ? value : '';
    const isUncertain =
      UNCERTAIN.test(plainName(knownField(kind, key)?.keyUnit ? key.replace(/ ?[([].*| in .*|[ _.-]\w+$/, '') : key)) &&
      isTaken(kind, values, key);
    const unit = knownField(kind, key)?.unit;
    const doubts = [
      unit === 'nanos' && YEARS.test(text) && 'years-of-365-days',
      /^(?:retention|keep)/i.test(key) && /^(?:none|never)$/i.test(text) && 'as-no-limit',
      unit === 'count' && /\d ?m$/.test(text) && 'as-millions',
      field.endsWith('subjects') && /(?:^|\s)[^\s.,;]+\s|[^,;\s]\s+[^\s.]+$/.test(text.trim()) && 'as-subject-list',
      NO_NAMES[field]?.test(text) === true && 'word-as-name',
      field === 'filter_subjects' && /^(?:all|any|none|everything)$/i.test(text) && 'word-as-filter',
    ] as const;
    return [
      ...(isUncertain ? [remark('ambiguous-key', lineOfKeys ?? lineOf(key), { key, field })] : []),
      ...doubts.flatMap((code) => (code === false ? [] : remark(code, lineOf(key), { text, key }))),
    ];
  });
}

/** Whether the configuration has a field with the value of this key, and not with that of another key for it. */
export function isTaken(kind: Kind, values: Record<string, unknown>, key: string): boolean {
  const { config } = readWritten(kind, values, 'program');
  return Object.entries(readWritten(kind, { [key]: values[key] }, 'program').config).some(
    ([field, value]) => JSON.stringify(value) === JSON.stringify(config[field]),
  );
}

/** The fields of a configuration that are or contain a duration written as a number without a unit. */
export function bareDurations(kind: Kind, values: Record<string, unknown>): string[] {
  return Object.keys(values).filter((key) => numbersIn(kind, key, values[key]).length > 0);
}

/** Returns the fields whose durations an import takes as nanoseconds, although they may be in another unit. */
export function doubtfulDurations(
  kind: Kind,
  values: Record<string, unknown>,
  isForServer = false,
): { key: string; nanos: number }[] {
  return Object.entries(values).flatMap(([key, value]) => {
    const { doubtful: [nanos] = [], unlikely } = Object.groupBy(numbersIn(kind, key, value), (number) =>
      likelihoodOfNanos(fieldNamed(kind, key) ?? key, number, isForServer),
    );
    return nanos === undefined || unlikely ? [] : { key, nanos };
  });
}

/** The durations of a field that are numbers, also those inside a list or an object. */
function numbersIn(kind: Kind, key: string, value: unknown): number[] {
  const field = knownField(kind, key);
  if (field === undefined || field.keyUnit !== undefined || value == null) return [];
  const durations = field.unit === 'nanos' ? [value] : innerDurations(field, value);
  return durations.filter((one) => typeof one === 'number').filter((one) => one > 0);
}

/** Reports the sizes that `readWritten` takes from a configuration, and whose unit can be decimal or binary. */
export function assumedSizes(
  kind: Kind,
  values: Record<string, unknown>,
  lineOf: (key: string) => number | null,
): Remark[] {
  return Object.entries(values).flatMap(([key, value]) => {
    const field = knownField(kind, key);
    const written = field?.unit === 'bytes' ? withKeyUnit(field, value) : null;
    if (field === undefined || typeof written !== 'string') return [];
    const amount = amountOf(field, key, value, 'program');
    return 'value' in amount ? assumedSize(written, amount.value, lineOf(key)) : [];
  });
}
