import type { StreamSource } from '#basics/nats/stream-config/schema.ts';
import { nanosFromWire, writeDuration } from '#basics/text/duration.ts';
import { camel, jsonText, percent, uniqueNames } from '../spelling.ts';
import { valuesOf, type CodeInput, type Value } from './code-input.ts';
import { addValues, type Dialect, type Language } from './dialect.ts';

/** JSON is valid YAML, so scalars and lists of them are written as JSON. */
const json = (value: unknown): string => jsonText(value);

export const dialect: Dialect = {
  target: 'NACK',
  text: json,
  list: (items) => `[${items.join(', ')}]`,
  number: String,
  flag: String,
  nanos: (value) => json(goDuration(value)),
  time: json,
  metadata: json,
  object: (_type, members) => `\n${members.join('\n')}`.replaceAll('\n', '\n  '),
  assign: (name, value) => (value.startsWith('\n') ? `${name}:${value}` : `${name}: ${value}`),
  lineEnd: '',
  comment: (words) => `# ${words}`,
  objects: (field, items) =>
    field === 'sources' || field === 'subject_transforms'
      ? [items.map((item) => item.replace('\n  ', '\n- ')).join('')]
      : items,
  spell: camel,
  names: {
    src: 'source',
    'republish.dest': 'destination',
    'republish.headers_only': null,
    api: 'externalApiPrefix',
    deliver: 'externalDeliverPrefix',
    'source.consumer': null,
    discard_new_per_subject: 'discardPerSubject',
    num_replicas: 'replicas',
    allow_rollup_hdrs: 'allowRollup',
    allow_atomic: 'allowAtomicPublish',
    allow_batched: null,
    first_seq: 'firstSequence',
    'consumer.name': null,
    deliver_policy: camel,
    // Write the number without a percent sign: NACK's controller has two modes, and only the newer one accepts the
    // sign.
    sample_freq: (value: string) => (percent(value) === null ? null : json(percent(value))),
    max_batch: 'maxRequestBatch',
    max_expires: 'maxRequestExpires',
    'consumer.max_bytes': 'maxRequestMaxBytes',
    idle_heartbeat: 'heartbeatInterval',
    priority_timeout: 'pinnedTtl',
  },
};

/**
 * The default values of NACK's resource definition and controller: streams are in memory, messages expire after a year,
 * and ack_wait is one nanosecond.
 */
export const DEFAULTS = {
  stream: { storage: 'memory', max_age: 365 * 86_400e9 },
  consumer: { ack_wait: 1, priority_timeout: undefined },
};

/**
 * Generates resources for NACK, the JetStream controller for Kubernetes (https://github.com/nats-io/nack), in version
 * jetstream.nats.io/v1beta2.
 */
export const nack: Language = (inputs, code) => {
  const names = uniqueNames((text) => text.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-'), '-');
  for (const input of inputs) {
    const isStream = input.kind === 'stream';
    if (!isStream && input.config['ack_policy'] === 'flow_control') {
      // Write a comment instead of the resource. NACK does not support this ack policy, and if the resource omitted the
      // policy, the controller would create a consumer that needs no acks.
      code.add(
        `# NACK does not know the ack policy flow_control. Create ${input.name} of ${input.stream} in another way.`,
      );
      continue;
    }
    if (inputs.length > 1) code.add('---');
    code.add('apiVersion: jetstream.nats.io/v1beta2').add(`kind: ${isStream ? 'Stream' : 'Consumer'}`);
    code
      .add('metadata:')
      .add(`  name: ${json(names(isStream ? input.name : `${input.stream}-${input.name}`))}`)
      .add('spec:');
    if (!isStream) code.add(`  streamName: ${json(input.stream)}`);
    addValues(code, explicitValues(input), input.kind, dialect, '  ');
  }
};

function explicitValues(input: CodeInput): Value[] {
  return valuesOf(input, DEFAULTS[input.kind]).map((value) => {
    if (value.path === 'mirror') return { ...value, value: flat(value.value as StreamSource) };
    if (value.path === 'sources') return { ...value, value: (value.value as StreamSource[]).map(flat) };
    return value;
  });
}

function flat({ external, ...source }: StreamSource): object {
  return { ...source, 'external.api': external?.api, 'external.deliver': external?.deliver };
}

/** Formats a duration for Go, with days as hours, because Go's durations have no days. */
function goDuration(nanos: number): string {
  return writeDuration(nanosFromWire(nanos)).replace(
    /^(\d+)d(?:(\d+)h)?/,
    (_, days: string, hours?: string) => `${BigInt(days) * 24n + BigInt(hours ?? 0)}h`,
  );
}
