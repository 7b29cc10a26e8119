import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { parseBytes, writeBytes } from '#basics/text/bytes.ts';
import { nanos, parseDuration, toMillis, writeDuration } from '#basics/text/duration.ts';
import type { LabLimits, LimitName, LimitOrigin, Limits } from './limits.ts';

interface LimitField {
  unit: 'switch' | 'count' | 'bytes' | 'interval';
  about: string;
  /** The smallest and the largest size, in bytes. */
  range?: readonly [number, number];
}

/** The unit and the meaning of each limit, in the order in which limits are shown. */
export const LIMIT_FIELDS: Record<LimitName, LimitField> = {
  max_bytes_required: { unit: 'switch', about: 'Every stream and bucket needs max_bytes.' },
  max_streams: { unit: 'count', about: 'The number of streams. Each bucket is a stream.' },
  max_consumers: { unit: 'count', about: 'The number of consumers of each stream.' },
  max_ack_pending: { unit: 'count', about: 'The largest max_ack_pending of a consumer.' },
  max_storage: { unit: 'bytes', about: 'File storage of all streams. Each replica counts; 0 allows none.' },
  max_memory: { unit: 'bytes', about: 'Memory storage of all streams. Each replica counts; 0 allows none.' },
  storage_max_stream_bytes: {
    unit: 'bytes',
    about: 'The largest max_bytes of a stream in files.',
    range: [1, Infinity],
  },
  memory_max_stream_bytes: {
    unit: 'bytes',
    about: 'The largest max_bytes of a stream in memory.',
    range: [1, Infinity],
  },
  // The range starts at 4 KiB, because JetStream API requests need a few KiB. It ends at the server's max_pending,
  // because a server does not start with a larger value.
  max_payload: { unit: 'bytes', about: 'The largest message. 1 MiB unless set.', range: [4 * 1024, 64 * 1024 ** 2] },
  sync_interval: {
    unit: 'interval',
    about: 'How often the servers flush their files to disk, or always. 2m unless set.',
  },
};

export const LIMIT_NAMES = Object.keys(LIMIT_FIELDS) as LimitName[];

export const NO_LIMITS: LabLimits = { values: {}, origins: {} };

/** Limits as people write them: `10 GiB`, `always`, `true`. */
export type WrittenLimits = { [K in LimitName]?: string | number | boolean | undefined };

const MAX_COUNT = 2 ** 31 - 1;

/** The names of the limits that are set. */
export function setLimits(limits: Limits): LimitName[] {
  return LIMIT_NAMES.filter((name) => limits[name] !== undefined);
}

/**
 * Returns a limit's value as text, without rounding, in the form that `parseLimits` reads. Returns `none` if the limit
 * is not set.
 */
export function writeLimit(limits: Limits, name: LimitName): string {
  const value = limits[name];
  if (typeof value !== 'number') return String(value ?? 'none');
  const { unit } = LIMIT_FIELDS[name];
  if (unit === 'interval') return writeDuration(nanos({ millis: value }));
  return unit === 'bytes' ? writeBytes(value) : String(value);
}

/** Lists the limits that are set: "max_streams 3, max_payload 64 KiB". */
export function formatLimits(limits: Limits): string {
  const format = (name: LimitName) => (limits[name] === true ? name : `${name} ${writeLimit(limits, name)}`);
  return setLimits(limits).map(format).join(', ') || 'none';
}

/** Says where a limit came from: "set in jetlab.yaml", "copied from prod". */
export function formatOrigin(origin: LimitOrigin | undefined): string {
  if (origin?.from === 'connection') return `copied from ${origin.connection}`;
  return origin?.from === 'project' ? 'set in jetlab.yaml' : 'set by hand';
}

/** A sentence that names one limit of the lab with its value and origin; `null` if that limit is not set. */
export function describeLimit({ values, origins }: LabLimits, name: LimitName): string | null {
  if (values[name] === undefined) return null;
  return `The lab has the limit ${formatLimits({ [name]: values[name] })}, ${formatOrigin(origins[name])}.`;
}

/** A sentence that says how to change a limit of the lab. */
export function describeLimitChange({ origins }: LabLimits, name: LimitName): string {
  return origins[name]?.from === 'project'
    ? `To change the limit, edit lab.limits.${name} in jetlab.yaml and run \`jetlab up --apply\`.`
    : `To remove the limit, run \`jetlab limits remove ${name}\`, or open Settings.`;
}

/**
 * Parses limits as people write them, such as `10 GiB`. An empty text, `none` and -1 mean that a limit is not set. A
 * value that cannot be parsed is listed in `problems`.
 */
export function parseLimits(written: WrittenLimits): { limits: Limits; problems: { name: LimitName; text: string }[] } {
  const limits: Record<string, unknown> = {};
  const problems: { name: LimitName; text: string }[] = [];
  for (const name of LIMIT_NAMES) {
    const text = String(written[name] ?? '').trim();
    if (['', 'none', '-1'].includes(text)) continue;
    try {
      const value = parseValue(LIMIT_FIELDS[name], text);
      if (value !== false) limits[name] = value;
    } catch (error) {
      if (!isJetlabError(error, 'invalid-config')) throw error;
      problems.push({ name, text: error.details.reason });
    }
  }
  if (limits['max_storage'] === 0 && limits['max_memory'] === 0)
    problems.push({ name: 'max_storage', text: 'With max_memory 0 too, the account could have no stream at all' });
  return { limits, problems };
}

/** Like `parseLimits`. @throws JetlabError `invalid-config` with the first problem */
export function requireLimits(written: WrittenLimits): Limits {
  const { limits, problems } = parseLimits(written);
  const [first] = problems;
  if (first !== undefined) throw natsError('invalid-config', { field: first.name, reason: first.text });
  return limits;
}

/** The limits that are set, as the texts that `parseLimits` reads. */
export function writeLimits(limits: Limits): Partial<Record<LimitName, string>> {
  return Object.fromEntries(setLimits(limits).map((name) => [name, writeLimit(limits, name)]));
}

function parseValue({ unit, range: [min, max] = [0, Infinity] }: LimitField, text: string): string | number | boolean {
  const invalid = (reason: string) => natsError('invalid-config', { field: null, reason: `"${text}" ${reason}` });
  switch (unit) {
    case 'switch':
      if (text !== 'true' && text !== 'false') throw invalid('is neither true nor false');
      return text === 'true';
    case 'count':
      if (!/^[1-9]\d*$/.test(text) || Number(text) > MAX_COUNT)
        throw invalid(`is no whole number from 1 to ${MAX_COUNT}`);
      return Number(text);
    case 'bytes': {
      const bytes = parseBytes(text);
      if (bytes < min) throw invalid(`is too small. Write ${writeBytes(min)} or more`);
      if (bytes > max) throw invalid(`is too large. Write ${writeBytes(max)} or less`);
      return bytes;
    }
    case 'interval': {
      if (text === 'always') return text;
      const millis = Math.round(toMillis(parseDuration(text)));
      if (millis < 1) throw invalid('is too short. Write always, or 1ms or more');
      return millis;
    }
  }
}
