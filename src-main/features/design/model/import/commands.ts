import { readNatsOptions, sizeOfNats, storageOfNats } from '#features/codegen/model/config/read-tool.ts';
import type { PlannedConsumer, PlannedStream } from '../document.ts';
import { kvStream, objectStream } from './buckets.ts';
import { Found } from './found.ts';
import { fields, type Fields, type ImportFormat } from './imported-design.ts';
import { natsCommandIn, type NatsCommand } from './nats-command.ts';
import { assumed, assumedWildcard, leftOut, type Remark } from './remark.ts';
import { commandsIn, fileNameOf, filesIn, type Command } from './shell-commands.ts';
import type { ImportSource } from './source.ts';
import { ToolDefaults } from './tool-defaults.ts';
import { keepOfTopic, otherSettings } from './topic-keep.ts';
import { withoutDefaults } from './without-defaults.ts';
import { fieldNamed, readWritten } from './written-config.ts';

const TOOLS = /\b(?:nats|kafka-topics(?:\.sh)?|rpk|PartitionCount)\b/;

/**
 * Imports the commands in a script, or in a file that contains one, such as a Compose file: `nats stream add`, `nats
 * consumer add`, `nats kv add`, and the tools that create Kafka topics. Expands variables, and loops over a list of
 * words.
 */
export const importCommands: ImportFormat = (source) => {
  if (!TOOLS.test(source.text)) return null;
  const found = new Found();
  const streams: PlannedStream[] = [];
  const consumers: PlannedConsumer[] = [];
  const files = filesIn(source.text);
  /** Maps each command that adds nothing to a design to the first line where it occurs. */
  const others = new Map<string, number>();
  /** The lines whose command is computed at run time, such as `eval …`, and so cannot be imported. */
  const computed = new Set<number>();
  const ofTopics = new Set<string>();
  const ofTool = new ToolDefaults('the nats command');
  for (const { words, line, isConditional } of typeof source.documents[0] === 'object'
    ? scriptsIn(source)
    : commandsIn(source.text)) {
    const command = natsCommandIn(words);
    if (command === null) {
      const known = found.lines.length;
      const { facts, why } = keepOfTopic(settingsIn(words));
      for (const topic of topicsIn(words)) found.subject(topic, line, facts, why);
      if (found.lines.length > known) for (const option of otherOptions(words)) ofTopics.add(option);
      if (found.lines.length > known && isConditional)
        found.remarks.push(assumed(`The command ${UNDER_CONDITION}`, line));
      const name = nameOf(words);
      if (found.lines.length > known) continue;
      if (COMPUTED_COMMAND.test(words[0] ?? '')) computed.add(line);
      else if (name !== '' && !others.has(name)) others.set(name, line);
      continue;
    }
    const { name, stream, config, problems, defaults = [] } = assetOf(command, files);
    const open = unset(name) ?? unset(stream ?? '');
    const shown = `nats ${command.is} add ${[stream, name].filter(Boolean).join(' ')}`.trim();
    const braces = command.options.map((word) => BRACES.exec(word)?.[0]).find(Boolean);
    if (open !== null) found.leftOut(shown, line, `The script does not say what ${open} is.`);
    else if (braces !== undefined) found.leftOut(shown, line, `It depends on the shell what ${braces} becomes.`);
    else if (name === '' && command.is !== 'consumer') found.leftOut(shown, line, 'It has no name.');
    else if (stream === '') found.leftOut(shown, line, 'The consumer has no stream.');
    else {
      const [is, became] =
        command.is === 'consumer' ? (['consumer', `${stream}/${name}`] as const) : (['stream', name] as const);
      const known = withKnownValues(is, config, problems, (subject, written) =>
        found.remarks.push(assumedWildcard(subject, written, line)),
      );
      ofTool.add(known, defaults, line);
      if (isConditional) found.remarks.push(assumed(`${shown} ${UNDER_CONDITION}`, line));
      if (is === 'consumer') consumers.push({ ...known, stream: stream ?? '' });
      else streams.push({ ...known, name });
      const why = problems.length === 0 ? '' : `Left out: ${problems.join(', ')}.`;
      found.lines.push({
        part: '',
        line,
        found: shown,
        is,
        became: is === 'stream' ? String(config['name'] ?? name) : became,
        why,
      });
    }
  }
  // Read the output of `kafka-topics --describe`.
  for (const [at, line] of source.text.split('\n').entries()) {
    const [, topic, configs = ''] = /^Topic:\s*(\S+)\s.*PartitionCount:(?:.*Configs:\s*(\S+))?/.exec(line) ?? [];
    if (topic === undefined) continue;
    const { facts, why } = keepOfTopic(settingsIn(configs.split(/,(?=[\w.]+=)/)));
    found.subject(topic, at + 1, facts, why);
  }
  if (found.lines.length === 0) return null;
  found.remarks.push(...usedDefaults(source), ...ofTool.remarks());
  for (const line of computed) found.remarks.push(leftOut(NOT_WORKED_OUT, line));
  if (ofTopics.size > 0)
    found.remarks.push(leftOut(`Jetlab left out these settings of topics: ${[...ofTopics].join(', ')}.`));
  const named = [...others].slice(0, MAX_NAMED).map(([name, line]) => `${name} (line ${line})`);
  const more = others.size > MAX_NAMED ? ` and ${others.size - MAX_NAMED} more` : '';
  if (named.length > 0) found.remarks.push(leftOut(`Jetlab left out the other commands: ${named.join(', ')}${more}.`));
  return found.withConfigs('Commands', source.name, streams, consumers);
};

const MAX_NAMED = 20;
/** Matches `{a,b}` and `{1..3}`, which bash expands and sh does not. */
const BRACES = /(?<![${])\{[\w.*>-]*(?:,|\.\.)[\w.*>,-]*\}/;
const UNDER_CONDITION = 'may not run, because of a condition, a loop or an exit. Jetlab takes it as run.';
/**
 * Matches the first word of a command that is only known at run time: `eval`, an unresolved `$variable`, or a variable
 * that expanded to a whole `nats …` command.
 */
const COMPUTED_COMMAND = /^(?:eval$|\$\{?\w+(?:\[[@*]\])?\}?$|(?:\S*\/)?nats\s)/;
const NOT_WORKED_OUT =
  'Jetlab cannot work out a command that the script puts together as it runs. Streams and consumers that it adds are missing.';

/**
 * Returns remarks that the import assumed the default in `${NAME:-default}`, which the environment can override. Skips
 * variables for connecting and logging in.
 */
function usedDefaults(source: ImportSource): Remark[] {
  // The first alternative consumes comments.
  return [...source.text.matchAll(/#.*|\$\{([A-Za-z_]\w*):?-([^{}$]+)\}/g)]
    .filter(([, name]) => name !== undefined && !/URL|SERVER|HOST|PORT|USER|PASS|TOKEN|CREDS/.test(name))
    .map(({ 1: name, 2: value, index }) => assumed(`${name} has its default, ${value}.`, source.lineAt(index)));
}

/** The name of a command, such as `nats pub` or `sleep`; empty for the control statements of a script. */
function nameOf(words: readonly string[]): string {
  const [first = '', ...rest] = words;
  if (!/^[\w./][\w./-]*$/.test(first) || /^(?:fi|done|esac|return|exit|set|true|:|EOF|then|else)$/.test(first))
    return '';
  const own = rest.filter((word) => /^[a-z][\w-]*$/.test(word)).slice(0, /(?:^|\/)nats$/.test(first) ? 2 : 0);
  return [fileNameOf(first), ...own].join(' ');
}

/** Imports the commands in the strings of a YAML file, such as a Compose file. */
export const importCommandsInYaml: ImportFormat = (source) =>
  typeof source.documents[0] === 'object' ? importCommands(source) : null;

/**
 * Imports a file that is only a script. Skips Markdown pages, because they can have other content beside their
 * commands.
 */
export const importScript: ImportFormat = (source) =>
  /^```|^\|?\s*:?-+:?\s*\|/m.test(source.text) ? null : importCommands(source);

interface Asset {
  name: string;
  /** The stream of a consumer. */
  stream?: string;
  config: Fields;
  problems: string[];
  /** The fields that the `nats` command fills in. */
  defaults?: string[];
}

function assetOf({ is, options }: NatsCommand, files: ReadonlyMap<string, Fields>): Asset {
  if (is === 'kv' || is === 'object') return bucketOf(is, options);
  const at = options.findIndex((word) => word.startsWith('--config'));
  const file = at < 0 ? undefined : files.get(fileNameOf(options[at]?.split('=')[1] ?? options[at + 1] ?? ''));
  const names = options.filter((word, i) => !word.startsWith('-') && (at < 0 || i !== at + 1));
  const { config, problems, defaults } =
    at < 0
      ? readNatsOptions(is, options)
      : { config: { ...file }, problems: file === undefined ? ['its file is not in the script'] : [], defaults: [] };
  if (is === 'stream') {
    const name = String(config['name'] ?? names[0] ?? '');
    return { name, config: { ...withoutDefaults(is, config), name }, problems, defaults };
  }
  const name = String(config['durable_name'] ?? config['name'] ?? names[1] ?? '');
  return { name, stream: names[0] ?? '', config: withoutDefaults(is, config), problems, defaults };
}

/** The options of `nats kv add` and `nats object add`. */
const OF_BUCKETS = new Set(
  'history ttl replicas max-value-size max-bucket-size description storage compress marker-ttl'.split(' '),
);

function bucketOf(is: 'kv' | 'object', options: readonly string[]): Asset {
  const given: Fields = {};
  const problems: string[] = [];
  let name = '';
  const rest = [...options];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, no, option = '', value] = /^--(no-)?([\w-]+)(?:=([^]*))?$/.exec(word) ?? [];
    if (option === '') name ||= word;
    else if (option === 'compress') given[option] = no === undefined;
    else if (OF_BUCKETS.has(option)) given[option] = value ?? rest.shift() ?? '';
    else problems.push(`--${option} ${value ?? (rest[0]?.startsWith('--') === false ? rest.shift() : '')}`.trim());
  }
  const read = readWritten('stream', {
    max_age: given['ttl'],
    num_replicas: given['replicas'],
    max_bytes: sizeOfNats(String(given['max-bucket-size'] ?? '')),
    max_msg_size: sizeOfNats(String(given['max-value-size'] ?? '')),
    max_msgs_per_subject: given['history'],
    storage: storageOfNats(String(given['storage'] ?? '')),
    subject_delete_marker_ttl: given['marker-ttl'],
  });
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
  const isNamed = /^[\w-]+$/.test(name);
  const stream = isNamed ? (is === 'kv' ? kvStream : objectStream)(name, bucket) : { name };
  return { name: stream.name, config: { ...stream }, problems: [...problems, ...read.problems] };
}

/**
 * Returns the first unresolved part of a text: a variable that the script does not set, such as `$STREAM`, or a command
 * substitution. `null` if there is none.
 */
function unset(text: string): string | null {
  return /\$\{[^}]*\}|\$\([^)]*\)?|`[^`]*`?|\$\w+|%\w+%|\{\{.*?\}\}/.exec(text)?.[0] ?? null;
}

/**
 * Replaces each subject token that depends on an unset variable with `*`. Drops other fields that depend on one, and
 * options that only the `nats` command has. Reports all of these in `problems`.
 */
function withKnownValues(
  kind: 'stream' | 'consumer',
  config: Fields,
  problems: string[],
  onWildcard: (subject: string, written: string) => void,
): Fields {
  const known = (subject: string): string => {
    const open = /^\$(?:JS|KV|O|SYS)\./.test(subject) ? null : unset(subject);
    if (open === null) return subject;
    problems.push(`the value of ${open}, which Jetlab cannot work out`);
    const widened = subject.replaceAll(/(?:[^.$%{]|\{\{.*?\}\}|\$\{[^}]*\}|[$%{])+/g, (token) =>
      unset(token) === null ? token : '*',
    );
    onWildcard(widened, subject);
    return widened;
  };
  const { subjects, filter_subject: filter, filter_subjects: filters, ...others } = config;
  for (const [field, value] of Object.entries(others)) {
    const open = typeof value === 'string' && !/^\$(?:JS|KV|O|SYS)\./.test(value) ? unset(value) : null;
    const isOfTool = fieldNamed(kind, field) === null || (field === 'backoff' && !Array.isArray(value));
    if (open === null && !isOfTool) continue;
    problems.push(open === null ? `${field} ${String(value)}` : `${field}, because the script does not set ${open}`);
    delete others[field];
  }
  return {
    ...others,
    ...(subjects === undefined ? {} : { subjects: (subjects as string[]).map(known) }),
    ...(filter === undefined ? {} : { filter_subject: known(filter as string) }),
    ...(filters === undefined ? {} : { filter_subjects: (filters as string[]).map(known) }),
  };
}

/**
 * Finds the commands in the strings of a YAML or JSON file, such as those of a service, a job, or a ConfigMap with a
 * script.
 */
function scriptsIn(source: ImportSource): Command[] {
  const lines = source.text.split('\n');
  const commands: Command[] = [];
  const walk = (value: unknown): void => {
    if (value === null || typeof value !== 'object') return;
    const words = Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : [];
    const isCommand = natsCommandIn(words) !== null;
    if (isCommand) commands.push({ words, line: source.lineOf(value, 0) ?? 1 });
    else
      for (const [key, inner] of Object.entries(value)) {
        if (typeof inner !== 'string') walk(inner);
        else if (TOOLS.test(inner)) {
          const at = source.lineOf(value, Array.isArray(value) ? Number(key) : key) ?? 1;
          const isBlock = /[|>][-+\d]*\s*$/.test(lines[at - 1] ?? '');
          for (const command of commandsIn(inner))
            commands.push({ ...command, line: at + command.line - (isBlock ? 0 : 1) });
        }
      }
  };
  for (const document of source.documents) walk(document);
  return commands;
}

/** Reads the topic settings, such as `retention.ms=604800000`, from the words of a command. */
function settingsIn(words: readonly string[]): Fields {
  return fields(Object.fromEntries(words.filter((word) => /^[\w.]+=/.test(word)).map((word) => word.split('=', 2))));
}

/** Returns the options and settings of a topic-creating command that a design has no field for. */
function otherOptions(words: readonly string[]): string[] {
  const options = words.flatMap((word) => /^--[\w-]+/.exec(word)?.[0] ?? []);
  const isRead = /^--(?:create|topic|config|topic-config|if-not-exists|bootstrap-server|zookeeper|brokers)$/;
  return [...options.filter((option) => !isRead.test(option)), ...otherSettings(settingsIn(words))];
}

/** The topics that a command creates. */
function topicsIn(words: readonly string[]): string[] {
  const tool = words.findIndex((word) => /(?:^|\/)kafka-topics(?:\.sh)?$/.test(word));
  if (tool >= 0 && words.includes('--create'))
    return words.flatMap((word, at) =>
      word === '--topic' ? [words[at + 1] ?? ''] : (/^--topic=(.+)/.exec(word)?.slice(1) ?? []),
    );
  const rpk = words.findIndex((word, at) => /(?:^|\/)rpk$/.test(word) && words[at + 1] === 'topic');
  if (rpk < 0 || words[rpk + 2] !== 'create') return [];
  const rest = words.slice(rpk + 3);
  const end = rest.findIndex((word) => word.startsWith('-'));
  return end < 0 ? rest : rest.slice(0, end);
}
