import { z } from 'zod';
import { JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { ConfigField } from '#basics/nats/config-field.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import { nanosFromWire, parseDuration, writeDuration } from '#basics/text/duration.ts';
import { isSameValue } from '#features/config/model/config-diff.ts';

/*
 * Converts configurations to and from the form that an assistant uses: the server's fields, but with durations as text,
 * such as "30s". Language models tend to miscount the zeros of a duration in nanoseconds.
 */
type Field = Pick<ConfigField<string, string>, 'name' | 'unit'>;
type Values = Record<string, unknown>;

const Duration = z.string().describe('such as 30s, 24h, 7d; 0s for no limit');
const Size = z.union([z.number(), z.string()]).describe('bytes, or such as 500MB; -1 for no limit');
const PLAIN: Partial<Record<Field['unit'], z.ZodType>> = {
  nanos: Duration,
  'nanos-list': z.array(Duration),
  bytes: Size,
};

/**
 * Converts the fields of a config schema to the assistant's form, with durations as text. Every field is optional,
 * because an update gives only the fields that it changes.
 */
export function plainShape(shape: Record<string, z.ZodType>, fields: readonly Field[]): Record<string, z.ZodOptional> {
  return Object.fromEntries(
    Object.entries(shape).map(([name, schema]) => {
      const unit = fields.find((field) => field.name === name)?.unit;
      const own = schema instanceof z.ZodDefault ? (schema.unwrap() as z.ZodType) : schema;
      return [name, ((unit && PLAIN[unit]) ?? own).optional()];
    }),
  );
}

/**
 * Converts values from the assistant's form, such as "30s", to the server's units.
 *
 * @throws JetlabError `invalid-config`
 */
export function wireValues(values: Values, fields: readonly Field[]): Values {
  return mapped(values, fields, (value, { name, unit }) => {
    try {
      if (unit === 'nanos') return parseDuration(String(value));
      if (unit === 'nanos-list') return (value as string[]).map(parseDuration);
      return unit === 'bytes' && typeof value === 'string' ? (value === '-1' ? -1 : parseBytes(value)) : value;
    } catch (error) {
      if (!(error instanceof JetlabError) || error.code !== 'invalid-config') throw error;
      throw natsError('invalid-config', { ...(error as JetlabError<'invalid-config'>).details, field: name });
    }
  });
}

/** The reverse of `wireValues`. */
export function plainValues(values: Values, fields: readonly Field[]): Values {
  const written = (value: unknown) =>
    typeof value === 'number' && value >= 0 ? writeDuration(nanosFromWire(value)) : value;
  return mapped(values, fields, (value, { unit }) =>
    unit === 'nanos' ? written(value) : unit === 'nanos-list' && Array.isArray(value) ? value.map(written) : value,
  );
}

/** Returns the configuration without the fields that mean "not set": `false`, 0, -1 and empty values. */
export function withoutUnset(values: Values): Values {
  return Object.fromEntries(
    Object.entries(values).filter(
      ([, value]) => !(value === false || value === -1 || value === 0 || value === '' || isSameValue(value, null)),
    ),
  );
}

function mapped(values: Values, fields: readonly Field[], map: (value: unknown, field: Field) => unknown): Values {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => {
      const field = fields.find((field) => field.name === name);
      return [name, field === undefined || value === undefined || value === null ? value : map(value, field)];
    }),
  );
}
