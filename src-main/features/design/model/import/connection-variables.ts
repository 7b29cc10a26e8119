import { assumed, type Remark } from './remark.ts';
import { withFunctions } from './shell-functions.ts';
import { scriptLines } from './shell-words.ts';
import type { ImportSource } from './source.ts';

/**
 * Matches a place that sets or unsets a variable with the servers or the login of the `nats` command, in a script or in
 * the environment of a container. Also matches comments, to skip them.
 */
const SETTING =
  /(?<!\S)#.*|(?<!\$\{?)\bNATS_(URL|CONTEXT|USER|CREDS|NKEY|JWT|TOKEN|CERT)\b(?:(?:=| = |"?: +|,?\s+value: +)(\S+)|(?<=\bunset [\w ]+))/g;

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
  return [...Map.groupBy(all, ({ name }) => name)].flatMap(([name, own]) => {
    const first = own.findLast((one) => !isLater(one)) ?? own.find(({ line }) => isYaml || line <= firstLine);
    const text = /URL|CONTEXT/.test(name)
      ? 'The script names other servers from here on. The design has everything in one cluster.'
      : 'The script has another login from here on, perhaps of another account. The design has everything in one account.';
    return own.filter((one) => isLater(one) && one.value !== first?.value).map(({ line }) => assumed(text, line));
  });
}
