import { z } from 'zod';
import { natsError } from '#basics/errors/nats-errors.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { DeliverPolicy } from '#features/config/model/consumer/schema.ts';
import { camel } from '../spelling.ts';
import { dialectFieldOf } from './dialect.ts';
import { partIn, UNITS, type Owner } from './field-units.ts';
import { DEFAULTS, dialect } from './nack.ts';

const Resource = z.looseObject({
  apiVersion: z.string().startsWith('jetstream.nats.io/'),
  kind: z.enum(['Stream', 'Consumer']),
  spec: z.looseObject({ streamName: z.string().optional() }),
});
/** Fields that configure the controller itself and are not part of a stream or consumer configuration. */
export const FOR_CONTROLLER: readonly string[] = [
  'account',
  'creds',
  'jsDomain',
  'nkey',
  'preventDelete',
  'preventUpdate',
  'servers',
  'tls',
  'tlsFirst',
];

/**
 * Reads a resource of NACK, with the controller's default values for missing fields. `null` for anything else.
 *
 * @param skipNested if given, an unknown field inside another one is left out, and this gets its path, such as
 *   `['placement', 'zone']`. An unknown field at the top is always refused: it can be a misspelt `discard` or
 *   `storage`, whose defaults lose messages. Nested fields have no defaults
 * @throws JetlabError `invalid-config` for an unknown field
 */
export function readNack(
  resource: unknown,
  skipNested?: (path: readonly string[]) => void,
): { kind: 'stream' | 'consumer'; stream: string | null; config: Record<string, unknown> } | null {
  const read = Resource.safeParse(resource).data;
  if (read === undefined) return null;
  const { streamName = null, ...spec } = read.spec;
  const kind = read.kind === 'Stream' ? 'stream' : 'consumer';
  // The controller treats an empty string like a missing field.
  const own = Object.entries(spec).filter(([name, value]) => !FOR_CONTROLLER.includes(name) && value !== '');
  const onUnknown = (path: readonly string[]): void => {
    if (skipNested !== undefined && path.length > 1) return skipNested(path);
    throw natsError('invalid-config', { field: path.at(-1) ?? '', reason: 'Jetlab does not know this field of NACK' });
  };
  return { kind, stream: streamName, config: { ...DEFAULTS[kind], ...valuesOf(kind, own, onUnknown) } };
}

type OnUnknown = (path: readonly string[]) => void;

function valuesOf(
  owner: Owner,
  givenFields: readonly (readonly [string, unknown])[],
  onUnknown: OnUnknown,
): Record<string, unknown> {
  const fields = fieldsOf(owner);
  const values: Record<string, unknown> = {};
  for (const [name, value] of givenFields) {
    const field = fields.get(name);
    if (field === undefined) {
      onUnknown([name]);
      continue;
    }
    const [outer = '', inner] = field.split('.');
    values[outer] =
      inner === undefined
        ? wireOf(owner, field, value, (path) => onUnknown([name, ...path]))
        : { ...(values[outer] as object), [inner]: value };
  }
  return values;
}

/**
 * Maps NACK's field names to those of the JetStream API. NACK has no `external` object, so its flat fields map to paths
 * inside `external`.
 */
function fieldsOf(owner: Owner): Map<string | null, string> {
  return new Map(
    Object.keys(UNITS[owner]).flatMap((field) =>
      field === 'external'
        ? Object.keys(UNITS.external).map(
            (item) => [dialectFieldOf(field, item, dialect)[0], `${field}.${item}`] as const,
          )
        : [[dialectFieldOf(owner, field, dialect)[0], field] as const],
    ),
  );
}

function wireOf(owner: Owner, field: string, value: unknown, onUnknown: OnUnknown): unknown {
  const refusal = (shape: string) =>
    natsError('invalid-config', { field: camel(field), reason: `It must be ${shape}` });
  const partOf = (part: unknown) => {
    if (typeof part !== 'object' || Array.isArray(part)) throw refusal('a map');
    return part === null ? undefined : valuesOf(partIn(field), Object.entries(part), onUnknown);
  };
  const listOf = (list: unknown): unknown[] => {
    if (list !== null && !Array.isArray(list)) throw refusal('a list');
    return list ?? [];
  };
  switch (UNITS[owner][field]) {
    case 'nanos':
      return parseDuration(String(value));
    case 'nanos-list':
      return listOf(value).map((item) => parseDuration(String(item)));
    case 'object':
      return partOf(value);
    case 'objects':
      return listOf(value).map(partOf);
    default:
      return field === 'deliver_policy' ? DeliverPolicy.options.find((option) => camel(option) === value) : value;
  }
}
