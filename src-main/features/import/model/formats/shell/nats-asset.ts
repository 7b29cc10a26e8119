import { readNatsOptions, type ToolConfig } from '#features/codegen/model/config/read-tool.ts';
import { leftToServer, withoutUnstated } from '#features/design/model/edit/without-defaults.ts';
import { fields, items, text, type Fields } from '../../imported-design.ts';
import { EPHEMERAL } from '../../remarks/remark.ts';
import { bareDurations, doubtfulDurations } from '../../values/config-doubts.ts';
import { fieldNamed } from '../../values/field-names.ts';
import { withoutIgnored } from '../../values/ignored-by-tools.ts';
import { readWritten } from '../../values/written-config.ts';
import { misfitOf } from '../../values/wrong-values.ts';
import type { Asset } from './asset.ts';
import { bucketOf } from './nats-bucket.ts';
import type { NatsCommand } from './nats-command.ts';
import { configPathIn, contentOf, isConfigOption, type Content, type WrittenFile } from './written-files.ts';

/** The stream or consumer that the `nats` command in this line creates. */
export function assetOf({ is, options }: NatsCommand, line: number, files: readonly WrittenFile[]): Asset {
  if (options.includes('--'))
    return { name: '', config: {}, problems: [], refusal: 'After --, the nats command reads no options.' };
  const dry = options.map((word) => /^(?:--(?:validate|output|help)|-h)(?==|$)/.exec(word)?.[0]).find(Boolean);
  if (dry !== undefined) return { name: '', config: {}, problems: [], refusal: `With ${dry}, it creates nothing.` };
  if (is === 'kv' || is === 'object') return bucketOf(is, options);
  const at = options.findIndex(isConfigOption);
  const inline = options[at]?.split('=')[1];
  const own = at < 0 ? options : options.toSpliced(at, inline === undefined ? 2 : 1);
  const file = contentOf(configPathIn(options) ?? '', line, files);
  const { config, problems, defaults } = at < 0 ? readNatsOptions(is, own) : readFile(is, own, file);
  if (at >= 0 && typeof file === 'string' && (config['durable_name'] ?? config['name']) === undefined) {
    const refusal = `Jetlab cannot read its name and settings: ${file}.`;
    return { name: '', ...(is === 'consumer' && { stream: streamIn(own) }), config, problems, refusal };
  }
  if (is === 'stream') {
    const name = String(config['name'] ?? '');
    const sent = at < 0 ? withoutHalves(config, problems) : config;
    return {
      name,
      ...asStated(is, { ...sent, name }, defaults),
      problems,
      doubtfulDurations: at < 0 ? [] : doubtfulFields(is, config),
    };
  }
  // `nats` defaults to the ack policy `none` for a push consumer (natscli, consumer_command.go), and for a `--config`
  // file without `ack_policy`. Write `none` into the design, because a design defaults to `explicit`.
  const hasNoAcks =
    at < 0
      ? 'deliver_subject' in config && !own.some((word) => /^--ack(?:=|$)/.test(word))
      : typeof file !== 'string' && !('ack_policy' in config) && (file.config['ack_policy'] ?? null) === null;
  if (hasNoAcks) {
    config['ack_policy'] = 'none';
    defaults.push('ack_policy');
  }
  const name = String(config['durable_name'] ?? config['name'] ?? '');
  if (config['ephemeral'] === true) return { name, stream: streamIn(own), config, problems, refusal: EPHEMERAL };
  const created = at < 0 ? asCreated({ config, problems, defaults }, own) : config;
  return {
    name,
    stream: streamIn(own),
    ...asStated(is, created, defaults),
    problems,
    doubtfulDurations: at < 0 ? [] : doubtfulFields(is, config),
  };
}

function asStated(kind: 'stream' | 'consumer', given: Fields, defaults: string[]) {
  const config = withoutUnstated(kind, given, defaults);
  return { config, defaults, zeros: leftToServer(given, config, defaults) };
}

/** Removes a republish or a transform that lacks its source or its destination. */
function withoutHalves(given: Fields, problems: string[]): Fields {
  const config = { ...given };
  for (const field of ['republish', 'subject_transform']) {
    const { src, dest } = fields(config[field]);
    if (!(field in config) || (src && dest)) continue;
    problems.push(`${field}, because the nats command refuses it without both a source and a destination`);
    delete config[field];
  }
  return config;
}

/** Returns the consumer that `nats consumer add` really creates, which can differ from what its options say. */
function asCreated({ config: given, problems, defaults }: ToolConfig, options: readonly string[]): Fields {
  const config = withoutIgnored('the nats command', given, problems);
  if (config['deliver_subject'] && config['replay_policy'] === 'original' && options.includes('--defaults')) {
    problems.push('--replay original, which the nats command ignores for a push consumer with --defaults');
    delete config['replay_policy'];
  }
  if (config['deliver_subject'] && options.includes('--pull')) problems.push('--pull, which contradicts --target');
  if (config['max_ack_pending'] === -1) {
    problems.push('--max-pending -1, which the nats command takes as not set');
    delete config['max_ack_pending'];
  }
  const hasFilter = 'filter_subject' in config || items(config['filter_subjects']).length > 0;
  if (config['deliver_policy'] !== 'last_per_subject' || hasFilter) return config;
  defaults.push('filter_subject');
  return { ...config, filter_subject: '>' };
}

/**
 * Returns the stream name, which is the first positional argument of `nats consumer add`. Options and their values can
 * precede it.
 */
function streamIn(options: readonly string[]): string {
  // `readNatsOptions` returns only the second positional argument, as `durable_name`. Prepend an empty argument, so
  // that the stream name becomes the second.
  return text(readNatsOptions('consumer', ['', ...options]).config['durable_name']) ?? '';
}

/**
 * The options of `nats stream add` that override its `--config` file, each with the field that it overrides (natscli,
 * stream_command.go).
 */
const OVER_FILE = new Map([
  ['--subjects', 'subjects'],
  ['--description', 'description'],
  ['--replicas', 'num_replicas'],
]);

/** The fields of a `--config` file that the `nats` command reads as nanoseconds, but that may be meant otherwise. */
function doubtfulFields(kind: 'stream' | 'consumer', config: Fields): string[] {
  return doubtfulDurations(kind, config, true).map(({ key }) => key);
}

/** Reads a command with `--config`. A name on the command line replaces the name in the file. */
function readFile(kind: 'stream' | 'consumer', options: readonly string[], file: Content | string): ToolConfig {
  const config: Fields = {};
  const problems = typeof file === 'string' ? [file] : [...file.problems];
  for (const [written, value] of Object.entries(typeof file === 'string' ? {} : file.config)) {
    // Go reads the keys of JSON in any letter case.
    const key = fieldNamed(kind, written) === null ? written : written.toLowerCase();
    const misfit = misfitOf(kind, key, value);
    const isBare =
      bareDurations(kind, { [key]: value }).length > 0 && doubtfulFields(kind, { [key]: value }).length === 0;
    const doubts = isBare ? readWritten(kind, { [key]: value }, 'program').problems : [];
    if (doubts.length > 0) problems.push(...doubts);
    else if (misfit !== undefined)
      problems.push(`${written} in its file, because ${misfit.path} must be ${misfit.expected}`);
    else if (key in config) problems.push(`${written} in its file, because ${key} is already set`);
    // `nats` knows only the server's names: `num_replicas`, but not `replicas`.
    else if (key === 'filter_subject' || (fieldNamed(kind, key) ?? key) === key) {
      if (value !== null) config[key] = value;
    } else problems.push(`${written} in its file, which is no field of the server`);
  }
  const { config: given, problems: unread } = readNatsOptions(kind, options);
  // The loop below names the long options.
  problems.push(...unread.filter((problem) => !problem.startsWith('--')));
  for (const option of options.flatMap((word) => /^--(?!defaults$|pull$)[\w-]+/.exec(word)?.[0] ?? [])) {
    const field = kind === 'stream' ? OVER_FILE.get(option) : undefined;
    if (field !== undefined && given[field] !== undefined) config[field] = given[field];
    else problems.push(`${option} beside --config`);
  }
  const key = kind === 'stream' ? 'name' : 'durable_name';
  const name = text(given[key]);
  // If a consumer's file has no `durable_name`, the consumer stays ephemeral, even with a name on the command line.
  if (name !== undefined && (kind === 'stream' || typeof file === 'string' || key in config)) config[key] = name;
  else if (name !== undefined && name !== config['name'])
    problems.push(`the name ${name}, because its file has no durable_name`);
  if (text(config[key]) && text(config['name']) && config['name'] !== config[key]) {
    problems.push(`the name ${String(config['name'])} in its file, which differs from its durable name`);
    delete config['name'];
  }
  return { config, problems, defaults: [] };
}
