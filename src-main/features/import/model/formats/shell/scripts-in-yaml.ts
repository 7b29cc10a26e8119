import { fields, items, type Fields } from '../../imported-design.ts';
import { assumed, leftOut, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { topicCommandIn } from '../kafka/kafka-command.ts';
import { connectionEnvironment, otherEnvironments } from './connection-variables.ts';
import {
  containerVariables,
  hostVariables,
  interpolate,
  isComposeFile,
  unescapedDollars,
} from './container-variables.ts';
import { linesOfFolded } from './folded-lines.ts';
import { natsCommandIn } from './nats-command.ts';
import { fileNameOf, type Command } from './script-command.ts';
import { commandsIn } from './shell-commands.ts';
import { doubtOfOperator, doubtOfShellArguments } from './shell-doubts.ts';
import { variablesIn } from './shell-variables.ts';
import { commandsOf, quotedCommandsOf } from './shell-words.ts';

/** Matches a text that may have commands that Jetlab imports. */
export const TOOLS = /\b(?:nats|kafka-topics(?:\.sh)?|rpk|topic\W{1,20}create|PartitionCount)\b/;

/** Whether a text names such a tool, other than as a host, or as a part of an address or a path. */
export function namesTool(text: string): boolean {
  return TOOLS.test(text.replaceAll(/\w{1,10}:\/\/[^\s",]*|\bnats[-./:_]\w+|-(?:host|server|url)\W{1,3}nats\b/g, ''));
}

const IMPLIED_TOOLS = ['nats', 'rpk'];

/** The keys that say what a container runs, in the order in which they are joined. */
export const ARGUMENT_KEYS = ['entrypoint', 'command', 'args'];

/**
 * Matches the keys whose text, or list of texts, is known to be run: those of containers, CI systems and script files.
 */
export const SCRIPT_KEYS =
  /(?:^|[._-]|(?<=[a-z]))(?:commands?|args|argv|entrypoint|run|(?:run)?cmds?|scripts?|shell|(?:ba)?sh|exec|inline)$/i;
/** Matches an item of a list of commands that ends a block of earlier items, or the whole script. */
const ENDS_BLOCK = /^\s*(?:fi|done|esac|exit)\b|\bexit 0/;

/** Matches the keys whose text is for people, such as the title of a step. */
const TITLES = /^(?:image|name|desc|description|summary|title|displayName)$/;
/** Matches the keys whose values nothing runs, unless a command refers to them. */
const DATA = /^(?:labels|annotations|env|environment|vars)$/;
/** Matches the keys of Kubernetes labels, one of which is often `run`. */
export const LABELS = /^(?:labels|matchLabels|selector)$/;
/** Matches the keys with which Compose, Ansible and CI systems run a step only sometimes. */
const CONDITIONS = /^(?:if|when|unless|profiles|rules|only|except|condition|preconditions|skip)$/;
/** Matches the keys below which the commands run only on an event, or where a job refers to them. */
const ON_EVENT =
  /^(?:\.[\w-]+|preStop|pre_stop|healthcheck|(?:liveness|readiness|startup)Probe|handlers|rescue|after_failure)$/;

/**
 * Finds the commands in the strings of a YAML or JSON file, such as those of a service, a job, or a ConfigMap with a
 * script. Adds to `remarks` what it had to assume.
 */
export function scriptsIn(source: ImportSource, remarks: Remark[]): Command[] {
  const lines = source.text.split('\n');
  const commands: Command[] = [];
  const environments = new Map<Command, string[]>();
  const isCompose = isComposeFile(source);
  const ofContainers = containerVariables(source);
  // Remove the default from `${NAME:-default}` if a container sets the variable, because the default then does not
  // apply. The import then reports the variable as unknown.
  const asRun = (script: string): string =>
    (isCompose ? interpolate(script) : script).replaceAll(/\$\{(\w+):?-[^{}]*\}/g, (whole, name: string) =>
      ofContainers.has(name) ? `\${${name}}` : whole,
    );
  const addWithoutShell = (command: Command): void => {
    if (isCompose) remarks.push(...unescapedDollars(command.words.join(' '), command.line, source));
    commands.push(isCompose ? { ...command, words: command.words.map(interpolate) } : command);
  };
  const walk = (value: unknown, isUnderCondition: boolean, outerKey = ''): void => {
    if (value === null || typeof value !== 'object') return;
    const start = commands.length;
    const words = wordsIn(value, source);
    const hasBlocks = words.some((item) => !TOOLS.test(item) && ENDS_BLOCK.test(item));
    const isConditional =
      hasBlocks || isUnderCondition || Object.entries(value).some(([key, inner]) => mayPrevent(key, inner));
    const isCommand = addsSomething(words);
    const split = splitCommandIn(fields(value), source);
    remarks.push(...doubtsOfContainer(fields(value), source));
    if (split !== null)
      addWithoutShell({ words: split.words, line: source.lineOf(value, split.key) ?? 1, isConditional });
    if (isCommand) addWithoutShell({ words, line: source.lineOf(value, 0) ?? 1, isConditional });
    else
      for (const [key, inner] of Object.entries(value)) {
        // Compose runs an extension such as `x-init` only where a service refers to it.
        if (isCompose && key.startsWith('x-')) continue;
        if (split !== null && ARGUMENT_KEYS.includes(key)) continue;
        if (key === 'include' ? outerKey === '' : key === 'extends' && 'file' in fields(inner))
          remarks.push(leftOut(`Jetlab did not read the files of ${key}.`, source.lineOf(value, key)));
        if (ARGUMENT_KEYS.includes(key)) {
          const line = source.lineOf(value, key) ?? 1;
          const own = commandIn(inner, source);
          if (isCompose && typeof inner === 'string' && TOOLS.test(inner) && commandsOf(inner).length > 1)
            remarks.push(
              assumed(`Jetlab takes ${key} as a script. Compose does not give it to a shell by itself.`, line),
            );
          // The image's entrypoint, or another field, supplies the name of the tool.
          const tool = IMPLIED_TOOLS.find((name) => !addsSomething(own) && addsSomething([name, ...own]));
          if (tool !== undefined) {
            const doubts = typeof inner === 'string' ? [doubtOfOperator(quotedCommandsOf(inner)[0] ?? [])] : [];
            addWithoutShell({ words: [tool, ...own], line, isConditional, doubts });
            continue;
          }
          const script = own.find((word) => /^\S+\.sh$/.test(word) && !TOOLS.test(fileNameOf(word)));
          if (script !== undefined && !source.text.includes(`${fileNameOf(script)}: |`))
            remarks.push(leftOut(`Jetlab did not read ${script}. Import that file too.`, line));
        }
        if (typeof inner !== 'string')
          walk(inner, isConditional || DATA.test(key) || ON_EVENT.test(key), Array.isArray(value) ? outerKey : key);
        else if (!TITLES.test(key) && TOOLS.test(inner)) {
          const at = source.lineOf(value, Array.isArray(value) ? Number(key) : key) ?? 1;
          const isBlock = /[|>][-+\d]*\s*$/.test(lines[at - 1] ?? '');
          if (isCompose) remarks.push(...unescapedDollars(inner, at, source));
          const before = at - (isBlock ? 0 : 1);
          const own = Array.isArray(value) ? outerKey : key;
          const isScript = own === '' || (SCRIPT_KEYS.test(own) && !LABELS.test(outerKey)) || inner.startsWith('#!');
          const doubt = isScript ? undefined : `Jetlab takes the text of ${own} as run.`;
          const isForShell =
            key === 'command' && /-\w*c$/.test(commandIn(fields(value)['entrypoint'], source).join(' '));
          const script = isCompose && isForShell ? withoutOuterQuotes(inner) : inner;
          const found = commandsIn(asRun(script));
          // A label or an annotation can mention a tool without running it.
          if (!isScript && !found.some(runsTool)) continue;
          // A single word in a list of arguments is no command of its own.
          const isArgument = inner.startsWith('-') || (Number(key) > 0 && ARGUMENT_KEYS.includes(own));
          if (isArgument && !/\S\s+\S/.test(inner)) continue;
          // Compose fills in a variable with a single `$` whatever quotes are around it.
          const filled = isCompose ? hostVariables(inner) : [];
          const isFolded = !/\|[-+\d]*\s*$/.test(lines[at - 1] ?? '');
          const unfolded = isFolded ? linesOfFolded(found, script, lines, before + 1) : new Map<Command, number>();
          for (const one of found) {
            const { line, outerLine = line, ownLine, ...command } = one;
            commands.push({
              ...command,
              literals: (command.literals ?? []).filter(
                (word) => !variablesIn(word).some((name) => filled.includes(name)),
              ),
              doubts: [...(command.doubts ?? []), doubt],
              line: unfolded.get(one) ?? before + line,
              outerLine: before + outerLine,
              ownLine: ownLine && before + ownLine,
              isConditional: isConditional || command.isConditional === true,
            });
          }
        }
      }
    const environment = commands.length > start ? connectionEnvironment(fields(value)) : [];
    for (const command of commands.slice(start))
      environments.set(command, [...(environments.get(command) ?? []), ...environment]);
  };
  for (const document of source.documents) {
    const from = commands.length;
    walk(document, false);
    const doubt = doubtOfDocument(fields(document));
    for (const command of commands.slice(from)) command.doubts = [...(command.doubts ?? []), doubt];
  }
  const adding = commands.filter(({ words }) => natsCommandIn(words) !== null);
  remarks.push(
    ...otherEnvironments(adding.map((one) => ({ line: one.line, environment: environments.get(one) ?? [] }))),
  );
  return commands;
}

/** Compose splits a command into words, so a script for the entrypoint `sh -c` is often in quotes as a whole. */
function withoutOuterQuotes(command: string): string {
  const [, before, double, single] = /^(\s*)(?:"((?:[^"\\]|\\[^])*)"|'([^']*)')\s*$/.exec(command) ?? [];
  return before === undefined ? command : before + (double?.replaceAll(/\\(["$\\])/g, '$1') ?? single);
}

/** Whether a command calls a tool with arguments, directly or through a program such as `docker exec`. */
function runsTool({ words }: Command): boolean {
  const at = words.findIndex((word) => TOOLS.test(word));
  const isCalled = at === 0 || /^(?:docker|podman|kubectl|oc|sudo|ssh|env|timeout)/.test(words[0] ?? '');
  return addsSomething(words) || (isCalled && at >= 0 && words.length > 1);
}

/** Whether a command adds a stream, a consumer, a bucket or a topic. */
export function addsSomething(words: readonly string[]): boolean {
  return (natsCommandIn(words) ?? topicCommandIn(words)) !== null;
}

/** Whether a field can keep the service, job or step that has it from running. */
function mayPrevent(key: string, value: unknown): boolean {
  if (key === 'deploy') return Object.entries(fields(value)).some(([inner, one]) => mayPrevent(inner, one));
  if (/^(?:replicas|scale|parallelism|completions)$/.test(key)) return value !== null && !(Number(value) > 0);
  if (/^(?:suspend|disabled?)$/.test(key)) return value !== false;
  if (key === 'tags') return [value].flat().includes('never');
  return key === 'enabled' ? value !== true : CONDITIONS.test(key);
}

/** Says why the commands of a whole document run only on demand; `undefined` if nothing says so. */
function doubtOfDocument({ version, tasks, scripts, metadata }: Fields): string | undefined {
  const hook = fields(fields(metadata)['annotations'])['helm.sh/hook'];
  if (typeof hook === 'string' && !hook.includes('install'))
    return `Helm runs the command only for ${hook}. Jetlab takes it as run.`;
  const hasTasks = Object.keys(fields(tasks ?? scripts)).length > 0 || (Array.isArray(tasks) && version !== undefined);
  return hasTasks ? 'The command belongs to a task. Jetlab takes every task as run.' : undefined;
}

/**
 * Returns a container's command if the command is split across `entrypoint`, `command` and `args`; otherwise
 * `null`.
 */
function splitCommandIn(container: Fields, source: ImportSource): { words: string[]; key: string } | null {
  const keys = ARGUMENT_KEYS.filter((key) => key in container);
  const [first = [], ...later] = keys.map((key) => commandIn(container[key], source));
  const words = [...first, ...later.flat()];
  const isWholeLater = later.some((part) => natsCommandIn(['nats', ...part]) !== null || topicCommandIn(part) !== null);
  return words.length > first.length && !isWholeLater && addsSomething(words) ? { words, key: keys[0] ?? '' } : null;
}

/** Reports a container whose `entrypoint`, `command` and `args` together may not run its commands. */
function doubtsOfContainer(container: Fields, source: ImportSource): Remark[] {
  const keys = ARGUMENT_KEYS.filter((key) => key in container);
  const words = keys.flatMap((key) => commandIn(container[key], source));
  if (!namesTool(words.join(' '))) return [];
  const doubt = doubtOfShellArguments(words) ?? (keys.length > 1 ? doubtOfProgram(words) : undefined);
  return doubt === undefined ? [] : [assumed(doubt, source.lineOf(container, keys.at(-1) ?? ''))];
}

/** Says that a container gives a command as arguments to a program that is not known to run it. */
function doubtOfProgram([program = '']: readonly string[]): string | undefined {
  if (TOOLS.test(program) || /^(?:(?:ba|da|a|z)?sh|env|tini|dumb-init|)$/.test(fileNameOf(program))) return undefined;
  return `The container gives this to ${program} as arguments. Jetlab takes it as run.`;
}

/** The words of the first command in a text, or the words in a list. */
function commandIn(value: unknown, source: ImportSource): string[] {
  return typeof value === 'string' ? (commandsOf(value)[0] ?? []) : wordsIn(value, source);
}

/** The items of a list as the file spells them; empty if it is no list, or has lists or maps. */
function wordsIn(list: unknown, source: ImportSource): string[] {
  const words = items(list).map((_, at) => source.writtenOf(items(list), at));
  return words.every((word) => word !== null) ? words : [];
}
