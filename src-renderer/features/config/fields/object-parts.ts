import type { ControlSpec } from './FieldControl.tsx';

/**
 * One editable property of a configuration field that holds an object, such as `mirror`. Its name is its path in that
 * object, such as `external.api`.
 */
export interface ObjectPart extends ControlSpec {
  doc: string;
  /** Set if the part is a nested list of subject transforms, each a pair of subjects. */
  isTransforms?: true;
}

const transform: readonly ObjectPart[] = [
  {
    name: 'src',
    label: 'From',
    unit: 'subject',
    placeholder: 'orders.*.*',
    doc: 'The subjects to change. Leave empty for all subjects.',
  },
  {
    name: 'dest',
    label: 'To',
    unit: 'subject',
    placeholder: 'orders.{{wildcard(2)}}.{{wildcard(1)}}',
    doc: 'The new subject. {{wildcard(1)}} inserts the token that the first * matched. {{partition(10,1)}} inserts a number from 0 to 9 computed from that token.',
  },
];

const source: readonly ObjectPart[] = [
  {
    name: 'name',
    label: 'Stream',
    unit: 'text',
    placeholder: 'ORDERS',
    doc: 'Copy messages from this stream. You can create it later.',
  },
  {
    name: 'filter_subject',
    label: 'Subject filter',
    unit: 'subject',
    placeholder: 'orders.eu.>',
    doc: 'Copy only messages on this subject. You cannot combine this with transforms.',
  },
  { name: 'opt_start_seq', label: 'From sequence', unit: 'sequence', doc: 'The first message to copy.' },
  { name: 'opt_start_time', label: 'From time', unit: 'time', doc: 'Copy only messages stored at or after this time.' },
  {
    name: 'subject_transforms',
    label: 'Transforms',
    unit: 'objects',
    isTransforms: true,
    doc: 'Change the subjects of copied messages. Only messages that match a transform are copied.',
  },
  {
    name: 'external.api',
    label: 'API prefix',
    unit: 'subject',
    placeholder: '$JS.hub.API',
    doc: 'For a stream in another account or domain: the prefix of its JetStream API.',
  },
  {
    name: 'external.deliver',
    label: 'Deliver prefix',
    unit: 'subject',
    doc: 'The subject prefix on which messages from the other account arrive.',
  },
  {
    name: 'consumer.name',
    label: 'Consumer',
    unit: 'text',
    doc: 'An existing consumer of that stream. You need it to copy from a work queue or interest stream. Since 2.14.',
  },
  {
    name: 'consumer.deliver_subject',
    label: 'Deliver subject',
    unit: 'subject',
    doc: 'The subject to which that consumer delivers.',
  },
];

/** The editable properties of each object field, in the order of the form. */
export const objectParts: Record<string, readonly ObjectPart[]> = {
  mirror: source,
  sources: source,
  subject_transforms: transform,
  subject_transform: transform,
  republish: [
    {
      ...transform[0],
      name: 'src',
      label: 'From',
      unit: 'subject',
      doc: 'The subjects to publish again. Leave empty for all subjects.',
    },
    {
      name: 'dest',
      label: 'To',
      unit: 'subject',
      placeholder: 'stored.>',
      doc: 'The new subject. This stream must not store it.',
    },
    { name: 'headers_only', label: 'Headers only', unit: 'switch', doc: 'Publish the headers without the body.' },
  ],
  placement: [
    { name: 'cluster', label: 'Cluster', unit: 'text', doc: 'The name of a cluster.' },
    {
      name: 'tags',
      label: 'Tags',
      unit: 'texts',
      placeholder: 'node:n1',
      doc: 'One tag per line. Only servers with all these tags are used.',
    },
  ],
  consumer_limits: [
    {
      name: 'inactive_threshold',
      label: 'Inactive after',
      unit: 'nanos',
      unlimited: 0,
      doc: 'The server deletes a consumer that nobody uses for this time. Default and maximum for each consumer.',
    },
    {
      name: 'max_ack_pending',
      label: 'Max in flight',
      unit: 'count',
      unlimited: 0,
      doc: 'How many messages may wait for an ack. Default and maximum for each consumer.',
    },
  ],
};

type Plain = Readonly<Record<string, unknown>>;

export function asPlain(value: unknown): Plain {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Plain) : {};
}

/** Reads the value at a path with one or two levels, such as `name` or `external.api`. */
export function readPart(object: unknown, path: string): unknown {
  const [first = '', second] = path.split('.');
  const at = asPlain(object)[first];
  return second === undefined ? at : asPlain(at)[second];
}

/** Sets the value at a path and removes objects that become empty. */
export function writePart(object: unknown, path: string, value: unknown): Plain {
  const [first = '', second] = path.split('.');
  const { [first]: old, ...rest } = asPlain(object);
  const next = second === undefined ? value : writePart(old, second, value);
  const isEmpty =
    next === undefined ||
    next === '' ||
    next === false ||
    next === 0 ||
    (Array.isArray(next) && next.length === 0) ||
    (second !== undefined && Object.keys(asPlain(next)).length === 0);
  // Remove an empty value, except for `name`, `dest` and `src`, which must be present even when they are empty.
  return isEmpty && !['name', 'dest', 'src'].includes(first) ? rest : { ...rest, [first]: next };
}
