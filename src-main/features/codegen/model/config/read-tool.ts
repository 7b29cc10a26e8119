import { bytesOfNats, durationOfNats, linearBackoff } from './nats-amounts.ts';
import nats from './tools/nats.json' with { type: 'json' };
import terraform from './tools/terraform.json' with { type: 'json' };

type Values = Record<string, unknown>;
type Kind = 'stream' | 'consumer';

/** A configuration in wire format, read from the syntax of a tool such as Terraform or the `nats` CLI. */
export interface ToolConfig {
  config: Values;
  /** A short text for each value that the tool would refuse or that Jetlab does not know. */
  problems: string[];
  /** The fields of `config` that have the tool's default, because no value was given. */
  defaults: string[];
}

/** Describes a configuration field of a tool. The JSON files in `tools` list all fields of each tool. */
interface ToolField {
  type: string;
  wire: string;
  enum?: string[];
  words?: Record<string, string>;
  default?: unknown;
  required?: boolean;
  /** Marks the fields that say where a consumer starts, such as `deliver_all`. Exactly one of them must be set. */
  begins?: boolean;
  fields?: Readonly<Record<string, ToolField>>;
}
export type ToolFields = Readonly<Record<string, ToolField>>;

/** The words for field types in error messages, as in "must be an integer". Other types read as "a TYPE". */
const TYPE_NAMES: Readonly<Record<string, string>> = {
  integer: 'an integer',
  seconds: 'a whole number of seconds',
  bytes: 'a size',
  strings: 'a list of strings',
  'seconds-list': 'a list of whole numbers of seconds',
  map: 'keys with values',
};

/**
 * Converts the attributes and blocks of a Terraform resource to wire format. Each block is given as a list.
 *
 * @param unresolved the attributes that are set to a value that is not known. They get no default
 */
export function readTerraform(
  kind: Kind,
  { stream_id: _stream, ...values }: Values,
  unresolved: readonly string[] = [],
): ToolConfig {
  const fields = Object.fromEntries(
    Object.entries(terraform[kind] as ToolFields).filter(([name]) => name in values || !unresolved.includes(name)),
  );
  const named = Object.keys(values).filter((name) => fields[name]?.begins === true);
  const beginnings = named.filter((name) => !/^(?:false|null|0|)$/.test(String(values[name])));
  const { config: read, problems, defaults } = readTool(values, fields);
  const { no_ack, ...config } = read;
  if (kind === 'stream') return { config: { ...config, no_ack: no_ack === false }, problems, defaults };
  const [first = 'deliver_all', ...others] = beginnings;
  if (beginnings.length === 0)
    problems.push('where it begins (Jetlab finds no start that is switched on, and takes deliver_all)');
  for (const other of others) problems.push(`${other} (it begins by ${first})`);
  const begins = { stream_sequence: 'by_start_sequence', start_time: 'by_start_time' }[first];
  for (const name of named) if (name.startsWith('deliver_')) delete config[name];
  if (first !== 'stream_sequence' && others.length > 0) delete config['opt_start_seq'];
  if (first !== 'start_time' && others.length > 0) delete config['opt_start_time'];
  return { config: { ...config, deliver_policy: begins ?? first.replace('deliver_', '') }, problems, defaults };
}

/** The `nats` options that every command has. They set the servers and the login, not the configuration. */
const OF_EVERY_COMMAND = new Set('server user password creds nkey tlsca tlscert tlskey context'.split(' '));

/** The older names of options, which the command still takes. */
const OLDER_NAMES = new Map([
  ['tags', 'tag'],
  ['max-outstanding', 'max-pending'],
]);

/**
 * Matches each subject of `--subjects`. Commas and spaces separate subjects, except inside a shell or template
 * expression such as `$(…)` or `{{…}}`.
 */
const SUBJECT = /(?:\{\{.*?\}\}|\$\{[^}]*\}|\$\([^)]*\)|`[^`]*`|[^\s,])+/g;

/** Converts the arguments after `nats stream add` or `nats consumer add` to wire format. */
export function readNatsOptions(kind: Kind, words: readonly string[]): ToolConfig {
  const fields = nats[kind] as ToolFields;
  const names: string[] = [];
  const values: Values = {};
  const problems: string[] = [];
  const rest = words.filter((word) => word !== '--defaults' && !(word === '--pull' && kind === 'consumer'));
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, no, written = '', , given] = /^--(no-)?([\w-]+)(=([^]*))?$/.exec(word) ?? [];
    const name = OLDER_NAMES.get(written) ?? written;
    const field = Object.hasOwn(fields, name) ? fields[name] : undefined;
    if (name === '' && word.startsWith('-')) problems.push(describeUnread(word));
    else if (name === '') names.push(word);
    else if (OF_EVERY_COMMAND.has(name)) rest.splice(0, given === undefined && no === undefined ? 1 : 0);
    else if (field === undefined || (no !== undefined && field.type !== 'boolean')) {
      problems.push(`--${no ?? ''}${name}, an option that Jetlab does not know`);
      // An unknown option usually has a value, so skip the next word too.
      if (field === undefined && given === undefined && !(rest[0] ?? '--').startsWith('--')) rest.shift();
    } else if (isSwitch(field) && given !== undefined && given !== 'true') problems.push(word);
    else {
      const isFlag = isSwitch(field);
      const value = isFlag ? no === undefined : (given ?? rest.shift() ?? '');
      if (!isFlag && given === undefined && /^[-@]/.test(String(value))) problems.push(`--${name} ${String(value)}`);
      const isMany = field.type === 'strings' || field.type === 'map';
      const listed = name === 'subjects' ? (String(value).match(SUBJECT) ?? []) : String(value).split(',');
      const items = field.type === 'strings' && !isJson(value) && !name.endsWith('-groups') ? listed : [value];
      if (!isMany && name in values)
        problems.push(`the earlier --${name}, because the nats command refuses an option that is repeated`);
      values[name] = isMany ? [...((values[name] ?? []) as unknown[]), ...items] : value;
    }
  }
  // Report surplus arguments, because one can be a shell variable that expands to more options.
  for (const word of names.slice(kind === 'stream' ? 1 : 2)) problems.push(`the argument ${word}`);
  // Drop `--wait=-1s` and `--sample=-1`. They are the defaults of these options, and mean that nothing is set.
  if (values['wait'] === '-1s') delete values['wait'];
  if (values['sample'] === '-1') delete values['sample'];
  const read = readTool(values, fields);
  const { defaults } = read;
  if (kind === 'consumer' && !('deliver_policy' in read.config)) defaults.push('deliver_policy');
  const config =
    kind === 'stream' ? streamOf(read.config, names, problems) : consumerOf(withBackoff(read, values), names, problems);
  return { config, problems: [...problems, ...read.problems], defaults };
}

const isJson = (value: unknown): boolean => /^\s*\{(?!\{)/.test(String(value));

/** Reads the value of `--mirror` or `--source`: the name of a stream, or the whole setting as JSON. */
function originsOf(option: string, values: readonly unknown[], problems: string[]): Values[] {
  return values.flatMap<Values>((value) => {
    if (!isJson(value)) return { name: value };
    try {
      return JSON.parse(String(value)) as Values;
    } catch {
      problems.push(`--${option} ${String(value)}, which is no JSON`);
      return [];
    }
  });
}

const MAX_BACKOFF_STEPS = 1_000;

/**
 * Replaces `--backoff` and the `--backoff-…` options with the list of delays that they describe. If any of these
 * options is not understood, returns the configuration unchanged.
 *
 * @param given the values of the options as they are written
 */
function withBackoff({ config: all, defaults }: ToolConfig, given: Values): Values {
  const { backoff, backoff_steps: steps, backoff_min: from, backoff_max: to, ...config } = all;
  const amounts = [steps, from, to] as (number | undefined)[];
  const isKnown = ['steps', 'min', 'max'].every((name, at) => !(`backoff-${name}` in given) || Number(amounts[at]) > 0);
  if (backoff === 'none' && amounts.every((amount) => amount === undefined)) return config;
  if (backoff !== 'linear' || !isKnown || Number(steps) > MAX_BACKOFF_STEPS) return all;
  const delays = linearBackoff(amounts[0], amounts[1], amounts[2]);
  if (!/^(?:-1|0)$/.test(String(given['max-deliver'] ?? 0))) return { ...config, backoff: delays };
  defaults.push('max_deliver');
  return { ...config, backoff: delays, max_deliver: delays.length + 1 };
}

function streamOf(
  { no_ack, retention, storage, mirror, sources, ...config }: Values,
  names: readonly string[],
  problems: string[],
): Values {
  const [mirrored] = mirror === undefined ? [] : originsOf('mirror', [mirror], problems);
  return {
    ...config,
    name: names[0],
    no_ack: no_ack === false,
    retention: String(retention).startsWith('work') ? 'workqueue' : retention,
    ...(storage === undefined ? {} : { storage: storageOfNats(String(storage)) }),
    ...(mirrored === undefined ? {} : { mirror: mirrored }),
    ...(sources === undefined ? {} : { sources: originsOf('source', sources as string[], problems) }),
  };
}

const PRIORITY_POLICIES = {
  pinned_groups: 'pinned_client',
  overflow_groups: 'overflow',
  prioritized_groups: 'prioritized',
};

/** Replaces an option such as `--pinned-groups` with its policy and groups, if the command has exactly one. */
function withPriority(read: Values): Values {
  const [chosen, other] = Object.entries(PRIORITY_POLICIES).filter(([option]) => option in read);
  if (chosen === undefined || other !== undefined) return read;
  const [option, policy] = chosen;
  const { [option]: groups, ...rest } = read;
  const config: Values = { ...rest, priority_policy: policy, priority_groups: groups };
  if (policy !== 'pinned_client' || !('pinned_ttl' in config)) return config;
  const { pinned_ttl: timeout, ...pinned } = config;
  return { ...pinned, priority_timeout: timeout };
}

function consumerOf(read: Values, names: readonly string[], problems: string[]): Values {
  const { deliver_policy = 'all', filter_subjects, ...config } = withPriority(read);
  const policy = String(deliver_policy)
    .replace(/^next$/, 'new')
    .replace(/^subject$/, 'last_per_subject');
  const filters = (filter_subjects ?? []) as string[];
  const isKnown = /^(all|last|new|last_per_subject|\d+)$/.test(policy);
  if (!isKnown) problems.push(`--deliver ${policy}`);
  return {
    ...config,
    durable_name: names[1],
    ...(filters.length === 1 && { filter_subject: filters[0] }),
    ...(filters.length > 1 && { filter_subjects: filters }),
    ...(isKnown &&
      (/^\d/.test(policy)
        ? { deliver_policy: 'by_start_sequence', opt_start_seq: Number(policy) }
        : { deliver_policy: policy })),
  };
}

/**
 * Converts a configuration from the field names of another tool, such as NACK or Terraform, to those of the JetStream
 * API. Fills in that tool's default values.
 */
export function readTool(values: Values, fields: ToolFields): ToolConfig {
  const config: Values = {};
  const defaults: string[] = [];
  const problems = Object.keys(values)
    .filter((name) => !Object.hasOwn(fields, name))
    .map((name) => `no field ${name}`);
  for (const [name, field] of Object.entries(fields)) {
    const value = values[name] ?? field.default;
    if (value === undefined && field.required === true) problems.push(`${name} is required`);
    if (value === undefined) continue;
    const read = wireOf(name, value, field, problems);
    if (read === undefined) {
      const wanted = field.enum ? `one of ${field.enum.join(', ')}` : (TYPE_NAMES[field.type] ?? `a ${field.type}`);
      const isOpen = typeof value === 'string' && /[$`]/.test(value);
      problems.push(
        `${name} is ${JSON.stringify(value)}, ${isOpen ? 'which Jetlab cannot work out' : `not ${wanted}`}`,
      );
      continue;
    }
    const path = field.wire.split('.');
    const last = path.pop() ?? '';
    let at = config;
    for (const part of path) at = (at[part] ??= {}) as Values;
    at[last] = read;
    if (value !== values[name]) defaults.push(field.wire);
  }
  return { config, problems, defaults };
}

/** Whether a value is an integer, given as a number or as a string. */
const isWhole = (value: unknown): boolean => typeof value !== 'object' && /^-?\d+$/.test(String(value));

/** Converts one value to wire format; `undefined` if the value is not valid. */
function wireOf(name: string, value: unknown, field: ToolField, problems: string[]): unknown {
  const text = String(value);
  const inner = (part: unknown): Values => {
    const read = readTool(((Array.isArray(part) ? part[0] : part) ?? {}) as Values, field.fields ?? {});
    problems.push(...read.problems);
    return read.config;
  };
  switch (field.type) {
    case 'string':
      if (typeof value === 'object' || (field.enum !== undefined && !field.enum.includes(text))) return undefined;
      return field.words?.[text] ?? text;
    case 'boolean':
    case 'switch':
      return typeof value !== 'object' && /^(?:true|false)$/.test(text) ? text === 'true' : undefined;
    case 'integer':
      if (!isWhole(value)) return undefined;
      return name === 'sample_freq' || name === 'sample' ? text : Number(value);
    case 'seconds':
      return isWhole(value) ? Number(value) * 1e9 : undefined;
    case 'seconds-list':
      return Array.isArray(value) && value.every(isWhole) ? value.map((item) => Number(item) * 1e9) : undefined;
    case 'duration':
      // Convert -1 to 0: for a duration, "no limit" is -1 in the tool and 0 in the wire format.
      return typeof value === 'string' ? (text === '-1' ? 0 : durationOfNats(text)) : undefined;
    case 'durations':
      return (value as unknown[]).map((item) => durationOfNats(String(item)));
    case 'bytes':
      return bytesOfNats(text);
    case 'strings':
      return Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : undefined;
    case 'map':
      if (typeof value !== 'object') return undefined;
      if (!Array.isArray(value))
        return Object.fromEntries(
          Object.entries(value ?? {}).flatMap(([key, item]) => (item === null ? [] : [[key, String(item)]])),
        );
      if (!value.every((item) => typeof item === 'string' && /[:=]/.test(item))) return undefined;
      return pairsOf(name, value as string[], problems);
    case 'object':
      if (Array.isArray(value) && value.length > 1) problems.push(`each further ${name}`);
      return inner(value);
    case 'objects':
      return (Array.isArray(value) ? value : [value]).map(inner);
    default:
      return undefined;
  }
}

/** Reads the values of a repeated option such as `--metadata team=shop`. Of one key, the last counts. */
function pairsOf(option: string, written: readonly string[], problems: string[]): Values {
  const pairs = new Map<string, string>();
  for (const [key = '', value = ''] of written.map((item) => item.split(/[:=]([^]*)/))) {
    if ((pairs.get(key) ?? value) !== value) problems.push(`the earlier ${key} of --${option}`);
    pairs.set(key, value);
  }
  return Object.fromEntries(pairs);
}

/** Expands the `nats` CLI's abbreviations for the kinds of storage: `f` to `file`, and `m` to `memory`. */
function storageOfNats(text: string): string {
  return text === 'f' ? 'file' : text === 'm' ? 'memory' : text;
}

/** Whether an option is on by its presence, and takes no value. */
function isSwitch({ type }: ToolFields[string]): boolean {
  return type === 'boolean' || type === 'switch';
}

/** Names the options in a word that is no plain long option. Omits their values, which can be secrets. */
function describeUnread(word: string): string {
  const long = word.match(/(?<!\S)--[\w-]+/g);
  return long === null
    ? `the option ${word.slice(0, 2)}`
    : `a word with ${long.join(' and ')}, which Jetlab cannot split`;
}
