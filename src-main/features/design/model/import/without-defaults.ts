import { consumerFields } from '#features/consumer/model/config/fields/all.ts';
import { streamFields } from '#features/stream/model/config/fields/all.ts';

type Values = Record<string, unknown>;

/**
 * Removes the fields that have the server's default value. Other tools write out every field, even with its default.
 */
export function withoutDefaults(kind: 'stream' | 'consumer', config: Values): Values {
  const fields: readonly { name: string; default: unknown }[] = kind === 'stream' ? streamFields : consumerFields;
  const usual = new Map(fields.map((field) => [field.name, field.default]));
  const isUsual = (name: string, value: unknown): boolean =>
    value === usual.get(name) || UNSET.has(value) || (OFF.has(value) && !usual.get(name));
  return Object.fromEntries(
    Object.entries(config).filter(([name, value]) => name === 'ack_policy' || !isUsual(name, value)),
  );
}

/** Values that the server treats like a missing field. */
const UNSET = new Set<unknown>([undefined, null, 0, '', '0']);
const OFF = new Set<unknown>([false, -1]);
