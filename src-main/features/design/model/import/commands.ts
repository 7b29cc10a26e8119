import { consumerName, type PlannedConsumer, type PlannedStream } from '../document.ts';
import { commaFilters } from './comma-filters.ts';
import { unset, withKnownValues } from './command-values.ts';
import { containerVariables } from './container-variables.ts';
import { definitionsIn } from './definitions.ts';
import { lineInChain } from './folded-lines.ts';
import { formatLines } from './format-lines.ts';
import { Found } from './found.ts';
import type { Fields, ImportFormat } from './imported-design.ts';
import { otherOptions, repeatedSettings, settingsIn, topicChangeIn, topicsIn } from './kafka-command.ts';
import { namesBesideCommands } from './named-values.ts';
import { assetOf, filesIn, isInJson } from './nats-asset.ts';
import {
  connectionOf,
  doubtOfConnection,
  commandName,
  natsChangeIn,
  natsCommandIn,
  onlyLooks,
  type Connection,
} from './nats-command.ts';
import { assumed, assumedWildcard, changed, leftOut, type Remark } from './remark.ts';
import { repeatedKey } from './repeated-keys.ts';
import type { Command } from './script-command.ts';
import { scriptsIn, TOOLS } from './scripts-in-yaml.ts';
import { commandsIn } from './shell-commands.ts';
import { complexLines, unfollowedConstructs, unfollowedOnWindows } from './shell-constructs.ts';
import { usedDefaults } from './shell-defaults.ts';
import { doubtOfArguments, doubtOfRunner } from './shell-doubts.ts';
import { uncalledFunctions, withFunctions, type ShellFunction } from './shell-functions.ts';
import { scriptLines } from './shell-words.ts';
import type { ImportSource } from './source.ts';
import { isJustfile, takenTasks } from './tasks.ts';
import { ToolDefaults } from './tool-defaults.ts';
import { keepOfTopic, otherSettings } from './topic-keep.ts';
import { unusedConfigs } from './unused-configs.ts';
import { listRemark, type FieldPlace } from './unused-fields.ts';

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
  const isYaml = typeof source.documents[0] === 'object' && !/^#!.*sh\b/.test(source.text) && !isJustfile(source);
  const entries = isYaml ? scriptsIn(source, found.remarks) : commandsIn(source.text);
  const commands = entries.filter(({ isComplex }) => !isComplex);
  const files = filesIn(source, commands);
  const quoted = source.text.match(QUOTED_HERE_DOCUMENT) ?? [];
  /** Maps each command that adds nothing to a design to the lines where it is written. */
  const others = new Map<string, Set<number>>();
  /** The lines whose command is computed at run time, such as `eval …`, and so cannot be imported. */
  const computed = new Set<number>();
  /** The topic settings that a design has no field for. */
  const ofTopics: FieldPlace[] = [];
  const ofTool = new ToolDefaults('the nats command');
  const followed: number[] = [];
  /** The arguments of the imported commands, without the connection options. */
  const taken: string[] = [];
  let firstConnection: Connection | undefined;
  /** Each way to connect is reported once. */
  const connections = new Set<string>();
  /** The line at which the first imported command runs. */
  let firstLine = Infinity;
  const ofContainers = containerVariables(source);
  const lines = source.text.split('\n');
  for (const one of commands) {
    const { words, outerLine = one.line, ownLine, isConditional, isUnfollowed, ...more } = one;
    const line = lineInChain(one, lines);
    const { unprotected, literals = [], doubts = [], isUnreached } = more;
    if (isUnfollowed) {
      found.remarks.push(
        leftOut(`Jetlab does not follow ${words[0]} in a subshell. The design lacks what it adds.`, line),
      );
      continue;
    }
    const command = natsCommandIn(words);
    const change = command === null ? (natsChangeIn(words) ?? topicChangeIn(words)) : null;
    if (ownLine !== undefined && (command ?? change) !== null) followed.push(ownLine);
    if (isUnreached) {
      const shown = command === null ? (change ?? topicsIn(words).join(', ')) : `nats ${command.is} add`;
      if (shown !== '') found.leftOut(shown, line, 'It never runs, because of an exit or a return before it.');
      continue;
    }
    // `xargs` takes the arguments of its command from its input.
    if (command !== null && words.includes('xargs')) {
      found.leftOut(`nats ${command.is} add`, line, 'Jetlab cannot work out the arguments that xargs gives it.');
      continue;
    }
    if (change !== null) {
      const at = ownLine === undefined ? lineOfChange(source, line, change) : line;
      found.remarks.push(leftOut(`Jetlab does not follow ${change}. The design lacks what it changes.`, at));
      continue;
    }
    if (command === null) {
      const known = found.lines.length;
      for (const topic of topicsIn(words)) addTopic(found, topic, line, settingsIn(words));
      if (found.lines.length > known) taken.push(...topicsIn(words));
      if (found.lines.length > known) for (const option of otherOptions(words)) ofTopics.push([option, line]);
      if (found.lines.length > known)
        for (const doubt of [...doubts, isConditional ? `The command ${UNDER_CONDITION}` : undefined])
          if (doubt !== undefined) found.remarks.push(assumed(doubt, line));
      if (found.lines.length > known)
        for (const setting of repeatedSettings(words)) found.remarks.push(repeatedKey(setting, line));
      const name = files.some((file) => isInJson(file, line)) ? '' : commandName(words);
      if (found.lines.length > known) continue;
      const isHidden = natsCommandIn(words.map((word) => word.replace(/^[({!@-]+(?=nats$)/, ''))) !== null;
      if (isHidden || COMPUTED_COMMAND.test(words[0] ?? '')) computed.add(line);
      else if (/^--\w/.test(words[0] ?? '')) found.remarks.push(leftOut(STRAY_OPTIONS, line));
      else if (words[0] === '?') found.remarks.push(leftOut('Jetlab does not read the answers to prompts.', line));
      else if (name !== '' && !onlyLooks(words))
        others.set(name, (others.get(name) ?? new Set<number>()).add(ownLine ?? line));
      continue;
    }
    const { name, stream, config, problems, refusal, defaults = [], zeros } = assetOf(command, outerLine, files);
    const open = unset(name) ?? unset(stream ?? '');
    const isBucket = command.is !== 'stream' && command.is !== 'consumer';
    const typed = isBucket ? name.replace(/^(?:KV|OBJ)_/, '') : name;
    const shown = `nats ${command.is} add ${[stream, typed].filter(Boolean).join(' ')}`.trim();
    for (const [, variable = ''] of command.options.join(' ').matchAll(/\$[({]?(\w+)/g))
      if (ofContainers.has(variable))
        found.remarks.push(leftOut(`Jetlab does not fill in ${variable} from the environment of a container.`, line));
    const braces = command.options.map((word) => BRACES.exec(word)?.[0]).find(Boolean);
    if (open !== null) found.leftOut(shown, line, `Jetlab cannot work out what ${open} is.`);
    else if (braces !== undefined)
      found.leftOut(shown, line, `Jetlab does not read ${braces}, which some shells expand outside quotes.`);
    else if (/[<>]/.test(`${stream}${name}`)) found.leftOut(shown, line, 'A name with < or > is a placeholder.');
    else if (refusal !== undefined) found.leftOut(shown, line, refusal);
    else if (name === '' && command.is !== 'consumer') found.leftOut(shown, line, 'It has no name.');
    else if (stream === '') found.leftOut(shown, line, 'The consumer has no stream.');
    else if (name === '') found.leftOut(shown, line, 'The consumer has no name.');
    else {
      const [is, became] =
        command.is === 'consumer' ? (['consumer', `${stream}/${name}`] as const) : (['stream', name] as const);
      const known = withKnownValues(is, config, problems, { words: literals, documents: quoted }, (subject, written) =>
        found.remarks.push(assumedWildcard(subject, written, line)),
      );
      const remote = words.map((word) => OTHER_DOMAIN.exec(word)?.[0]).find(Boolean);
      if (remote !== undefined) problems.push(`${remote}, because a design has one JetStream domain`);
      if (unprotected !== undefined)
        found.remarks.push(
          assumed(
            `Jetlab takes ${unprotected} as it is written. A shell that gets it outside single quotes reads a variable in it.`,
            line,
          ),
        );
      for (const doubt of [...doubts, doubtOfRunner(command.before), doubtOfArguments(command)])
        if (doubt !== undefined) found.remarks.push(assumed(doubt, line));
      const connection = connectionOf(command, words);
      const elsewhere = doubtOfConnection(connection, (firstConnection ??= connection));
      if (elsewhere !== null && !connections.has(JSON.stringify(connection)))
        found.remarks.push(assumed(`${shown} ${elsewhere}`, line));
      connections.add(JSON.stringify(connection));
      firstLine = Math.min(firstLine, outerLine);
      found.remarks.push(...commaFilters(command, line));
      taken.push(...command.options);
      if (zeros) found.remarks.push(changed(zeros, line));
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
  for (const [at, line] of lines.entries()) {
    const [, topic, configs = ''] = /^Topic:\s*(\S+)\s.*PartitionCount:(?:.*Configs:\s*(\S+))?/.exec(line) ?? [];
    if (topic === undefined) continue;
    const settings = settingsIn(configs.split(/,(?=[\w.]+=)/));
    addTopic(found, topic, at + 1, settings);
    for (const setting of [...(line.match(/PartitionCount|ReplicationFactor/g) ?? []), ...otherSettings(settings)])
      ofTopics.push([setting, at + 1]);
  }
  if (found.lines.length === 0) return null;
  const names = [...streams.map(({ name }) => name), ...consumers.map(consumerName)];
  found.remarks.push(...substitutedCommands(source, commands), ...unusedConfigs(source, commands, names));
  found.remarks.push(
    ...(isYaml ? [] : takenTasks(source, found.lines)),
    ...usedDefaults(source, taken),
    ...unfollowedConstructs(source),
    ...unfollowedOnWindows(source),
    ...otherServers(source, firstLine),
    ...blanksAfterBackslash(source),
    ...ofTool.remarks(),
  );
  for (const { name, body } of neverCalled(source, commands)) {
    found.remarks.push(leftOut(`The script never calls ${name}. The design lacks what it adds.`, body[0]?.line));
    followed.push(...body.map(({ line }) => line));
  }
  for (const line of computed) found.remarks.push(leftOut(NOT_WORKED_OUT, line));
  found.remarks.push(...listRemark('Jetlab left out these settings of topics:', ofTopics));
  const named = [...others].slice(0, MAX_NAMED).map(([name, at]) => `${name} (${formatLines(at)})`);
  const more = others.size > MAX_NAMED ? ` and ${others.size - MAX_NAMED} more` : '';
  if (named.length > 0) found.remarks.push(leftOut(`Jetlab left out the other commands: ${named.join(', ')}${more}.`));
  found.remarks.push(...complexLines(source, entries, found));
  const read = found.withConfigs('Commands', source.name, streams, consumers);
  return {
    ...read,
    remarks: [...(read.remarks ?? []), ...(isYaml ? namesBesideCommands(source, read.design) : [])],
    followed,
  };
};

/** Returns the functions that may add something and are not called, not even by a name that a loop puts together. */
function neverCalled(source: ImportSource, commands: readonly Command[]): ShellFunction[] {
  const run = new Set(commands.map(({ words }) => words[0]));
  return uncalledFunctions(scriptLines(source.text)).filter(({ name }) => !run.has(name));
}

/**
 * Says why a script adds nothing, if all its definitions are in functions that it never calls. Otherwise returns
 * `null`.
 */
export function onlyUncalled(source: ImportSource): string | null {
  if (!TOOLS.test(source.text)) return null;
  const places = definitionsIn(source.text, false);
  const has = ({ body }: ShellFunction, line: number): boolean =>
    line >= (body[0]?.line ?? 0) && line <= (body.at(-1)?.line ?? 0);
  const functions = neverCalled(source, commandsIn(source.text)).filter(
    (one) =>
      places.some(({ line }) => has(one, line)) || one.body.some(({ text }) => topicsIn(text.split(/\s+/)).length > 0),
  );
  if (functions.length === 0 || !places.every(({ line }) => functions.some((one) => has(one, line)))) return null;
  const named = functions.slice(0, MAX_NAMED).map(({ name, body }) => `${name} (line ${body[0]?.line})`);
  return `The script never calls ${named.join(', ')}, and adds nothing elsewhere. Add a call at its end, and import it again.`;
}

const MAX_NAMED = 20;
/** Matches a here-document with a quoted delimiter, in which the shell fills in nothing. */
const QUOTED_HERE_DOCUMENT = /<<-?[ \t]*['"](\w+)['"][^]{0,10000}?^[ \t]*\1$/gm;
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

/**
 * Matches a command that adds a stream, consumer or the like from inside a command substitution. Also matches shell
 * comments, so that they can be skipped.
 */
const SUBSTITUTED =
  /(?<!\S)#.*|(?:\$\(|="?`)(?:[^()`\n]|(?<=\\)\n|(?<=\(\s{0,80})\n){0,400}?(?:\b(?:stream|str|consumer|con|kv|object|obj|topic) (?:add|create)\b|--create\b)/g;

/** Reports the commands in `$(…)` that add something. The import follows only the form `NAME=$(nats …)`. */
function substitutedCommands(source: ImportSource, commands: readonly Command[]): Remark[] {
  const read = new Set(commands.filter(({ isCaptured }) => isCaptured).map(({ line, ownLine = line }) => ownLine));
  const text = 'Jetlab does not follow a command inside $(…) or backticks. The design lacks what it adds.';
  return [...source.text.matchAll(SUBSTITUTED)]
    .filter(([match]) => !match.startsWith('#'))
    .map(({ index }) => source.lineAt(index))
    .filter((line) => !read.delete(line))
    .map((line) => leftOut(text, line));
}

/**
 * Returns the line that contains the verb of a command such as `nats stream edit`. Searches the line `first` and its
 * continuation lines.
 */
function lineOfChange(source: ImportSource, first: number, change: string): number {
  const verb = new RegExp(String.raw`\s${change.replace(/.* /, '')}\s`);
  for (let line = first; ; line += 1) {
    if (verb.test(source.textOf(line))) return line;
    if (!source.textOf(line).endsWith('\\')) return first;
  }
}

/**
 * Reports each line that ends with a backslash and trailing blanks, if the next line starts with an option. A shell
 * does not treat that backslash as a line continuation.
 */
function blanksAfterBackslash(source: ImportSource): Remark[] {
  const text = 'Jetlab takes the line as continued. A shell does not, because there is a blank after the backslash.';
  return Array.from(source.text.matchAll(/\\[ \t]+\n[ \t]*-/g), ({ index }) => assumed(text, source.lineAt(index)));
}

/**
 * Reports the lines at which a script switches the `nats` command to different servers.
 *
 * @param firstLine the line at which the first command runs. A variable that is set before this line, outside any
 *   function, applies to all commands and is not a switch
 */
function otherServers(source: ImportSource, firstLine: number): Remark[] {
  const all = Array.from(
    source.text.matchAll(/(?:^|\{)[ \t-]*(?:export )?NATS_(?:URL|CONTEXT)(?:=|: +)(\S+)/gm),
    ({ 1: value, index }) => ({
      value,
      line: source.lineAt(index),
    }),
  );
  if (all.length === 0) return [];
  const inFunctions = withFunctions(scriptLines(source.text)).flatMap((part) => ('body' in part ? part.body : []));
  const isLater = ({ line }: { line: number }): boolean =>
    line > firstLine || inFunctions.some((one) => one.line === line);
  const first = all.findLast((one) => !isLater(one)) ?? all[0];
  const text = 'The script names other servers from here on. The design has everything in one cluster.';
  return all.filter((one) => isLater(one) && one.value !== first?.value).map(({ line }) => assumed(text, line));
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
  const earlier = found.lines.find((read) => read.found === topic);
  const keep = earlier && found.subjects.find(({ subject }) => subject === earlier.became)?.keep;
  if (earlier && keep !== facts.keep)
    found.remarks.push(
      assumed(`${topic} is created twice, with different retention. The design has keep ${keep ?? facts.keep}.`, line),
    );
  found.subject(topic, line, facts, why);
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
