import { readNatsOptions } from '#features/codegen/model/config/read-tool.ts';
import { leftToServer, withoutUnstated } from '#features/design/model/edit/without-defaults.ts';
import { fields, items, text, type Fields } from '../../imported-design.ts';
import { reason, toolProblems, type Reason } from '../../remarks/remark.ts';
import { bareDurations, doubtfulDurations } from '../../values/config-doubts.ts';
import { fieldNamed, type Kind } from '../../values/field-names.ts';
import { withoutIgnored } from '../../values/ignored-by-tools.ts';
import { readWritten } from '../../values/written-config.ts';
import { misfitOf } from '../../values/wrong-values.ts';
import type { Asset } from './asset.ts';
import { isConfigOption, type Content } from './config-file.ts';
import { bucketOf } from './nats-bucket.ts';
import type { NatsCommand } from './nats-command.ts';

type Read = Pick<Asset, 'config' | 'problems'> & { defaults: string[] };

/**
 * The stream or consumer that a `nats` command creates.
 *
 * @param readFile gives the content of its `--config`
 */
export function assetOf({ is, options }: NatsCommand, readFile: () => Content | Reason): Asset {
  if (options.includes('--')) return { name: '', config: {}, problems: [], refusal: reason('after-dashes') };
  const option = options.map((word) => /^(?:--(?:validate|output|help)|-h)(?==|$)/.exec(word)?.[0]).find(Boolean);
  if (option !== undefined) return { name: '', config: {}, problems: [], refusal: reason('dry-run', { option }) };
  if (is === 'kv' || is === 'object') return bucketOf(is, options);
  const at = options.findIndex(isConfigOption);
  const own = at < 0 ? options : options.toSpliced(at, options[at]?.includes('=') ? 1 : 2);
  const file = at < 0 ? null : readFile();
  const { config, problems, defaults } = file === null ? readOptions(is, own) : withFile(is, own, file);
  if (file !== null && 'code' in file && (config['durable_name'] ?? config['name']) === undefined)
    return {
      name: '',
      ...(is === 'consumer' && { stream: streamIn(own) }),
      config,
      problems,
      refusal: reason('unread-config'),
    };
  const stated = (name: string, given: Fields): Asset => {
    const kept = withoutUnstated(is, given, defaults);
    const zeros = leftToServer(given, kept, defaults);
    const bare = file === null ? [] : doubtfulFields(is, config).map((field) => reason('nanoseconds', { field, name }));
    return {
      name,
      config: kept,
      problems,
      defaults,
      remarks: [...bare, ...(zeros === null ? [] : [reason('zero-setting', { zeros })])],
    };
  };
  if (is === 'stream') {
    const name = String(config['name'] ?? '');
    return stated(name, { ...(file === null ? withoutHalves(config, problems) : config), name });
  }
  // `nats` defaults to the ack policy `none` for a push consumer (natscli, consumer_command.go), and for a `--config`
  // file without `ack_policy`. Write `none` into the design, because a design defaults to `explicit`.
  const hasNoAcks =
    file === null
      ? 'deliver_subject' in config && !own.some((word) => /^--ack(?:=|$)/.test(word))
      : 'config' in file && !('ack_policy' in config) && (file.config['ack_policy'] ?? null) === null;
  if (hasNoAcks) {
    config['ack_policy'] = 'none';
    defaults.push('ack_policy');
  }
  const name = String(config['durable_name'] ?? config['name'] ?? '');
  if (config['ephemeral'] === true)
    return { name, stream: streamIn(own), config, problems, refusal: reason('ephemeral') };
  return {
    ...stated(name, file === null ? asCreated({ config, problems, defaults }, own) : config),
    stream: streamIn(own),
  };
}

function readOptions(kind: Kind, options: readonly string[]): Read {
  const read = readNatsOptions(kind, options);
  return { ...read, problems: toolProblems(read.problems) };
}

/** Removes a republish or a transform that lacks its source or its destination. */
function withoutHalves(given: Fields, problems: Reason[]): Fields {
  const config = { ...given };
  for (const field of ['republish', 'subject_transform']) {
    const { src, dest } = fields(config[field]);
    if (!(field in config) || (src && dest)) continue;
    problems.push(reason('half-transform', { field }));
    delete config[field];
  }
  return config;
}

/** Returns the consumer that `nats consumer add` really creates, which can differ from what its options say. */
function asCreated({ config: given, problems, defaults }: Read, options: readonly string[]): Fields {
  const config = withoutIgnored('the nats command', given, problems);
  if (config['deliver_subject'] && config['replay_policy'] === 'original' && options.includes('--defaults')) {
    problems.push(reason('ignored-replay'));
    delete config['replay_policy'];
  }
  if (config['deliver_subject'] && options.includes('--pull')) problems.push(reason('pull-and-target'));
  if (config['max_ack_pending'] === -1) {
    problems.push(reason('unset-max-pending'));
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
function withFile(kind: Kind, options: readonly string[], file: Content | Reason): Read {
  const config: Fields = {};
  const problems = 'code' in file ? [file] : [...file.problems];
  for (const [written, value] of Object.entries('code' in file ? {} : file.config)) {
    // Go reads the keys of JSON in any letter case.
    const key = fieldNamed(kind, written) === null ? written : written.toLowerCase();
    const misfit = misfitOf(kind, key, value);
    const isBare =
      bareDurations(kind, { [key]: value }).length > 0 && doubtfulFields(kind, { [key]: value }).length === 0;
    const doubts = isBare ? readWritten(kind, { [key]: value }, 'program').problems : [];
    if (doubts.length > 0) problems.push(...doubts);
    else if (misfit !== undefined)
      problems.push(reason('config-misfit', { key: written, path: misfit.path, expected: misfit.expected }));
    else if (key in config) problems.push(reason('config-twice', { key: written, field: key }));
    // `nats` knows only the server's names: `num_replicas`, but not `replicas`.
    else if (key === 'filter_subject' || (fieldNamed(kind, key) ?? key) === key) {
      if (value !== null) config[key] = value;
    } else problems.push(reason('config-foreign-field', { key: written }));
  }
  const given = readNatsOptions(kind, options).config;
  const isLong = (word = ''): boolean => word.startsWith('--');
  // A variable among the arguments can stand for options.
  const strays = options
    .filter((word, at) => !isLong(word) && !isLong(options[at - 1]))
    .slice(kind === 'stream' ? 1 : 2);
  problems.push(...strays.map((word) => reason('stray-argument', { word })));
  for (const option of options.flatMap((word) => /^--(?!defaults$|pull$)[\w-]+/.exec(word)?.[0] ?? [])) {
    const field = kind === 'stream' ? OVER_FILE.get(option) : undefined;
    if (field !== undefined && given[field] !== undefined) config[field] = given[field];
    else problems.push(reason('beside-config', { option }));
  }
  const key = kind === 'stream' ? 'name' : 'durable_name';
  const name = text(given[key]);
  // If a consumer's file has no `durable_name`, the consumer stays ephemeral, even with a name on the command line.
  if (name !== undefined && (kind === 'stream' || 'code' in file || key in config)) config[key] = name;
  else if (name !== undefined && name !== config['name']) problems.push(reason('name-without-durable', { name }));
  if (text(config[key]) && text(config['name']) && config['name'] !== config[key]) {
    problems.push(reason('name-beside-durable', { name: String(config['name']) }));
    delete config['name'];
  }
  return { config, problems, defaults: [] };
}
