import { fnv1a } from '#domain/subject/transform/partition.ts';
import { consumerName } from '#features/design/model/document.ts';
import { Found } from '../../found.ts';
import type { ImportFormat, PartialImport } from '../../imported-design.ts';
import { definitionsIn } from '../../remarks/definitions.ts';
import { assumed, leftOut, type Remark } from '../../remarks/remark.ts';
import { plainDocuments } from '../../source/further-documents.ts';
import { ImportSource } from '../../source/source.ts';
import { topicChangeIn, topicCommandIn, topicsIn } from '../kafka/kafka-command.ts';
import { namesBesideCommands } from '../named-values/named-values.ts';
import { AddedAssets } from './added-assets.ts';
import { AddedTopics } from './added-topics.ts';
import { connectionVariables, switchedConnections } from './connection-variables.ts';
import { lineInChain } from './folded-lines.ts';
import { natsChangeIn, natsCommandIn } from './nats-command.ts';
import { otherCommands, printedFiles } from './other-commands.ts';
import type { Command } from './script-command.ts';
import { scriptsIn, TOOLS } from './scripts-in-yaml.ts';
import { commandsIn } from './shell-commands.ts';
import { complexLines, unfollowedConstructs, unfollowedOnWindows } from './shell-constructs.ts';
import { usedDefaults } from './shell-defaults.ts';
import { uncalledFunctions, type ShellFunction } from './shell-functions.ts';
import { scriptLines } from './shell-words.ts';
import { isJustfile, takenTasks } from './tasks.ts';
import { unreadTexts } from './unread-texts.ts';
import { unusedConfigs } from './unused-configs.ts';
import { withShQuotes } from './windows-syntax.ts';
import { filesIn, isInJson, writesConfig } from './written-files.ts';

/**
 * Imports the commands in a script, or in a file that contains one, such as a Compose file: `nats stream add`, `nats
 * consumer add`, `nats kv add`, and the tools that create Kafka topics. Expands variables, and loops over a list of
 * words.
 */
export const importCommands: ImportFormat = (source) =>
  readCommands(source, (taken, { design, lines }) =>
    usedDefaults(source, taken, (text) => {
      const other = readCommands(new ImportSource(text, source.name, null, {}, source.around), () => []);
      return JSON.stringify([other?.design, other?.lines]) !== JSON.stringify([design, lines]);
    }),
  );

/** @param ofDefaults returns the remarks on defaults of variables, given the arguments of the imported commands */
function readCommands(
  source: ImportSource,
  ofDefaults: (taken: string[], read: PartialImport) => Remark[],
): PartialImport | null {
  if (!TOOLS.test(source.text)) return null;
  const found = new Found();
  const isYaml = typeof source.documents[0] === 'object' && !/^#!.*sh\b/.test(source.text) && !isJustfile(source);
  const entries = isYaml ? scriptsIn(source, found.remarks) : commandsIn(withShQuotes(source.text));
  const commands = entries.filter(({ isComplex }) => !isComplex);
  const files = filesIn(source, commands);
  const assets = new AddedAssets(source, files, found);
  const topics = new AddedTopics(found);
  const others: Command[] = [];
  const followed: number[] = [];
  const lines = source.text.split('\n');
  for (const written of commands.filter(({ line }) => !files.some((file) => file.content && isInJson(file, line)))) {
    const { words, ownLine, isUnfollowed, isUnreached } = written;
    const line = lineInChain(written, lines);
    const command = natsCommandIn(words);
    const ofKafka = topicCommandIn(words);
    const change = command === null ? (natsChangeIn(words) ?? topicChangeIn(words)) : null;
    if (ownLine !== undefined && (command ?? change) !== null) followed.push(ownLine);
    if (isUnfollowed) {
      found.remarks.push(
        leftOut(`Jetlab does not follow ${words[0]} in a subshell. The design lacks what it adds.`, line),
      );
    } else if (isUnreached) {
      const shown = command === null ? (change ?? topicsIn(words).join(', ')) : `nats ${command.is} add`;
      if (shown !== '') found.leftOut(shown, line, 'It never runs, because of an exit or a return before it.');
    } else if (command !== null && words.includes('xargs')) {
      found.leftOut(`nats ${command.is} add`, line, 'Jetlab cannot work out the arguments that xargs gives it.');
    } else if (change !== null) {
      const at = ownLine === undefined ? lineOfChange(source, line, change) : line;
      found.remarks.push(leftOut(`Jetlab does not follow ${change}. The design lacks what it changes.`, at));
    } else if (command !== null) assets.add(written, command, line);
    else if (ofKafka !== null) topics.add(written, ofKafka, line);
    else if (words[0] !== 'cat' || !writesConfig(line, files, commands)) others.push({ ...written, line });
  }
  topics.addDescribed(lines);
  if (found.lines.length === 0) return null;

  const { streams, consumers } = assets;
  const result = () => found.withConfigs('Commands', source.name, streams, consumers);
  const names = [...streams.map(({ name }) => name), ...consumers.map(consumerName)];
  found.remarks.push(...substitutedCommands(source, commands), ...unusedConfigs(source, commands, names));
  found.remarks.push(
    ...(isYaml ? [] : takenTasks(source, found.lines)),
    ...ofDefaults([...assets.arguments, ...topics.names], result()),
    ...unfollowedConstructs(source),
    ...unfollowedOnWindows(source),
    ...switchedConnections(source, assets.firstLine, isYaml),
    ...blanksAfterBackslash(source),
    ...assets.defaults.remarks(),
  );
  for (const { name, body } of neverCalled(source, commands)) {
    found.remarks.push(leftOut(`The script never calls ${name}. The design lacks what it adds.`, body[0]?.line));
    followed.push(...body.map(({ line }) => line));
  }
  found.remarks.push(...topics.remarks(), ...otherCommands(others, files), ...printedFiles(source));
  found.remarks.push(...complexLines(source, entries, found));
  const variables = connectionVariables(source).map(({ name, value }) => [name, value]);
  const read = result();
  const remarks = [...read.remarks];
  if (isYaml) {
    remarks.push(...namesBesideCommands(source, read.design), ...plainDocuments(source));
    const known = new Set([...read.lines, ...remarks].map(({ line }) => line));
    remarks.push(
      ...unreadTexts(
        source,
        known,
        commands.flatMap(({ words }) => words),
      ),
    );
  }
  return {
    ...read,
    remarks,
    followed,
    connection: fnv1a(JSON.stringify([assets.connections, topics.brokers, variables])),
  };
}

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
  const uncalled = neverCalled(source, commandsIn(source.text));
  const functions = uncalled.filter(
    (one) =>
      places.some(({ line }) => has(one, line)) || one.body.some(({ text }) => topicsIn(text.split(/\s+/)).length > 0),
  );
  if (functions.length === 0 || !places.every(({ line }) => functions.some((one) => has(one, line)))) return null;
  const named = uncalled.slice(0, MAX_NAMED).map(({ name, body }) => `${name} (line ${body[0]?.line})`);
  return `The script never calls ${named.join(', ')}. Add a call at its end, and import it again.`;
}

const MAX_NAMED = 20;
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
  return [...source.uncommented.matchAll(SUBSTITUTED)]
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

/** Imports the commands in the strings of a YAML file, such as a Compose file. */
export const importCommandsInYaml: ImportFormat = (source) =>
  typeof source.documents[0] === 'object' ? importCommands(source) : null;

/**
 * Imports a file that is only a script. Skips Markdown pages, because they can have other content beside their
 * commands.
 */
export const importScript: ImportFormat = (source) =>
  /^```|^\|?\s*:?-+:?\s*\|/m.test(source.text) ? null : importCommands(source);
