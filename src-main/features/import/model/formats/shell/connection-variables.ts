import { fields, items, type Fields } from '../../imported-design.ts';
import { assumed, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { LOGIN_VARIABLES } from './nats-command.ts';
import { withFunctions } from './shell-functions.ts';
import { scriptLines } from './shell-words.ts';

const VARIABLE = String.raw`\bNATS_(URL|CONTEXT|${LOGIN_VARIABLES})\b`;
/**
 * Matches a place that sets or unsets a variable with the servers or the login of the `nats` command, in a script or in
 * the environment of a container. Also matches comments, to skip them.
 */
const SETTING = new RegExp(
  String.raw`(?<!\S)#.*|(?<!\$\{?)${VARIABLE}(?:(?:=| = |"?: +|,?\s+value: +)(\S+)|(?<=\bunset [\w ]+))`,
  'g',
);

/** The settings of these variables, in the order of the text. An `unset` has no value. */
export function connectionVariables(source: ImportSource) {
  return [...source.text.matchAll(SETTING)].flatMap(({ 1: name, 2: value, index }) =>
    name === undefined ? [] : { name, value, line: source.lineAt(index) },
  );
}

/**
 * Reports the lines at which a script switches the `nats` command to other servers or another login.
 *
 * @param firstLine the line at which the first command runs. In a script, a variable that is set before this line,
 *   outside any function, applies to all commands and is not a switch
 * @param isYaml if so, a container's environment can stand after its commands
 */
export function switchedConnections(source: ImportSource, firstLine: number, isYaml: boolean): Remark[] {
  const all = connectionVariables(source);
  if (all.length === 0) return [];
  const inFunctions = withFunctions(scriptLines(source.text)).flatMap((part) => ('body' in part ? part.body : []));
  const isLater = ({ line }: { line: number }): boolean =>
    line > firstLine || inFunctions.some((one) => one.line === line);
  const isOfContainer = (line: number): boolean => isYaml && !/\bexport |^\s*NATS_\w+=/.test(source.textOf(line));
  return [...Map.groupBy(all, ({ name }) => name)].flatMap(([name, own]) => {
    const first =
      own.findLast((one) => !isLater(one)) ?? own.find(({ line }) => isOfContainer(line) || line <= firstLine);
    const text = /URL|CONTEXT/.test(name)
      ? 'The script names other servers from here on. The design has everything in one cluster.'
      : 'The script has another login from here on, perhaps of another account. The design has everything in one account.';
    return own.filter((one) => isLater(one) && one.value !== first?.value).map(({ line }) => assumed(text, line));
  });
}

/**
 * Describes the part of a container's or a step's environment that can choose its servers and login. It has only the
 * names of variables, because `switchedConnections` compares their values.
 */
export function connectionEnvironment({ env, environment, env_file: files, envFrom }: Fields): string[] {
  const names = JSON.stringify([env, environment]).match(new RegExp(VARIABLE, 'g')) ?? [];
  const references = items(env)
    .filter((one) => names.some((name) => name === fields(one)['name']))
    .map((one) => fields(one)['valueFrom']);
  return [...names, ...[files, envFrom, references].flat().flatMap((one) => (one ? JSON.stringify(one) : []))];
}

/** Reports the first `nats` command of each container whose environment can lead elsewhere than that of the first. */
export function otherEnvironments(commands: readonly { line: number; environment: readonly string[] }[]): Remark[] {
  const text =
    'This command has another environment than the first, perhaps with other servers or another login. The design has everything in one account.';
  const [, ...others] = Map.groupBy(commands, ({ environment }) =>
    [...new Set(environment)].toSorted().join(),
  ).values();
  return others.map(([first]) => assumed(text, first?.line));
}
