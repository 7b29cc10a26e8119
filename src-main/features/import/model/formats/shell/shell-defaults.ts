import { assumed, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { containerVariables, isComposeFile } from './container-variables.ts';
import { withFunctions } from './shell-functions.ts';
import { scriptLines } from './shell-words.ts';

/**
 * Returns a remark for each `${NAME:-default}` in a script. The import assumes the default, although the environment
 * can override it. Skips a connection setting, or a variable of a Compose file, if the design does not depend on it.
 *
 * @param taken the arguments of the imported commands
 * @param changesDesign whether another text gives another design than the source
 */
export function usedDefaults(
  source: ImportSource,
  taken: readonly string[],
  changesDesign: (text: string) => boolean,
): Remark[] {
  const matters = new Map<string, boolean>();
  const isSkipped = (name: string, value: string, variable = name): boolean => {
    if (!isForConnection(name, value) && !isComposeFile(source)) return false;
    const defaults = new RegExp(String.raw`(?<=\$\{${variable}:?-)`, 'g');
    if (!matters.has(variable) && matters.size * source.text.length < MAX_REREAD)
      matters.set(variable, changesDesign(source.text.replaceAll(defaults, '1')));
    return matters.get(variable) === false;
  };
  const outside = withFunctions(scriptLines(source.text)).flatMap((part) => ('body' in part ? [] : part));
  // The script's own arguments are unknown, so `${1:-default}` gets its default. Report that without the value, which
  // can be a password.
  const ofArguments = outside.flatMap(({ text, line }) =>
    [...text.matchAll(/(?:\b(\w+)="?)?\$\{(\d):?-([^{}$]*)\}/g)]
      .filter(([, name = '', at, value = '']) => value !== '' && !isSkipped(name, value, at))
      .map(([, , at]) => assumed(`Argument ${at} of the script is unknown, so Jetlab takes its default.`, line)),
  );
  const ofContainers = containerVariables(source);
  const assigned = new Set(Array.from(source.uncommented.matchAll(ASSIGNED), ([, name, ofLoop]) => name ?? ofLoop));
  const ofVariables = [...source.uncommented.matchAll(WITH_DEFAULT)].flatMap(({ 1: name, 2: value = '', index }) => {
    // Compose knows neither the variables of the container nor those of the script.
    const isOfShell = !isComposeFile(source) || source.text[index - 1] === '$';
    if (name === undefined || (isOfShell && ofContainers.has(name)) || isSkipped(name, value)) return [];
    // In single quotes, the import has not filled it in.
    if (taken.some((word) => word.includes(`\${${name}:-${value}}`))) return [];
    // Do not report an empty default in a `test`, `echo` or `printf`. There it only keeps `set -u` from aborting the
    // script.
    if (value === '' && ONLY_READS.test(source.textOf(source.lineAt(index)))) return [];
    // The value of an inner variable can be a password.
    const plain =
      IS_SECRET.test(name) || value.includes('@')
        ? 'which may be a secret'
        : value.replaceAll(/(\$\{\w+):?-[^{}]*\}/g, '$1}');
    const shown = value === '' ? 'which is empty' : plain;
    const text =
      isOfShell && assigned.has(name)
        ? `Jetlab takes the script's value of ${name} if it can work that out, and otherwise the default, ${shown}.`
        : `${name} has its default, ${shown}.`;
    return assumed(text, source.lineAt(index));
  });
  return [...ofArguments, ...ofVariables];
}

/** How many characters are read again to try other defaults. Further defaults are reported untried. */
const MAX_REREAD = 1_000_000;

/** Matches a variable with a default. It also matches comments, so that the variables in them are skipped. */
const WITH_DEFAULT = /(?<!\S)#.*|\$(?=\{([A-Za-z_]\w*):?-((?:[^{}\n]|\{[^{}\n]*\}){0,400})\})/g;
/**
 * Matches a variable assignment or a `for` variable, except `A=${A:-default}`. Also matches comments, so that they can
 * be skipped.
 */
const ASSIGNED = /(?<!\S)#.*|(?<![\w-])(\w+)=(?!"?\$\{\1:?-)|\bfor (\w+) in\b/g;
const ONLY_READS = /^\s*(?:(?:if|elif|while)\s+)?(?:\[|(?:test|echo|printf)\s)/;
/** Matches the name of a secret variable, whose value the import's report never shows. */
const IS_SECRET = /(?:PASS|PASSWORD|TOKEN|CREDS|SECRET|KEY)$/i;

/** Whether a variable seems to hold a connection setting or a credential: `NATS_USER`, but not `USER_STREAM`. */
function isForConnection(name: string, value: string): boolean {
  const isSetting = /(?:STREAM|CONSUMER|BUCKET|SUBJECTS?|TOPIC|REPLICAS|AGE|TTL|RETENTION|BYTES|MSGS)(?:_NAME|_MS)?$/i;
  return (
    value.includes('://') ||
    (/URL|SERVER|HOST|(?<![A-Z])PORT|USER|PASS|TOKEN|CREDS/i.test(name) && !isSetting.test(name))
  );
}
