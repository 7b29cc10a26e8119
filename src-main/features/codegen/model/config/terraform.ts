import { jsonText, percent, uniqueNames } from '../spelling.ts';
import { valuesOf, type CodeInput, type Value } from './code-input.ts';
import { CodeText } from './code-text.ts';
import { addValues, type Dialect, type Language } from './dialect.ts';

/** Writes an HCL string. Escapes `${` and `%{`, which would begin a template. */
const text = (value: string): string =>
  jsonText(value)
    .replaceAll('${', () => '$${')
    .replaceAll('%{', '%%{');

/**
 * Maps deliver policies to the provider's attributes. `by_start_sequence` and `by_start_time` need no entry, because
 * setting a start sequence or start time selects them.
 */
const BEGINS: Readonly<Record<string, string>> = {
  all: 'deliver_all',
  last: 'deliver_last',
  new: 'deliver_new',
  last_per_subject: 'deliver_last_per_subject',
};

const dialect: Dialect = {
  target: 'The Terraform provider',
  text,
  list: (items) => `[${items.join(', ')}]`,
  number: String,
  flag: String,
  nanos: (value) => (value % 1e9 === 0 ? String(value / 1e9) : null),
  time: text,
  metadata: (value) =>
    `{ ${Object.entries(value)
      .map(([key, one]) => `${text(key)} = ${text(one)}`)
      .join(', ')} }`,
  object: (_type, members) => `{\n${members.join('\n')}`.replaceAll('\n', '\n  ').concat('\n}'),
  assign: (name, value) => `${name}${name === '' ? '' : value.startsWith('{\n') ? ' ' : ' = '}${value}`,
  lineEnd: '',
  comment: (words) => `# ${words}`,
  objects: (_field, items) => items,
  spell: (field) => field,
  names: {
    src: 'source',
    dest: 'destination',
    'source.opt_start_seq': 'start_seq',
    subject_transforms: 'subject_transform',
    sources: 'source',
    'republish.src': 'republish_source',
    'republish.dest': 'republish_destination',
    'republish.headers_only': 'republish_headers_only',
    'placement.cluster': 'placement_cluster',
    'placement.tags': 'placement_tags',
    num_replicas: 'replicas',
    no_ack: ['ack', (value: boolean) => String(!value)],
    sealed: null,
    'consumer.name': null,
    deliver_policy: ['', (value: string) => `${BEGINS[value]} = true`],
    opt_start_seq: 'stream_sequence',
    opt_start_time: 'start_time',
    deliver_subject: 'delivery_subject',
    'stream_consumer_source.deliver_subject': 'deliver_subject',
    deliver_group: 'delivery_group',
    max_deliver: 'max_delivery',
    sample_freq: percent,
    rate_limit_bps: 'ratelimit',
    idle_heartbeat: 'heartbeat',
    mem_storage: 'memory',
    pause_until: null,
  },
};

/**
 * The provider's default values. `deliver_policy` has no default, so the generated code always sets it.
 * `allow_rollup_hdrs` is listed as `false`, so that the generated code sets it explicitly even where the server would
 * turn it on by itself.
 */
const DEFAULTS = {
  stream: { allow_direct: true, duplicate_window: 120e9, allow_rollup_hdrs: false, allow_msg_ttl: false },
  consumer: { deliver_policy: undefined, max_ack_pending: 20_000, ack_wait: 30e9 },
};

/**
 * Generates Terraform resources for the provider nats-io/jetstream
 * (https://github.com/nats-io/terraform-provider-jetstream), whose durations are whole seconds.
 */
export const terraform: Language = (inputs, code) => {
  const names = uniqueNames((name) => name.replaceAll(/[^A-Za-z0-9_]+/g, '_').replace(/^(?=\d)/, 'n'), '_');
  const streams = new Map<string, string>();
  code
    .add('# The provider takes the addresses of the servers from NATS_URL.')
    .add('terraform {\n  required_providers {\n    jetstream = {\n      source = "nats-io/jetstream"\n    }\n  }\n}')
    .add('');
  for (const input of inputs) {
    const isStream = input.kind === 'stream';
    if (!isStream && !input.config['durable_name']) {
      // Write only a comment, because a consumer that is not durable would make the whole file invalid.
      code.add(`\n# The provider creates durable consumers only. ${input.name} of ${input.stream} is not one.`);
      continue;
    }
    const name = names(isStream ? input.name : `${input.stream}_${input.name}`);
    if (isStream) streams.set(input.name, name);
    if (input !== inputs[0]) code.add('');
    code.add(`resource "jetstream_${input.kind}" "${name}" {`);
    const body = new CodeText();
    if (!isStream) body.add(`  stream_id = ${idOf(input.stream, streams)}`);
    addValues(body, explicitValues(input), input.kind, dialect, '  ');
    code.append(body, aligned).add('}');
  }
};

/**
 * Returns the Terraform expression for a stream's id, which is not the plain stream name. If the file defines the
 * stream, this is a reference to that resource. Otherwise it is a string such as "JETSTREAM_STREAM_ORDERS".
 */
function idOf(stream: string, known: ReadonlyMap<string, string>): string {
  const name = known.get(stream);
  return name === undefined ? text(`JETSTREAM_STREAM_${stream}`) : `jetstream_stream.${name}.id`;
}

/** The nested objects whose fields the provider takes as separate attributes, not as a block. */
const FLAT = new Set(['placement', 'republish', 'consumer_limits']);

function explicitValues(input: CodeInput): Value[] {
  return valuesOf(input, DEFAULTS[input.kind]).flatMap((item) => {
    if (item.path === 'deliver_policy') return BEGINS[String(item.value)] === undefined ? [] : [item];
    if (!FLAT.has(item.path)) return [item];
    const parts = Object.entries(item.value as object).filter(([, value]) => value && String(value) !== '');
    // Mark a placement without a cluster as not settable, because the provider reads the tags only together with a
    // cluster.
    const isRead = item.path !== 'placement' || parts.some(([part]) => part === 'cluster');
    return parts.map(([part, value]: [string, unknown]) => ({
      field: item.field,
      path: `${item.path}.${part}${isRead ? '' : ' without a cluster'}`,
      value,
    }));
  });
}

/** Aligns the equal signs of neighbouring lines, as `terraform fmt` does. */
function aligned(lines: readonly string[]): string[] {
  const parts = lines.map((line) => /^( *)(\w+) = (.*)$/s.exec(line));
  const indentOf = (at: number): number => parts[at]?.[1]?.length ?? -1;
  return lines.map((line, at) => {
    const part = parts[at];
    if (!part) return line;
    let [from, to] = [at, at];
    while (indentOf(from - 1) === indentOf(at)) from -= 1;
    while (indentOf(to + 1) === indentOf(at)) to += 1;
    const width = Math.max(...parts.slice(from, to + 1).map((part) => part?.[2]?.length ?? 0));
    return `${part[1]}${(part[2] ?? '').padEnd(width)} = ${part[3]}`;
  });
}
