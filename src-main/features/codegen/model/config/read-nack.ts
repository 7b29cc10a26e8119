import { z } from 'zod';
import { natsError } from '#domain/nats-errors.ts';
import { parseDuration } from '#domain/text/duration.ts';
import { DeliverPolicy } from '#features/consumer/model/config/schema.ts';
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
 * @throws JetlabError `invalid-config` for an unknown field
 */
export function readNack(
  resource: unknown,
): { kind: 'stream' | 'consumer'; stream: string | null; config: Record<string, unknown> } | null {
  const read = Resource.safeParse(resource).data;
  if (read === undefined) return null;
  const { streamName = null, ...spec } = read.spec;
  const kind = read.kind === 'Stream' ? 'stream' : 'consumer';
  // The controller treats an empty string like a missing field.
  const own = Object.entries(spec).filter(([name, value]) => !FOR_CONTROLLER.includes(name) && value !== '');
  return { kind, stream: streamName, config: { ...DEFAULTS[kind], ...valuesOf(kind, own) } };
}

function valuesOf(owner: Owner, givenFields: readonly (readonly [string, unknown])[]): Record<string, unknown> {
  const fields = fieldsOf(owner);
  const values: Record<string, unknown> = {};
  for (const [name, value] of givenFields) {
    const field = fields.get(name);
    if (field === undefined) {
      const reason = 'Jetlab does not know this field of NACK';
      throw natsError('invalid-config', { field: name, reason });
    }
    const [outer = '', inner] = field.split('.');
    values[outer] =
      inner === undefined ? wireOf(owner, field, value) : { ...(values[outer] as object), [inner]: value };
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

function wireOf(owner: Owner, field: string, value: unknown): unknown {
  const refusal = (shape: string) =>
    natsError('invalid-config', { field: camel(field), reason: `It must be ${shape}` });
  const partOf = (part: unknown) => {
    if (typeof part !== 'object' || Array.isArray(part)) throw refusal('a map');
    return part === null ? undefined : valuesOf(partIn(field), Object.entries(part));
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
