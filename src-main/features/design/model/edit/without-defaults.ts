import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';

type Values = Record<string, unknown>;

/**
 * Removes the fields that have the server's default value. Other tools write out every field, even with its default.
 */
export function withoutDefaults(kind: 'stream' | 'consumer', config: Values): Values {
  const usual = defaultsOf(kind);
  const isUsual = (name: string, value: unknown): boolean =>
    value === usual.get(name) || isZero(name, value) || UNSET.has(value) || (OFF.has(value) && !usual.get(name));
  return Object.fromEntries(
    Object.entries(config).filter(([name, value]) => name === 'ack_policy' || !isUsual(name, value)),
  );
}

/**
 * Like `withoutDefaults`, but keeps what the source states. A field that a design lacks is neither compared nor applied.
 *
 * @param filledIn the fields that have the default of a tool
 */
export function withoutUnstated(kind: 'stream' | 'consumer', config: Values, filledIn: readonly string[]): Values {
  const [usual, unusual] = [defaultsOf(kind), withoutDefaults(kind, config)];
  // A 0 for a field such as `ack_wait` leaves the choice to the server, so it states nothing.
  const isStated = (name: string, value: unknown): boolean =>
    !filledIn.includes(name) &&
    value != null &&
    (value !== '' || name === 'description') &&
    (value === usual.get(name) || value === false || (value === 0 && usual.get(name) === -1));
  return Object.fromEntries(Object.entries(config).filter(([name, value]) => name in unusual || isStated(name, value)));
}

/** Says which stated fields `withoutUnstated` has dropped, because they leave the choice to the server. */
export function leftToServer(config: Values, kept: Values, filledIn: readonly string[]): string | null {
  const names = Object.keys(config).filter(
    (name) => isZero(name, config[name]) && !(name in kept) && !filledIn.includes(name),
  );
  return names.length === 0 ? null : `A 0 leaves ${names.join(' and ')} to the server, so the design sets no value.`;
}

function defaultsOf(kind: 'stream' | 'consumer'): Map<string, unknown> {
  const fields: readonly { name: string; default: unknown }[] = kind === 'stream' ? streamFields : consumerFields;
  return new Map(fields.map((field) => [field.name, field.default]));
}

/** Values that the server treats like a missing field. */
const UNSET = new Set<unknown>([undefined, null, '']);
const OFF = new Set<unknown>([false, -1]);

/** Only `sample_freq` is a number in a text. A name or a subject can be `0`. */
function isZero(name: string, value: unknown): boolean {
  return value === 0 || (value === '0' && name === 'sample_freq');
}
