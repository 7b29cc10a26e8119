import type { FieldUnit } from '#domain/config/config-field.ts';
import { isJetlabError } from '#domain/errors.ts';
import { parseBytes } from '#domain/text/bytes.ts';
import { parseDuration } from '#domain/text/duration.ts';
import { formatChoice } from '#features/config/model/format-choice.ts';
import { consumerFields } from '#features/consumer/model/config/fields/all.ts';
import { streamFields } from '#features/stream/model/config/fields/all.ts';
import { readNumber } from '../table/read-number.ts';
import { readAmount, type Amount, type AmountPlace } from './amounts.ts';
import { assumed, type Remark } from './remark.ts';
import { assumedSize } from './size-units.ts';

type Kind = 'stream' | 'consumer';
type Reader = 'person' | 'program' | 'server';

interface KnownField {
  name: string;
  label: string;
  unit: FieldUnit;
  choices?: readonly { value: string }[];
  unlimited?: number;
}

/**
 * Maps the aliases that projects, tables and tools use for a field to its wire name. The aliases are normalized as by
 * `plainName`.
 */
const OTHER_NAMES: Record<Kind, Readonly<Record<string, string>>> = {
  stream: {
    replicas: 'num_replicas',
    replicationfactor: 'num_replicas',
    replica: 'num_replicas',
    r: 'num_replicas',
    ttl: 'max_age',
    maximumage: 'max_age',
    keep: 'max_age',
    age: 'max_age',
    retentionperiod: 'max_age',
    retentionpolicy: 'retention',
    discardpolicy: 'discard',
    storagetype: 'storage',
    subject: 'subjects',
    dupewindow: 'duplicate_window',
    duplicates: 'duplicate_window',
    deduplicationwindow: 'duplicate_window',
    dedupwindow: 'duplicate_window',
    dedupewindow: 'duplicate_window',
    maximummessages: 'max_msgs',
    maxmessages: 'max_msgs',
    maxsize: 'max_bytes',
    maximumbytes: 'max_bytes',
    purpose: 'description',
    maximumpersubject: 'max_msgs_per_subject',
    maxpersubject: 'max_msgs_per_subject',
    maximummessagesize: 'max_msg_size',
    maxmessagesize: 'max_msg_size',
    maximumconsumers: 'max_consumers',
    allowsdirectget: 'allow_direct',
    directget: 'allow_direct',
    streamname: 'name',
    stream: 'name',
    allowsatomicbatchpublish: 'allow_atomic',
    allowsfastbatchpublish: 'allow_batched',
    allowscounters: 'allow_msg_counter',
    allowsschedules: 'allow_msg_schedules',
    persistencemode: 'persist_mode',
    subjectdeletemarkersttl: 'subject_delete_marker_ttl',
    mirrordirectget: 'mirror_direct',
    allowsrollups: 'allow_rollup_hdrs',
    allowrollup: 'allow_rollup_hdrs',
    allowspermessagettl: 'allow_msg_ttl',
    allowsmsgdelete: '!deny_delete',
    allowspurge: '!deny_purge',
  },
  consumer: {
    consumer: 'durable_name',
    durable: 'durable_name',
    consumername: 'durable_name',
    purpose: 'description',
    filter: 'filter_subjects',
    filters: 'filter_subjects',
    subject: 'filter_subjects',
    subjects: 'filter_subjects',
    filtersubject: 'filter_subjects',
    wait: 'ack_wait',
    acktimeout: 'ack_wait',
    acks: 'ack_policy',
    ack: 'ack_policy',
    maxdeliver: 'max_deliver',
    maxdeliveries: 'max_deliver',
    maximumdeliveries: 'max_deliver',
    maxpending: 'max_ack_pending',
    maxackpending: 'max_ack_pending',
    deliver: 'deliver_policy',
    replay: 'replay_policy',
    target: 'deliver_subject',
    queue: 'deliver_group',
    queuegroup: 'deliver_group',
    replicas: 'num_replicas',
    heartbeat: 'idle_heartbeat',
    maxwaiting: 'max_waiting',
    maxwaitingpulls: 'max_waiting',
    deliverysubject: 'deliver_subject',
    deliverqueuegroup: 'deliver_group',
    maxpullexpire: 'max_expires',
    maxpullbatch: 'max_batch',
    maxpullmaxbytes: 'max_bytes',
    memorystorage: 'mem_storage',
    inactivethreshold: 'inactive_threshold',
    samplingrate: 'sample_freq',
  },
};

const FIELDS: Record<Kind, ReadonlyMap<string, KnownField>> = {
  stream: fieldsByName('stream', streamFields),
  consumer: fieldsByName('consumer', consumerFields),
};

function fieldsByName(kind: Kind, fields: readonly KnownField[]): ReadonlyMap<string, KnownField> {
  const named = new Map(
    fields.flatMap((field) => [field.name, field.label].map((name) => [plainName(name), field] as const)),
  );
  for (const [other, name] of Object.entries(OTHER_NAMES[kind])) {
    const field = fields.find((field) => field.name === name.replace('!', ''));
    if (field !== undefined) named.set(other, name.startsWith('!') ? { ...field, name } : field);
  }
  return named;
}

/** Normalizes a field name, so that `Max Ack-Pending:` and `maxAckPending` are equal. */
function plainName(name: string): string {
  return name
    .toLowerCase()
    .replace(/^default\s+/, '')
    .replaceAll(/[\s_.,:*`'?()/-]/g, '');
}

/** Returns the wire name of the field that a column title or a key refers to; `null` if there is no such field. */
export function fieldNamed(kind: Kind, name: string): string | null {
  return FIELDS[kind].get(plainName(name))?.name ?? null;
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

export interface WrittenConfig {
  /** The configuration in wire format. */
  config: Record<string, unknown>;
  /** The values that could not be read, as sentences without a full stop: `max_age: "soon" is not a duration`. */
  problems: string[];
  /** The fields that no version of nats-server knows. */
  unknown: string[];
}

/**
 * Converts a configuration as people write it (`replicas: 3`, `maxAge: 7d`, `Max bytes: 10 GB`) to wire format. Fields
 * that no server knows stay as they are. An ambiguous amount is left out, and listed in `problems`.
 *
 * @param reader which conventions the values follow. With `program`, `6m` is minutes and a size without a unit is
 *   bytes. With `server` (a server wrote the text), durations are in nanoseconds
 */
export function readWritten(kind: Kind, values: Record<string, unknown>, reader: Reader): WrittenConfig {
  const config: Record<string, unknown> = {};
  const problems: string[] = [];
  const unknown: string[] = [];
  /** The key that has set each field. */
  const setBy = new Map<string, string>();
  for (const [key, value] of Object.entries(values)) {
    const field = FIELDS[kind].get(plainName(key));
    if (field === undefined) {
      config[key] = value;
      unknown.push(key);
    } else if (isSwitchForName(field, key, value)) {
      // Accept `durable: true` without a remark, because every consumer of a design is durable.
      if (field.name !== 'durable_name' || !/^(?:true|yes)$/i.test(String(value)))
        problems.push(`${key} is ${String(value)}, which is no name`);
    } else if (value !== null && value !== undefined && value !== '') {
      const amount = amountOf(field, key, value, reader);
      const read = 'value' in amount ? amount.value : amount.guess;
      const name = field.name.replace('!', '');
      if (read === undefined)
        problems.push(
          `${key} is ${JSON.stringify(value)}, which is no ${UNITS[field.unit] ?? (field.unit === 'text' ? 'text' : 'value of it')}`,
        );
      else if ('doubts' in amount)
        problems.push(`${key} is ${JSON.stringify(value)}, ${amount.doubts.map(({ reason }) => reason).join(' and ')}`);
      else {
        if (field.unit === 'choice' && hasMoreThan(String(value), field, read as string))
          problems.push(`what “${String(value)}” says beyond ${key} ${read as string}`);
        const wire = field.name.startsWith('!') ? read === false : read;
        // Two keys can mean the same field, as `filter_subject` and `filter_subjects` do. If one of them has an empty
        // list, use the value of the other.
        if (!(name in config) || isEmptyList(config[name])) {
          config[name] = wire;
          setBy.set(name, key);
        } else if (!isEmptyList(wire) && JSON.stringify(wire) !== JSON.stringify(config[name])) {
          // If a field is set under both its wire name and an alias, the wire name takes precedence.
          const loser = key === name ? (setBy.get(name) ?? key) : key;
          if (key === name) config[name] = wire;
          problems.push(`${loser} is ${JSON.stringify(values[loser])}, but ${name} is already set`);
        }
      }
    }
  }
  const { filter_subjects: filters, ...rest } = config;
  if (kind === 'stream' || !Array.isArray(filters) || filters.length > 1) return { config, problems, unknown };
  return {
    config: filters.length === 0 ? rest : { ...rest, filter_subject: filters[0] as unknown },
    problems,
    unknown,
  };
}

/** Whether a value is yes or no. */
export function isAnswer(value: unknown): boolean {
  return typeof value !== 'object' && /^(?:true|false|yes|no)$/i.test(String(value));
}

/** Whether a key that normally holds a name, such as `durable` or `queue`, holds only yes or no. */
function isSwitchForName({ name, unit }: KnownField, key: string, value: unknown): boolean {
  const isExact = plainName(key) === plainName(name) || plainName(key) === 'filtersubject';
  return !isExact && name !== 'description' && /^(?:text|subjects?)$/.test(unit) && isAnswer(value);
}

/** Matches the field aliases that are ambiguous. For example, `age` can also mean how old a stream is. */
const UNCERTAIN = /^(?:age|keep|ttl|r|replica|duplicates|maxsize|wait|target|maxpending)$/;

/** Reports the ambiguous keys and values that `readWritten` accepts from a configuration. */
export function assumedMeanings(
  kind: Kind,
  values: Record<string, unknown>,
  lineOf: (key: string) => number | null,
): Remark[] {
  const { config } = readWritten(kind, values, 'program');
  return Object.entries(values).flatMap(([key, value]) => {
    const field = fieldNamed(kind, key);
    const own = Object.values(readWritten(kind, { [key]: value }, 'program').config);
    if (field === null || own.length === 0) return [];
    const text = typeof value === 'string' ? value : '';
    const doubts = [
      UNCERTAIN.test(plainName(key)) && own[0] === config[field] && `Jetlab reads “${key}” as ${field}.`,
      field === 'max_age' && /\d ?(?:years?|yrs?)\b/i.test(text) && `Jetlab reads “${text}” with years of 365 days.`,
      field.endsWith('subjects') &&
        /(?:^|\s)[^\s.,;]+\s|[^,;\s]\s+[^\s.]+$/.test(text.trim()) &&
        `Jetlab reads “${text}” as a list of subjects.`,
      field === 'filter_subjects' &&
        /^(?:all|any|none|everything)$/i.test(text) &&
        `Jetlab takes “${text}” under ${key} as a subject. Remove it for no filter.`,
    ];
    return doubts.flatMap((doubt) => (doubt === false ? [] : assumed(doubt, lineOf(key))));
  });
}

/** Whether a text has further words after the choice that it begins with, such as `file, 10 GB`. */
function hasMoreThan(text: string, { name }: KnownField, choice: string): boolean {
  const plain = (words: string): string => plainName(words).replaceAll(/policy|storage|based|default/g, '');
  return ![choice, formatChoice(name, choice)].some((word) => plain(word) === plain(text));
}

function isEmptyList(value: unknown): boolean {
  return Array.isArray(value) && value.length === 0;
}

const UNITS: Partial<Record<FieldUnit, string>> = {
  nanos: 'duration with a unit',
  bytes: 'size',
  count: 'number',
  sequence: 'number',
};
const NO_LIMIT = /^(?:-1|unlimited|no limit|none|infinite|forever|∞|never)$/i;
/**
 * The smallest number without a unit that is accepted as a duration in nanoseconds: 1 ms. Configurations have no
 * shorter durations in practice.
 */
const MIN_NANOS = 1e6;

/**
 * Whether a duration without a unit can be read as nanoseconds. A misread `max_age` would delete messages, so it is
 * accepted only if it is a whole number of seconds. For example, 604800000 is far more likely a week in milliseconds
 * than 0.6 s in nanoseconds.
 */
function isNanos({ name }: KnownField, value: number): boolean {
  return value === 0 || (name === 'max_age' ? value > 0 && value % 1e9 === 0 : value >= MIN_NANOS);
}

/** The fields of a configuration that are or contain a duration written as a number without a unit. */
export function bareDurations(kind: Kind, values: Record<string, unknown>): string[] {
  return Object.entries(values).flatMap(([key, value]) => {
    const field = FIELDS[kind].get(plainName(key));
    if (field === undefined || value === null) return [];
    const durations = field.unit === 'nanos' ? [value] : innerDurations(field, value);
    return durations.some((one) => typeof one === 'number' && one > 0) ? key : [];
  });
}

/** Reports the sizes that `readWritten` takes from a configuration, and whose unit can be decimal or binary. */
export function assumedSizes(
  kind: Kind,
  values: Record<string, unknown>,
  lineOf: (key: string) => number | null,
): Remark[] {
  return Object.entries(values).flatMap(([key, value]) => {
    const field = FIELDS[kind].get(plainName(key));
    if (field?.unit !== 'bytes' || typeof value !== 'string') return [];
    const amount = amountOf(field, key, value, 'program');
    return 'value' in amount ? assumedSize(value, amount.value, lineOf(key)) : [];
  });
}

/** The durations inside a field that is a list or an object. */
function innerDurations({ name }: KnownField, value: unknown): unknown[] {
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
function amountOf(field: KnownField, key: string, value: unknown, reader: Reader): Amount<unknown> {
  const kind = AMOUNTS[field.unit];
  if (reader === 'server' && /^(?:nanos|nanos-list|object)$/.test(field.unit) && typeof value !== 'string')
    return { value };
  // No NATS tool has a field `max_size`, so its unit is unknown, whatever `reader` is.
  const isForeign = plainName(key) === 'maxsize';
  if (kind === undefined || (typeof value !== 'string' && !isForeign)) return { value: wireOf(field, value) };
  const text = String(value).trim();
  const hasUnit = (reader !== 'person' && !isForeign) || (/bytes/i.test(key) && !/[.,]\d{1,2}$/.test(text));
  const place = { kind, hasUnit, isLimit: true, mayBeMonths: field.name === 'max_age', others: [text] };
  return readAmount(text, place, (plain) => wireOf(field, plain));
}

/** Converts a written value to wire format. Returns `undefined` if the value is not valid. */
function wireOf(field: KnownField, value: unknown): unknown {
  const text = typeof value === 'string' ? value.trim() : null;
  const { unit, unlimited } = field;
  if (text !== null && unlimited !== undefined && NO_LIMIT.test(text)) return unlimited;
  if (innerDurations(field, value).some((one) => typeof one === 'number' && !isNanos(field, one))) return undefined;
  if (innerDurations(field, value).some((one) => typeof one === 'string')) return withParsedDurations(field, value);
  if (unit === 'nanos' && text === null) return typeof value === 'number' && isNanos(field, value) ? value : undefined;
  if (unit === 'nanos') return parsed(parseDuration, text ?? '');
  if (unit === 'bytes') {
    if (text === null) return typeof value === 'number' ? value : undefined;
    // The NATS tools read a bare `K`, `M`, `G` or `T` as a power of 1,024, so do the same.
    return parsed(parseBytes, text.replace(/(\d\s*[KMGT])$/i, '$1iB'));
  }
  if (unit === 'count' || unit === 'sequence' || unit === 'bits-per-second') {
    const number = text === null ? value : countOf(text);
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
          .split(/[,;\s]+/)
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
