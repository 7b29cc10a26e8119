import type { StreamSource } from '#basics/nats/stream-config/schema.ts';
import { nanosFromWire, writeDuration } from '#basics/text/duration.ts';
import { posixWord } from '#basics/text/shell-word.ts';
import { natsOptions } from '../login/cli.ts';
import { natsBytes, percent, uniqueNames } from '../spelling.ts';
import { valuesOf, type CodeInput, type Value } from './code-input.ts';
import type { CodeText } from './code-text.ts';
import type { Language } from './dialect.ts';
import { json } from './json.ts';

/**
 * Generates commands for the `nats` CLI (https://github.com/nats-io/natscli). If the CLI's options cannot express a
 * configuration exactly, the command reads the configuration from a JSON file. For several assets, generates a shell
 * script that stops at the first error and deletes its JSON files when it exits.
 */
export const cli: Language = (inputs, code, to) => {
  // An exported script is for any servers, and ends with an error until the user names them.
  const connectOptions = to === undefined ? ['--server "${NATS_URL:?}"'] : natsOptions(to);
  const files = uniqueNames((text) => text.replaceAll(/[^A-Za-z0-9_]+/g, '_'), '_');
  const isScript = inputs.length > 1;
  if (isScript) code.add('#!/bin/sh').add('set -eu').add('dir=$(mktemp -d)').add(`trap 'rm -rf "$dir"' EXIT`);
  for (const input of inputs) {
    if (isScript) code.add('');
    const options = optionsOf(input);
    if (options !== null) addOptions(input, options, connectOptions, code);
    else addFile(input, `${isScript ? '"$dir"/' : ''}${files(input.name)}.json`, connectOptions, code);
  }
};

interface Option {
  field: string;
  text: string;
}

function addOptions(
  input: CodeInput,
  options: readonly Option[],
  connectOptions: readonly string[],
  code: CodeText,
): void {
  const isStream = input.kind === 'stream';
  const command = isStream ? 'stream add' : `consumer add ${posixWord(input.stream)}`;
  code.add(`nats ${command} ${posixWord(input.name)} \\`, isStream ? 'name' : 'durable_name');
  for (const { field, text } of options) code.add(`  ${text} \\`, field);
  for (const option of connectOptions) code.add(`  ${option} \\`);
  code.add(`  ${!isStream && !input.config.deliver_subject ? '--pull ' : ''}--defaults`);
}

function addFile(input: CodeInput, file: string, connectOptions: readonly string[], code: CodeText): void {
  code.add(`cat > ${file} <<'EOF'`);
  json([input], code);
  code.add('EOF');
  // Put `--` before a stream name that looks like an option, so that the CLI reads it as an argument.
  const stream = input.kind === 'stream' ? '' : `${isPlain(input.stream) ? '' : '-- '}${posixWord(input.stream)}`;
  code.add(['nats', input.kind, 'add', '--config', file, ...connectOptions, stream].join(' ').trimEnd());
}

/**
 * Returns the `nats` options for a configuration; `null` if the CLI has no option for one of the values, or would
 * interpret an option differently than intended.
 */
function optionsOf(input: CodeInput): Option[] | null {
  const names = input.kind === 'stream' ? [input.name] : [input.stream, input.config.durable_name ?? ''];
  if (!names.every((name) => name !== '' && isPlain(name))) return null;
  // Options cannot express two kinds of consumer: one with ack policy `none` and a `max_deliver`, because the `nats`
  // CLI then sets that field itself, and a push consumer with replay policy `original`.
  if (input.kind === 'consumer') {
    const { ack_policy, max_deliver, deliver_subject, replay_policy } = input.config;
    if ((ack_policy ?? 'none') === 'none' && (max_deliver ?? 0) > 0) return null;
    if (deliver_subject && replay_policy === 'original') return null;
  }
  const rows = input.kind === 'stream' ? STREAM : CONSUMER;
  // The `nats` CLI turns `allow_direct` on by default, so a stream without it needs an explicit option.
  const values = valuesOf(input, input.kind === 'stream' ? { allow_direct: true } : {});
  const options = values.map((value) => optionsFor(value, rows));
  return options.includes(null) ? null : (options as Option[][]).flat();
}

function optionsFor({ field, path, value }: Value, rows: Readonly<Record<string, FormatOption>>): Option[] | null {
  const texts = Object.hasOwn(rows, path) ? rows[path]?.(value as never) : null;
  if (!texts || /[\p{Cc}\u200e\u200f\u2028-\u202e\u2066-\u2069]/u.test(texts.join(''))) return null;
  return texts.map((text) => ({ field, text }));
}

/**
 * Whether the `nats` CLI reads the text as a plain argument. It reads a leading dash as an option, and a leading @ as a
 * file of options.
 */
function isPlain(text: string): boolean {
  return !/^[-@]/.test(text);
}

type FormatOption = (value: never) => string[] | null;

const word =
  (flag: string): FormatOption =>
  (value: string) => [`--${flag}${isPlain(value) ? ' ' : '='}${posixWord(value)}`];
const words =
  (flag: string): FormatOption =>
  (values: string[]) =>
    values.some((value) => value.includes(',')) ? null : values.flatMap((value) => word(flag)(value as never) ?? []);
const count =
  (flag: string): FormatOption =>
  (value: number) =>
    value > 0 ? [`--${flag}=${value}`] : null;
const bytes =
  (flag: string): FormatOption =>
  (value: number) => {
    const size = natsBytes(value);
    return size === null ? null : [`--${flag} ${size}`];
  };
const nanos =
  (flag: string): FormatOption =>
  (value: number) =>
    value > 0 ? [`--${flag} ${writeDuration(nanosFromWire(value))}`] : null;
const on =
  (flag: string): FormatOption =>
  (value: boolean) => [`--${value ? '' : 'no-'}${flag}`];
const metadata: FormatOption = (value: Record<string, string>) =>
  Object.keys(value).some((key) => /[:=]/.test(key) || !isPlain(key))
    ? null
    : Object.entries(value).map(([key, one]) => `--metadata ${posixWord(`${key}=${one}`)}`);
const onlyName = (source: StreamSource): boolean =>
  Object.entries(source).every(([key, value]) => key === 'name' || !value) && isPlain(source.name);

const STREAM: Readonly<Record<string, FormatOption>> = {
  name: () => [],
  description: word('description'),
  subjects: words('subjects'),
  mirror: (value: StreamSource) => (onlyName(value) ? [`--mirror ${posixWord(value.name)}`] : null),
  sources: (values: StreamSource[]) =>
    values.every(onlyName) ? values.map((source) => `--source ${posixWord(source.name)}`) : null,
  retention: (value: string) => [`--retention ${posixWord(value === 'workqueue' ? 'work' : value)}`],
  max_age: nanos('max-age'),
  max_bytes: bytes('max-bytes'),
  max_msgs: count('max-msgs'),
  max_msgs_per_subject: count('max-msgs-per-subject'),
  max_msg_size: bytes('max-msg-size'),
  discard: word('discard'),
  discard_new_per_subject: on('discard-per-subject'),
  duplicate_window: nanos('dupe-window'),
  max_consumers: count('max-consumers'),
  storage: word('storage'),
  num_replicas: count('replicas'),
  compression: word('compression'),
  persist_mode: word('persist-mode'),
  allow_direct: on('allow-direct'),
  mirror_direct: on('allow-mirror-direct'),
  allow_rollup_hdrs: on('allow-rollup'),
  allow_msg_ttl: on('allow-msg-ttl'),
  subject_delete_marker_ttl: nanos('subject-del-markers-ttl'),
  allow_atomic: on('allow-batch'),
  allow_batched: on('allow-fast'),
  allow_msg_counter: on('allow-counter'),
  allow_msg_schedules: on('allow-schedules'),
  no_ack: () => ['--no-ack'],
  deny_delete: on('deny-delete'),
  deny_purge: on('deny-purge'),
  first_seq: count('first-sequence'),
  metadata,
};

const CONSUMER: Readonly<Record<string, FormatOption>> = {
  durable_name: () => [],
  description: word('description'),
  filter_subject: word('filter'),
  filter_subjects: words('filter'),
  deliver_policy: (value: string) =>
    ({
      last: ['--deliver last'],
      new: ['--deliver new'],
      last_per_subject: ['--deliver subject'],
      by_start_sequence: [],
    })[value] ?? null,
  opt_start_seq: count('deliver'),
  replay_policy: word('replay'),
  headers_only: on('headers-only'),
  deliver_subject: word('target'),
  deliver_group: word('deliver-group'),
  ack_policy: word('ack'),
  ack_wait: nanos('wait'),
  max_deliver: count('max-deliver'),
  max_ack_pending: count('max-pending'),
  sample_freq: (value: string) => (percent(value) === null ? null : [`--sample=${percent(value)}`]),
  max_waiting: count('max-waiting'),
  max_batch: count('max-pull-batch'),
  max_expires: nanos('max-pull-expire'),
  max_bytes: count('max-pull-bytes'),
  rate_limit_bps: count('bps'),
  idle_heartbeat: nanos('heartbeat'),
  flow_control: on('flow-control'),
  inactive_threshold: nanos('inactive-threshold'),
  num_replicas: count('replicas'),
  mem_storage: on('memory'),
  metadata,
};
