import {
  readNatsOptions,
  sizeOfNats,
  storageOfNats,
  type ToolConfig,
} from '#features/codegen/model/config/read-tool.ts';
import { configIn } from '#features/config/model/config-in.ts';
import { roundedNumbers } from '../text/rounded-numbers.ts';
import { faultOfKv, kvStream, objectStream, UNKNOWN_HISTORY, withoutOptions } from './buckets.ts';
import { bareDurations } from './config-doubts.ts';
import { fieldNamed } from './field-names.ts';
import { withoutIgnored } from './ignored-by-tools.ts';
import { fields, items, text, type Fields } from './imported-design.ts';
import { natsCommandIn, type NatsCommand } from './nats-command.ts';
import { EPHEMERAL } from './remark.ts';
import { keysAgainIn } from './repeated-keys.ts';
import { fileNameOf, type Command } from './script-command.ts';
import type { ImportSource } from './source.ts';
import { leftToServer, withoutUnstated } from './without-defaults.ts';
import { readWritten } from './written-config.ts';
import { misfitOf } from './wrong-values.ts';

/** The stream or consumer of one command. */
export interface Asset {
  name: string;
  /** For a consumer, the name of its stream. */
  stream?: string;
  config: Fields;
  problems: string[];
  /** The fields for which the `nats` command supplies a default, because the command line does not set them. */
  defaults?: string[];
  /** A sentence about the options whose 0 sets no value. */
  zeros?: string | null;
  /** Why the command creates nothing. */
  refusal?: string;
}

/** Matches a here-document that `cat` writes to a file. The file can be before or after the `<<`. */
const WRITTEN = /cat\s*(?:>\s*(\S+)\s*)?<<-?\s*['"]?(\w+)['"]?(?:[ \t]*>[ \t]*([^\s>]+))?\n([^]*?)\n\s*\2\n/g;
/** Matches the file to which a command's output goes. Also matches comments, to skip them. */
const REDIRECTED = /(?<!\S)#.*|>[ \t]*["']?([^\s"';|&>]+)/g;
const NO_FILE = 'its file is not one that Jetlab finds in the script or beside it';
/** Matches a program that can change or replace a file that its arguments name. */
const EDITS = /^(?:sed|perl|yq|jq|awk|mv|cp|tee|sponge|python3?|node|curl|wget|ln|install|Out-File|Set-Content)$/;

/** The configuration in a JSON file. */
interface Content {
  config: Fields;
  /** Descriptions of the parts of the file that `config` lacks or has in another form. */
  problems: string[];
}

/** A file that a command can name with `--config`. */
export interface WrittenFile {
  name: string;
  path: string;
  line: number;
  lastLine: number;
  /** Whether the script always writes the file, and not only in a branch or a function. */
  isSure: boolean;
  /** A command that may change the file after it is written, such as `sed`. */
  editor: string | undefined;
  /** `null` if the file is not JSON. */
  content: Content | null;
}

/**
 * Finds the files that a script writes with `cat` and a here-document, and the files in the imported folder that the
 * script refers to. A file that is written several times has several entries.
 */
export function filesIn(source: ImportSource, commands: readonly Command[]): WrittenFile[] {
  const sure = new Set(
    commands.filter(({ isConditional }) => !isConditional).map(({ line, outerLine = line }) => outerLine),
  );
  const redirected = new Set(
    [...source.text.replaceAll(WRITTEN, '\n').matchAll(REDIRECTED)].flatMap(([, path = '']) =>
      namesBehind(path, source.text),
    ),
  );
  const editorOf = (name: string): string | undefined =>
    commands.find(({ words }) => EDITS.test(words[0] ?? '') && words.some((word) => fileNameOf(word) === name))
      ?.words[0] ?? (redirected.has(name) ? 'a redirection' : undefined);
  const written = Array.from(
    source.text.matchAll(WRITTEN),
    ({ 0: whole, 1: before, 3: after, 4: inner = '', index }) => {
      const path = (before ?? after ?? '').replaceAll(/["']/g, '');
      const line = source.lineAt(index);
      const name = fileNameOf(path);
      const lastLine = source.lineAt(index + whole.length - 1);
      return { name, path, line, lastLine, isSure: sure.has(line), editor: editorOf(name), content: jsonIn(inner) };
    },
  );
  const paths = new Set(commands.flatMap(({ words }) => configPathIn(natsCommandIn(words)?.options ?? []) ?? []));
  const beside = [...paths].flatMap((path): WrittenFile | [] => {
    const name = fileNameOf(path);
    if (written.some((file) => file.name === name)) return [];
    const [place, editor] = [{ name, path, line: 0, lastLine: 0, isSure: true }, editorOf(name)];
    if (editor !== undefined) return { ...place, editor, content: null };
    const isShared = [...paths].some((other) => other !== path && fileNameOf(other) === name);
    const json = isShared ? null : source.around.configFile(path);
    return json === null ? [] : { ...place, editor, content: jsonIn(json) };
  });
  return [...written, ...beside];
}

/** The name of the file in a path and, if that is a variable, of each file that the script assigns to it. */
function namesBehind(path: string, script: string): string[] {
  const [, variable] = /^\$\{?(\w+)\}?$/.exec(fileNameOf(path)) ?? [];
  const values = variable ? script.match(new RegExp(String.raw`(?<=\b${variable}=["']?)[^\s"';}]+`, 'g')) : null;
  return [path, ...(values ?? [])].map(fileNameOf);
}

function jsonIn(json: string): Content | null {
  try {
    const whole: unknown = JSON.parse(json);
    const config = fields(configIn(whole));
    const beside = config === whole ? [] : Object.keys(fields(whole)).filter((key) => key !== 'config');
    const problems = [
      ...(Array.isArray(whole) ? ['the list in its file'] : []),
      ...beside.map((key) => `${key} beside the config in its file`),
      ...keysAgainIn(json).map(({ key }) => `the earlier ${key} in its file`),
      ...roundedNumbers(json, config).map(({ offset }) => `the last digits of ${/\d+/.exec(json.slice(offset))?.[0]}`),
    ];
    return { config, problems };
  } catch {
    return null;
  }
}

/** Whether this line writes the only file of its name, and a `nats` command takes its configuration from that. */
export function writesConfig(line: number, files: readonly WrittenFile[], commands: readonly Command[]): boolean {
  const file = files.find((one) => one.line === line);
  if (!file?.content || file.name === '' || files.some((other) => other !== file && other.name === file.name))
    return false;
  return commands.some(
    ({ words }) => fileNameOf(configPathIn(natsCommandIn(words)?.options ?? []) ?? '') === file.name,
  );
}

function configPathIn(options: readonly string[]): string | undefined {
  const at = options.findIndex((word) => word.startsWith('--config'));
  return at < 0 ? undefined : (options[at]?.split('=')[1] ?? options[at + 1]);
}

/** Whether a line is in the JSON that a script writes to a file, or ends a here-document, and so is no command. */
export function isInJson({ content, line: first, lastLine }: WrittenFile, line: number): boolean {
  return line > first && (content === null ? line === lastLine : line <= lastLine);
}

/** The stream or consumer that the `nats` command in this line creates. */
export function assetOf({ is, options }: NatsCommand, line: number, files: readonly WrittenFile[]): Asset {
  if (options.includes('--'))
    return { name: '', config: {}, problems: [], refusal: 'After --, the nats command reads no options.' };
  if (is === 'kv' || is === 'object') return bucketOf(is, options);
  const dry = options.map((word) => /^--(?:validate|output|help)(?==|$)/.exec(word)?.[0]).find(Boolean);
  if (dry !== undefined) return { name: '', config: {}, problems: [], refusal: `With ${dry}, it creates nothing.` };
  const at = options.findIndex((word) => word.startsWith('--config'));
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
    return { name, ...asStated(is, { ...sent, name }, defaults), problems };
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
  return { name, stream: streamIn(own), ...asStated(is, created, defaults), problems };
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
 * Returns the JSON content of a file that the script writes, as it is when the command at `line` reads the file. If the
 * content is unknown, returns the reason as a string.
 */
function contentOf(path: string, line: number, files: readonly WrittenFile[]): Content | string {
  if (/^(?:-$|\/dev\/|\/proc\/)/.test(path)) return 'its file is the standard input or the output of a command';
  const named = files.filter(({ name }) => name !== '' && name === fileNameOf(path));
  // A command in a container reaches a file by another path, so the path counts only among files of one name.
  const plain = (written: string): string => written.replace(/^\.\//, '');
  const versions = named.filter((file) => named.length === 1 || plain(file.path) === plain(path));
  if (named.length > 1 && (versions.length === 0 || !versions.every(({ isSure }) => isSure)))
    return 'its file, which the script writes in several places';
  const file = versions.findLast((version) => versions.length === 1 || version.line <= line);
  if (file?.editor !== undefined) return `its file, which ${file.editor} may change`;
  return file === undefined ? NO_FILE : (file.content ?? 'its file is not JSON as it is written');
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

/** Reads a command with `--config`. A name on the command line replaces the name in the file. */
function readFile(kind: 'stream' | 'consumer', options: readonly string[], file: Content | string): ToolConfig {
  const config: Fields = {};
  const problems = typeof file === 'string' ? [file] : [...file.problems];
  for (const [written, value] of Object.entries(typeof file === 'string' ? {} : file.config)) {
    // Go reads the keys of JSON in any letter case.
    const key = fieldNamed(kind, written) === null ? written : written.toLowerCase();
    const misfit = misfitOf(kind, key, value);
    const isBare = bareDurations(kind, { [key]: value }).length > 0;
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
  const given = readNatsOptions(kind, options).config;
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
  return { config, problems, defaults: [] };
}

/** The options of `nats kv add` and `nats object add`. */
const OF_BUCKETS = new Set(['ttl', 'replicas', 'max-bucket-size', 'description', 'storage']);
const OF_KV = new Set(['history', 'max-value-size', 'marker-ttl']);

function bucketOf(is: 'kv' | 'object', options: readonly string[]): Asset {
  const given: Fields = {};
  const problems: string[] = [];
  let name = '';
  const others: string[] = [];
  const rest = [...options];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, no, option = '', value] = /^--(no-)?([\w-]+)(?:=([^]*))?$/.exec(word) ?? [];
    if (option in given)
      problems.push(`the earlier --${option}, because the nats command refuses an option that is repeated`);
    if (option === '' && name === '' && !word.startsWith('-')) name = word;
    else if (option === '') others.push(word);
    else if (option === 'compress' && (value ?? 'true') !== 'true') problems.push(word);
    else if (option === 'compress') given[option] = no === undefined;
    else if (OF_BUCKETS.has(option) || (is === 'kv' && OF_KV.has(option))) given[option] = value ?? rest.shift() ?? '';
    else problems.push(`--${option} ${value ?? (rest[0]?.startsWith('--') === false ? rest.shift() : '')}`.trim());
  }
  problems.push(...others.map((word) => `the argument ${word}`));
  for (const [option, value] of Object.entries(given))
    if (value === '' && option !== 'description') problems.push(`--${option}, which has no value`);
  const read = readWritten(
    'stream',
    {
      max_age: given['ttl'],
      num_replicas: given['replicas'],
      max_bytes: sizeOfNats(String(given['max-bucket-size'] ?? '')),
      max_msg_size: sizeOfNats(String(given['max-value-size'] ?? '')),
      max_msgs_per_subject: given['history'],
      storage: storageOfNats(String(given['storage'] ?? '')),
      subject_delete_marker_ttl: given['marker-ttl'],
    },
    'program',
  );
  const { config } = read;
  const number = (field: string): number | undefined => config[field] as number | undefined;
  const bucket = {
    description: given['description'] as string | undefined,
    history: number('max_msgs_per_subject'),
    ttl: number('max_age'),
    markerTtl: number('subject_delete_marker_ttl'),
    maxValueSize: number('max_msg_size'),
    maxBytes: number('max_bytes'),
    storage: config['storage'] as 'file' | 'memory' | undefined,
    replicas: number('num_replicas'),
    compression: given['compress'] === true,
  };
  if (!/^[\w-]+$/.test(name))
    return { name, config: {}, problems, refusal: 'The name of a bucket can have only letters, digits, - and _.' };
  const refusal = is === 'kv' ? faultOfKv(name, bucket) : null;
  if (refusal !== null) return { name, config: {}, problems, refusal };
  if ('history' in given && bucket.history === undefined) read.problems.push(UNKNOWN_HISTORY);
  // A variable in the place of an option can set any of them.
  const hasOpenOptions = others.some((word) => /[$`]/.test(word));
  if (hasOpenOptions && is === 'kv' && !('history' in given)) read.problems.push(`possibly ${UNKNOWN_HISTORY}`);
  const unread = Object.entries({
    ...bucket,
    'max-bucket-size': bucket.maxBytes,
    'max-value-size': bucket.maxValueSize,
  })
    .filter(([option, value]) => (option in given || hasOpenOptions) && value === undefined)
    .map(([option]) => option);
  const stream = withoutOptions((is === 'kv' ? kvStream : objectStream)(name, bucket), unread);
  return { name: stream.name, config: { ...stream }, problems: [...problems, ...read.problems] };
}
