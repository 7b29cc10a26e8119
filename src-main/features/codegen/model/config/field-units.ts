import type { FieldUnit } from '#basics/nats/config-field.ts';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';

/** The kind of object that a field belongs to: a stream, a consumer, or an object nested in their configuration. */
export type Owner = 'stream' | 'consumer' | Part;
type Part = keyof typeof PARTS;

const TRANSFORM = { src: 'subject', dest: 'subject' } as const;
/** The kinds of object that are nested in a configuration, each with the units of its fields. */
export const PARTS = {
  source: {
    name: 'text',
    opt_start_seq: 'sequence',
    opt_start_time: 'time',
    filter_subject: 'subject',
    subject_transforms: 'objects',
    external: 'object',
    consumer: 'object',
  },
  subject_transform: TRANSFORM,
  republish: { ...TRANSFORM, headers_only: 'switch' },
  external: { api: 'text', deliver: 'text' },
  stream_consumer_source: { name: 'text', deliver_subject: 'subject' },
  consumer_limits: { inactive_threshold: 'nanos', max_ack_pending: 'count' },
  placement: { cluster: 'text', tags: 'texts' },
} as const;
const OTHER_NAMES: Readonly<Record<string, Part>> = {
  mirror: 'source',
  sources: 'source',
  subject_transforms: 'subject_transform',
  consumer: 'stream_consumer_source',
};

/** Returns the kind of nested object that a field holds. For most fields, the kind has the same name as the field. */
export function partIn(field: string): Part {
  return OTHER_NAMES[field] ?? (field as Part);
}

const unitsOf = (fields: readonly { name: string; unit: FieldUnit }[]): Record<string, FieldUnit> =>
  Object.fromEntries(fields.map(({ name, unit }) => [name, unit]));
export const UNITS: Readonly<Record<Owner, Readonly<Record<string, FieldUnit>>>> = {
  stream: unitsOf(streamFields),
  consumer: unitsOf(consumerFields),
  ...PARTS,
};
