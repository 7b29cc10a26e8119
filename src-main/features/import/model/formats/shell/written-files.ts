import { configIn } from '#features/config/model/config-in.ts';
import { roundedNumbers } from '#features/design/model/text/rounded-numbers.ts';
import { fields, type Fields } from '../../imported-design.ts';
import { keysAgainIn } from '../../source/repeated-keys.ts';
import type { ImportSource } from '../../source/source.ts';
import { natsCommandIn, type NatsCommand } from './nats-command.ts';
import { fileNameOf, type Command } from './script-command.ts';
import { variablesIn } from './shell-variables.ts';

/** Matches a here-document that `cat` writes to a file. The file can be before or after the `<<`. */
const WRITTEN =
  /cat(?<!^[ \t]*#.{0,200})\s*(?:>\s*(\S+)\s*)?<<-?\s*(['"]?)(\w+)['"]?(?:[ \t]*>[ \t]*([^\s>]+))?\n([^]*?)\n\s*\3\n/gm;
/** Matches the file to which a command's output goes. Also matches comments, to skip them. */
const REDIRECTED = /(?<!\S)#.*|>[ \t]*["']?([^\s"';|&>]+)/g;
const NO_FILE = 'its file is not one that Jetlab can identify in the script or beside it';
/** Matches a program that can change or replace a file that its arguments name. */
const EDITS = /^(?:sed|perl|yq|jq|awk|mv|cp|tee|sponge|python3?|node|curl|wget|ln|install|Out-File|Set-Content)$/;

/** Matches a program that runs a command on another machine or in another folder. */
const RUNS_ELSEWHERE =
  /\b(?:(?:docker|podman|nerdctl|kubectl)(?:-compose|\.exe)?|oc|ssh|chroot|su|env -C|sudo -i\w*) |--chdir|^FROM /m;

/** The configuration in a JSON file. */
export interface Content {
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
  /** Whether a command can get another file by `path`, as after a `cd`. */
  mayBeElsewhere?: boolean;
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
  const moves = commands.filter(({ words }) => /^(?:cd|pushd|popd)$/.test(words[0] ?? ''));
  const runsElsewhere = RUNS_ELSEWHERE.test(source.uncommented);
  const written = Array.from(
    source.text.matchAll(WRITTEN),
    ({ 0: whole, 1: before, 2: quote, 4: after, 5: inner = '', index }) => {
      const path = (before ?? after ?? '').replaceAll(/["']/g, '');
      const line = source.lineAt(index);
      const name = fileNameOf(path);
      const lastLine = source.lineAt(index + whole.length - 1);
      return {
        name,
        path,
        line,
        lastLine,
        isSure: sure.has(line),
        mayBeElsewhere:
          runsElsewhere ||
          (!path.startsWith('/') && moves.some((later) => later.line > line)) ||
          variablesIn(path).some((variable) => source.uncommented.split(new RegExp(`\\b${variable}=`)).length > 2) ||
          !isWrittenFirst(name, line, commands),
        editor: editorOf(name),
        content: jsonIn(quote ? inner : asExpanded(inner)),
      };
    },
  );
  const paths = new Set(commands.flatMap(({ words }) => configPathIn(natsCommandIn(words)?.options ?? []) ?? []));
  const beside = [...paths].flatMap((path): WrittenFile | [] => {
    const name = fileNameOf(path);
    if (written.some((file) => file.name === name)) return [];
    const [place, editor] = [{ name, path, line: 0, lastLine: 0, isSure: true }, editorOf(name)];
    if (editor !== undefined) return { ...place, editor, content: null };
    const isShared = [...paths].some((other) => other !== path && fileNameOf(other) === name);
    const file = isShared ? null : source.around.configFile(path);
    if (file === null) return [];
    // The commands of a YAML file run in a container or on a build server.
    const isHere = moves.length === 0 && !runsElsewhere && typeof source.documents[0] !== 'object';
    return { ...place, editor, content: jsonIn(file.text), mayBeElsewhere: !file.isAtPath || !isHere };
  });
  return [...written, ...beside];
}

/** Whether the command in this line always writes its file, and the first `cat` comes before its first use. */
function isWrittenFirst(name: string, line: number, commands: readonly Command[]): boolean {
  const writers = commands.filter(({ words }) => words[0] === 'cat');
  const first = commands.find((command) => writers.includes(command) || configNameOf(command) === name);
  return first === writers[0] && !writers.some((own) => (own.ownLine ?? own.line) === line && own.isConditional);
}

function configNameOf({ words }: Command): string {
  return fileNameOf(configPathIn(natsCommandIn(words)?.options ?? []) ?? '');
}

/**
 * The text of a here-document without quotes, after the shell has read its backslashes. Its variables get braces, so
 * that `$JS.API` does not pass as a subject of NATS.
 */
function asExpanded(text: string): string {
  return text.replaceAll(/\\([\\$`\n])|\$([A-Za-z_]\w*|[$!-](?![\w{]))/g, (_, escaped = '', variable?: string) =>
    variable === undefined ? String(escaped).trim() : `\${${variable}}`,
  );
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
      ...(beside.length > 0 ? [`${beside.join(', ')} beside the config in its file`] : []),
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
  return commands.some((command) => configNameOf(command) === file.name);
}

/** The value of `--config`. */
export function configPathIn(options: readonly string[]): string | undefined {
  const at = options.findIndex(isConfigOption);
  return at < 0 ? undefined : (/=(.*)/.exec(options[at] ?? '')?.[1] ?? options[at + 1]);
}

/** Whether a word is the option `--config`, with or without its value. */
export function isConfigOption(word: string): boolean {
  return /^--config(?:=|$)/.test(word);
}

/** Whether a line is in the JSON that a script writes to a file, or ends a here-document, and so is no command. */
export function isInJson({ content, line: first, lastLine }: WrittenFile, line: number): boolean {
  return line > first && (content === null ? line === lastLine : line <= lastLine);
}

/**
 * Returns the JSON content of a file that the script writes, as it is when the command at `line` reads the file. If the
 * content is unknown, returns the reason as a string.
 */
export function contentOf(path: string, line: number, files: readonly WrittenFile[]): Content | string {
  if (/^(?:-$|\/dev\/|\/proc\/)/.test(path)) return 'its file is the standard input or the output of a command';
  const named = files.filter(({ name }) => name !== '' && name === fileNameOf(path));
  // A command in a container reaches a file by another path, so the path counts only among files of one name.
  const versions = named.filter((file) => named.length === 1 || isSamePath(file.path, path));
  if (named.length > 1 && (versions.length === 0 || !versions.every(({ isSure }) => isSure)))
    return 'its file, which the script writes in several places';
  const file = versions.findLast((version) => versions.length === 1 || version.line <= line);
  if (file?.editor !== undefined) return `its file, which ${file.editor} may change`;
  return file === undefined ? NO_FILE : (file.content ?? 'its file is not JSON as it is written');
}

/** Says so if the `--config` of a command may be another file than the one of that name that Jetlab has read. */
export function doubtOfConfig({ options, before }: NatsCommand, files: readonly WrittenFile[]): string | undefined {
  const path = configPathIn(options) ?? '';
  const named = files.filter(({ name, content }) => name !== '' && name === fileNameOf(path) && content !== null);
  const isHere = !RUNS_ELSEWHERE.test(`${before.join(' ')} `);
  const isSame = named.some((file) => isSamePath(file.path, path) && !file.mayBeElsewhere);
  if (named.length === 0 || (isHere && isSame)) return undefined;
  return `Jetlab finds ${path} by its name. The command may get another file: an earlier one, or one of another folder or machine.`;
}

function isSamePath(one: string, other: string): boolean {
  return one.replace(/^\.\//, '') === other.replace(/^\.\//, '');
}
