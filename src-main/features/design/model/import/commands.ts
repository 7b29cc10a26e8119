import { consumerName, type PlannedConsumer, type PlannedStream } from '../document.ts';
import { Found } from './found.ts';
import { fields, type Fields, type ImportFormat } from './imported-design.ts';
import { otherOptions, settingsIn, topicsIn } from './kafka-command.ts';
import { assetOf, filesIn } from './nats-asset.ts';
import { natsChangeIn, natsCommandIn } from './nats-command.ts';
import { assumed, assumedWildcard, leftOut, type Remark } from './remark.ts';
import { commandsIn, fileNameOf, type Command } from './shell-commands.ts';
import { withFunctions } from './shell-functions.ts';
import { scriptLines } from './shell-words.ts';
import type { ImportSource } from './source.ts';
import { ToolDefaults } from './tool-defaults.ts';
import { keepOfTopic, otherSettings } from './topic-keep.ts';
import { unusedConfigs } from './unused-configs.ts';
import { fieldNamed } from './written-config.ts';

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
  const commands = typeof source.documents[0] === 'object' ? scriptsIn(source) : commandsIn(source.text);
  const files = filesIn(source, commands);
  /** Maps each command that adds nothing to a design to the first line where it occurs. */
  const others = new Map<string, number>();
  /** The lines whose command is computed at run time, such as `eval …`, and so cannot be imported. */
  const computed = new Set<number>();
  const ofTopics = new Set<string>();
  const ofTool = new ToolDefaults('the nats command');
  for (const { words, line, isConditional, isUnfollowed } of commands) {
    if (isUnfollowed) {
      found.remarks.push(
        leftOut(`Jetlab does not follow ${words[0]} in a subshell. The design lacks what it adds.`, line),
      );
      continue;
    }
    const command = natsCommandIn(words);
    // `xargs` takes the arguments of its command from its input.
    if (command !== null && words.includes('xargs')) {
      found.leftOut(`nats ${command.is} add`, line, 'Jetlab cannot work out the arguments that xargs gives it.');
      continue;
    }
    const change = command === null ? natsChangeIn(words) : null;
    if (change !== null) {
      found.remarks.push(leftOut(`Jetlab does not follow ${change}. The design lacks what it changes.`, line));
      continue;
    }
    if (command === null) {
      const known = found.lines.length;
      for (const topic of topicsIn(words)) addTopic(found, topic, line, settingsIn(words));
      if (found.lines.length > known) for (const option of otherOptions(words)) ofTopics.add(option);
      if (found.lines.length > known && isConditional)
        found.remarks.push(assumed(`The command ${UNDER_CONDITION}`, line));
      const name = nameOf(words);
      if (found.lines.length > known) continue;
      if (COMPUTED_COMMAND.test(words[0] ?? '')) computed.add(line);
      else if (/^--\w/.test(words[0] ?? '')) found.remarks.push(leftOut(STRAY_OPTIONS, line));
      else if (name !== '' && !others.has(name)) others.set(name, line);
      continue;
    }
    const { name, stream, config, problems, refusal, defaults = [] } = assetOf(command, line, files);
    const open = unset(name) ?? unset(stream ?? '');
    const shown = `nats ${command.is} add ${[stream, name].filter(Boolean).join(' ')}`.trim();
    const braces = command.options.map((word) => BRACES.exec(word)?.[0]).find(Boolean);
    if (open !== null) found.leftOut(shown, line, `Jetlab cannot work out what ${open} is.`);
    else if (braces !== undefined) found.leftOut(shown, line, `It depends on the shell what ${braces} becomes.`);
    else if (name === '' && command.is !== 'consumer') found.leftOut(shown, line, 'It has no name.');
    else if (refusal !== undefined) found.leftOut(shown, line, refusal);
    else if (stream === '') found.leftOut(shown, line, 'The consumer has no stream.');
    else {
      const [is, became] =
        command.is === 'consumer' ? (['consumer', `${stream}/${name}`] as const) : (['stream', name] as const);
      const known = withKnownValues(is, config, problems, (subject, written) =>
        found.remarks.push(assumedWildcard(subject, written, line)),
      );
      const remote = words.map((word) => OTHER_DOMAIN.exec(word)?.[0]).find(Boolean);
      if (remote !== undefined) problems.push(`${remote}, because a design has one JetStream domain`);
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
    const settings = settingsIn(configs.split(/,(?=[\w.]+=)/));
    addTopic(found, topic, at + 1, settings);
    for (const setting of [...(line.match(/PartitionCount|ReplicationFactor/g) ?? []), ...otherSettings(settings)])
      ofTopics.add(setting);
  }
  if (found.lines.length === 0) return null;
  const names = [...streams.map(({ name }) => name), ...consumers.map(consumerName)];
  found.remarks.push(...substitutedCommands(source), ...unusedConfigs(source, commands, names));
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
const STRAY_OPTIONS = 'These options belong to no command. The line before them may lack a backslash.';
/** Matches `{a,b}` and `{1..3}`, which bash expands and sh does not. */
const BRACES = /(?<![${])\{[\w.*>-]*(?:,|\.\.)[\w.*>,-]*\}/;
/** Matches the options that send a command to the JetStream of another domain or account. */
const OTHER_DOMAIN = /^--(?:js-domain|domain|js-api-prefix)(?==|$)/;
const UNDER_CONDITION = 'may not run, because of a condition, a loop or an exit. Jetlab takes it as run.';
/**
 * Matches the first word of a command whose name is known only at run time: `eval`, an unresolved `$variable`, or a
 * variable that expanded to a whole `nats …` command.
 */
const COMPUTED_COMMAND = /^(?:eval$|\$\{?[@*]\}?$|\$\{?\w+(?:\[[@*]\])?\}?$|(?:\S*\/)?nats\s)/;
const NOT_WORKED_OUT =
  'Jetlab cannot work out a command that the script puts together as it runs. Streams and consumers that it adds are missing.';

/** Matches a command that adds something inside a command substitution. Also matches comments, to skip them. */
const SUBSTITUTED =
  /(?<!\S)#.*|(?:\$\(|="?`)(?:[^()`\n]|(?<=\\)\n|(?<=\(\s{0,80})\n){0,400}?(?:\b(?:stream|str|consumer|con|kv|object|obj|topic) (?:add|create)\b|--create\b)/g;

/** Reports the commands in `$(…)` that add something, because the import does not follow a command substitution. */
function substitutedCommands(source: ImportSource): Remark[] {
  const text = 'Jetlab does not follow a command inside $(…) or backticks. The design lacks what it adds.';
  return [...source.text.matchAll(SUBSTITUTED)]
    .filter(([match]) => !match.startsWith('#'))
    .map(({ index }) => leftOut(text, source.lineAt(index)));
}

/**
 * Adds the subject for a Kafka topic. If part of the topic's name is an unresolved `${NAME}`, that part becomes a
 * placeholder.
 */
function addTopic(found: Found, topic: string, line: number, settings: Fields): void {
  const open = unset(topic);
  const unknown = `Jetlab cannot work out what ${open} is.`;
  if (open === topic || /\$(?!\{)|`/.test(topic)) return found.leftOut(`topic ${topic}`, line, unknown);
  if (open !== null) found.remarks.push(assumed(`${unknown} The subject has a placeholder for it.`, line));
  const { facts, why } = keepOfTopic(settings);
  found.subject(topic, line, facts, why);
}

/**
 * Returns a remark for each `${NAME:-default}` in a script. The import assumes the default, although the environment
 * can override it. Skips variables that hold connection settings or credentials.
 */
function usedDefaults(source: ImportSource): Remark[] {
  const outside = withFunctions(scriptLines(source.text)).flatMap((part) => ('body' in part ? [] : part));
  // The script's own arguments are unknown, so `${1:-default}` gets its default. Report that without the value, which
  // can be a password.
  const ofArguments = outside.flatMap(({ text, line }) =>
    [...text.matchAll(/(?:\b(\w+)="?)?\$\{(\d):?-([^{}$]+)\}/g)]
      .filter(([, name = '', , value = '']) => !isForConnection(name, value))
      .map(([, , at]) => assumed(`Argument ${at} of the script has its default.`, line)),
  );
  // The regular expression also matches comments (`#.*`), so that the variables in them are skipped.
  const ofVariables = [...source.text.matchAll(/#.*|\$\{([A-Za-z_]\w*):?-([^{}$]+)\}/g)]
    .filter(([, name, value = '']) => name !== undefined && !isForConnection(name, value))
    .map(({ 1: name, 2: value, index }) => assumed(`${name} has its default, ${value}.`, source.lineAt(index)));
  return [...ofArguments, ...ofVariables];
}

/**
 * Whether a variable holds a connection setting or a credential: `NATS_USER`, but not `USER_STREAM`. The import's
 * report never shows the value of such a variable.
 */
function isForConnection(name: string, value: string): boolean {
  const isSetting = /(?:STREAM|CONSUMER|BUCKET|SUBJECTS?|TOPIC|REPLICAS|AGE|TTL|RETENTION|BYTES|MSGS)(?:_NAME|_MS)?$/i;
  return (
    value.includes('://') ||
    (/URL|SERVER|HOST|(?<![A-Z])PORT|USER|PASS|TOKEN|CREDS/i.test(name) && !isSetting.test(name))
  );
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

/**
 * Returns the first unresolved part of a text: a variable that the script does not set, such as `$STREAM`, or a command
 * substitution. `null` if there is none.
 */
function unset(text: string): string | null {
  return /\$\{[^}]*\}|\$\([^)]*\)?|`[^`]*`?|\$\w+|\$[@*#]|%\w+%|\{\{.*?\}\}/.exec(text)?.[0] ?? null;
}

/**
 * Like `unset`, but searches the nested value of a field. `$1` and `{{wildcard(1)}}` in the destination of a subject
 * transform are NATS syntax, and do not count as variables.
 */
function unsetIn(value: unknown): string | null {
  if (typeof value === 'string') return /^\$(?:JS|KV|O|SYS)\./.test(value) ? null : unset(value);
  if (value === null || typeof value !== 'object') return null;
  const inner = Object.entries(value as Fields).map(([key, item]) =>
    key === 'dest' ? String(item).replaceAll(/\$\d+|\{\{\s*\w+\s*\([^)]*\)\s*\}\}/g, '*') : item,
  );
  return inner.map(unsetIn).find((open) => open !== null) ?? null;
}

/**
 * Replaces each subject token that depends on an unset variable with `*`. Drops the other fields that depend on an
 * unset variable, and the options that only the `nats` command has. Reports each of these changes in `problems`.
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
    const open = unsetIn(value);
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
  // Docker Compose hands `$$` to the shell as `$`.
  const isCompose = source.documents.some((document) => 'services' in fields(document));
  const asRun = (script: string): string => (isCompose ? script.replaceAll('$$', '$') : script);
  const walk = (value: unknown): void => {
    if (value === null || typeof value !== 'object') return;
    const words = Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : [];
    const isCommand = natsCommandIn(words) !== null;
    if (isCommand) commands.push({ words, line: source.lineOf(value, 0) ?? 1 });
    else
      for (const [key, inner] of Object.entries(value)) {
        if (typeof inner !== 'string') walk(inner);
        else if (key !== 'image' && TOOLS.test(inner)) {
          const at = source.lineOf(value, Array.isArray(value) ? Number(key) : key) ?? 1;
          const isBlock = /[|>][-+\d]*\s*$/.test(lines[at - 1] ?? '');
          for (const command of commandsIn(asRun(inner)))
            commands.push({ ...command, line: at + command.line - (isBlock ? 0 : 1) });
        }
      }
  };
  for (const document of source.documents) walk(document);
  return commands;
}
