import { configIn } from '#features/config/model/config-in.ts';
import { roundedNumbers } from '#features/design/model/text/rounded-numbers.ts';
import { fields, type Fields } from '../../imported-design.ts';
import { reason, remark, type Reason } from '../../remarks/remark.ts';
import { keysAgainIn } from '../../source/repeated-keys.ts';
import type { Surroundings } from '../../source/source.ts';
import { fileNameOf } from './tools.ts';
import { normalPath } from './walk/builtins.ts';
import type { Command } from './walk/shell.ts';
import { known, textOf, UNKNOWN_OUTPUT, type Value } from './walk/value.ts';

/** Matches a program that runs a command on another machine or in another folder. */
const RUNS_ELSEWHERE = /^(?:(?:docker|podman|nerdctl|kubectl)(?:-compose|\.exe)?|oc|ssh|chroot|su)$/;

/** The configuration in a JSON file. */
export interface Content {
  config: Fields;
  /** The parts of the file that `config` lacks or has in another form. */
  problems: Reason[];
}

/** Whether a word is the option `--config`, with or without its value. */
export function isConfigOption(word: string): boolean {
  return /^--config(?:=|$)/.test(word);
}

/** The value of `--config`. */
export function configPathIn(options: readonly string[]): string | undefined {
  const at = options.findIndex(isConfigOption);
  return at < 0 ? undefined : (/=(.*)/.exec(options[at] ?? '')?.[1] ?? options[at + 1] ?? '');
}

/** What a command reads at a path: its input, a file that the script has written, or one of the imported folder. */
export function fileAt(
  path: string,
  { files, input, context, words }: Command,
  around: Surroundings,
): Value | undefined {
  if (/^(?:-|\/dev\/stdin)$/.test(path)) return input;
  // A command in a container reaches a file by another path, so the only file of that name counts too.
  const named = [...files].filter(([other]) => fileNameOf(other) === fileNameOf(path));
  const beside = named.length === 0 ? around.configFile(path) : null;
  const exact = files.get(normalPath(path));
  const value = exact ?? (named.length === 1 ? named[0]?.[1] : beside && known(beside.text));
  const hasMoved = files.has('.') && !path.startsWith('/');
  const isElsewhere = hasMoved || [...context, ...words.map(textOf)].some((word) => RUNS_ELSEWHERE.test(word));
  const isSure = (exact !== undefined || beside?.isAtPath === true) && !isElsewhere;
  return value
    ? [...value, ...(isSure ? [] : [{ text: '', doubt: remark('config-by-name', null, { path }) }])]
    : undefined;
}

/** Reads a file of `--config`, or says why it cannot. */
export function contentOf(file: Value | undefined): Content | Reason {
  if (file === undefined) return reason('config-not-found');
  if (file.includes(UNKNOWN_OUTPUT)) return reason('config-computed');
  // An open number becomes a text, so that only its field is lost.
  const json = file.reduce((before, { text, open }) => before + (open && !endsInText(before) ? `"${text}"` : text), '');
  let whole: unknown;
  try {
    whole = JSON.parse(json);
  } catch {
    return reason('config-no-json');
  }
  const config = fields(configIn(whole));
  const beside = config === whole ? [] : Object.keys(fields(whole)).filter((key) => key !== 'config');
  const parts = [
    ...(Array.isArray(whole) ? ['the list'] : []),
    ...(beside.length > 0 ? [`${beside.join(', ')} beside the config`] : []),
    ...keysAgainIn(json).map(({ key }) => `the earlier ${key}`),
    ...roundedNumbers(json, config).map(({ offset }) => `the last digits of ${/\d+/.exec(json.slice(offset))?.[0]}`),
  ];
  return { config, problems: parts.map((part) => reason('config-part', { part })) };
}

function endsInText(json: string): boolean {
  return json.replaceAll(/\\./g, '').split('"').length % 2 === 0;
}
