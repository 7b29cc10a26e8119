import { z } from 'zod';
import { ApplicationHeaders } from '../../../model/application-headers.ts';
import type { KvEntry } from '../../../model/kv-entry.ts';
import { asText, encode, type ParsedKey } from '../parsed-key.ts';
import { jsonOf } from './nested.ts';
import '#basics/errors/problem-texts.ts';

/**
 * A complete revision as a JSON object. Text is unchanged, other bytes are in base64.
 *
 *     {"key":"a.b","value":"…","encoding":"utf-8","operation":"put","revision":12,"created":"2026-…","ttl":"30s"}
 */
export function recordOf(entry: Omit<KvEntry, 'value'> & { value: Uint8Array }): Record<string, unknown> {
  const text = asText(entry.value);
  return {
    key: entry.key,
    ...(text === null
      ? { value: Buffer.from(entry.value).toString('base64'), encoding: 'base64' }
      : { value: text, encoding: 'utf-8' }),
    operation: entry.operation,
    revision: entry.revision,
    created: new Date(entry.time).toISOString(),
    ...(entry.ttl === null ? {} : { ttl: entry.ttl }),
    ...(Object.keys(entry.headers).length === 0 ? {} : { headers: entry.headers }),
  };
}

const Shape = z.looseObject({
  key: z.string(),
  value: z.unknown().optional(),
  encoding: z.enum(['utf-8', 'base64']).default('utf-8'),
  operation: z.enum(['put', 'delete', 'purge', 'expired']).default('put'),
  /** The TTL can also be a number, because Redis writes seconds, and -1 for a key that never expires. */
  ttl: z.union([z.string(), z.number()], 'must be a duration such as "30s", or seconds').optional(),
  headers: ApplicationHeaders.optional(),
});

/** The longest TTL in seconds. A larger number is a Unix time, not a duration. */
const LONGEST_TTL = 1e9;

/**
 * Parses one record. Returns `null` unless `given` is an object with a string `key`. If another field is invalid, the
 * result has `problem` set.
 */
export function parseRecord(given: unknown, line: number | null): ParsedKey | null {
  const value = withPlainNames(given);
  if (typeof value !== 'object' || value === null || !('key' in value) || typeof value.key !== 'string') return null;
  const bad = { key: value.key, does: 'put' as const, value: new Uint8Array(0), line };
  const parsed = Shape.safeParse(value);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    return { ...bad, problem: `${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'not valid'}.` };
  }
  const { key, encoding, operation, headers } = parsed.data;
  const does = operation === 'expired' ? 'purge' : operation;
  const written = parsed.data.value ?? (does === 'put' ? null : '');
  if (written === null) {
    const others = Object.keys(value).filter((name) => name !== 'key');
    const found = 'value' in value ? 'the value is null' : `there is no field "value" (it has: ${others.join(', ')})`;
    return { ...bad, problem: `${found}. Write "value":"" for an empty value`, isUnclear: true };
  }
  const ttl = ttlOf(parsed.data.ttl);
  if (ttl === null) return { ...bad, problem: `ttl: ${parsed.data.ttl} is not a number of seconds`, isUnclear: true };
  const text = typeof written === 'string' ? written : jsonOf(written);
  if (encoding === 'base64' && !/^[A-Za-z0-9+/]*={0,2}$/.test(text))
    return { ...bad, does, problem: 'The value is not valid base64.' };
  return { key, does, value: encoding === 'base64' ? Buffer.from(text, 'base64') : encode(text), line, ttl, headers };
}

/** The fields that a record in Jetlab's own exports can have. */
const OWN = new Set(['key', 'value', 'encoding', 'operation', 'ttl', 'headers', 'revision', 'created', 'type']);

/** Adds to `to` the names of the record's fields that an import ignores. */
export function addOtherFields(value: unknown, to: Set<string>): void {
  if (typeof value === 'object' && value !== null)
    for (const name in value) if (!OWN.has(name) && !OWN.has(name.toLowerCase())) to.add(name);
}

/** The remark about the fields that the import ignores. */
export function otherFieldsRemark(fields: ReadonlySet<string>): string[] {
  return fields.size === 0 ? [] : [`Jetlab does not import the fields ${[...fields].slice(0, 20).join(', ')}.`];
}

/** Converts a record's field names to lower case, because some programs write `Key` and `Value`. */
function withPlainNames(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || 'key' in value || !('Key' in value || 'KEY' in value))
    return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name.toLowerCase(), inner as unknown]));
}

function ttlOf(ttl: string | number | undefined): string | undefined | null {
  if (typeof ttl !== 'number') return ttl;
  if (ttl === -1) return undefined;
  return Number.isInteger(ttl) && ttl > 0 && ttl < LONGEST_TTL ? String(ttl) : null;
}
