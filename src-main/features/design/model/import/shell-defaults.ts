import { containerVariables, isComposeFile } from './container-variables.ts';
import { assumed, type Remark } from './remark.ts';
import { withFunctions } from './shell-functions.ts';
import { scriptLines } from './shell-words.ts';
import type { ImportSource } from './source.ts';

/**
 * Returns a remark for each `${NAME:-default}` in a script. The import assumes the default, although the environment
 * can override it. Skips variables for secrets. Skips other connection settings, such as a URL or a user name, unless
 * their value appears in the design.
 *
 * @param taken the arguments of the imported commands
 */
export function usedDefaults(source: ImportSource, taken: readonly string[]): Remark[] {
  const tokensOf = (text: string): string => ` ${text.replaceAll(/[\s=,.]+/g, ' ')} `;
  const inDesign = tokensOf(taken.join(' '));
  const isSkipped = (name: string, value: string): boolean =>
    isForConnection(name, value) && !(inDesign.includes(tokensOf(value)) && !IS_SECRET.test(name));
  const outside = withFunctions(scriptLines(source.text)).flatMap((part) => ('body' in part ? [] : part));
  // The script's own arguments are unknown, so `${1:-default}` gets its default. Report that without the value, which
  // can be a password.
  const ofArguments = outside.flatMap(({ text, line }) =>
    [...text.matchAll(/(?:\b(\w+)="?)?\$\{(\d):?-([^{}$]*)\}/g)]
      .filter(([, name = '', , value = '']) => value !== '' && !isSkipped(name, value))
      .map(([, , at]) => assumed(`Argument ${at} of the script is unknown, so Jetlab takes its default.`, line)),
  );
  const ofContainers = containerVariables(source);
  const assigned = new Set(Array.from(source.text.matchAll(ASSIGNED), ([, name, ofLoop]) => name ?? ofLoop));
  const ofVariables = [...source.text.matchAll(WITH_DEFAULT)].flatMap(({ 1: name, 2: value = '', index }) => {
    // Compose knows neither the variables of the container nor those of the script.
    const isOfShell = !isComposeFile(source) || source.text[index - 1] === '$';
    if (name === undefined || (isOfShell && ofContainers.has(name)) || isSkipped(name, value)) return [];
    // In single quotes, the import has not filled it in.
    if (taken.some((word) => word.includes(`\${${name}:-${value}}`))) return [];
    // Do not report an empty default in a `test`, `echo` or `printf`. There it only keeps `set -u` from aborting the
    // script.
    if (value === '' && ONLY_READS.test(source.textOf(source.lineAt(index)))) return [];
    // The value of an inner variable can be a password.
    const shown = value === '' ? 'which is empty' : value.replaceAll(/(\$\{\w+):?-[^{}]*\}/g, '$1}');
    const text =
      isOfShell && assigned.has(name)
        ? `Jetlab takes the script's value of ${name} if it can work that out, and otherwise the default, ${shown}.`
        : `${name} has its default, ${shown}.`;
    return assumed(text, source.lineAt(index));
  });
  return [...ofArguments, ...ofVariables];
}

/** Matches a variable with a default. It also matches comments, so that the variables in them are skipped. */
const WITH_DEFAULT = /(?<!\S)#.*|\$(?=\{([A-Za-z_]\w*):?-((?:[^{}\n]|\{[^{}\n]*\}){0,400})\})/g;
/**
 * Matches a variable assignment or a `for` variable, except `A=${A:-default}`. Also matches comments, so that they can
 * be skipped.
 */
const ASSIGNED = /(?<!\S)#.*|(?<![\w-])(\w+)=(?!"?\$\{\1:?-)|\bfor (\w+) in\b/g;
const ONLY_READS = /^\s*(?:(?:if|elif|while)\s+)?(?:\[|(?:test|echo|printf)\s)/;
/** Matches the name of a secret variable, whose value the import's report never shows. */
const IS_SECRET = /(?:PASS|PASSWORD|TOKEN|CREDS)$/i;

/** Whether a variable seems to hold a connection setting or a credential: `NATS_USER`, but not `USER_STREAM`. */
function isForConnection(name: string, value: string): boolean {
  const isSetting = /(?:STREAM|CONSUMER|BUCKET|SUBJECTS?|TOPIC|REPLICAS|AGE|TTL|RETENTION|BYTES|MSGS)(?:_NAME|_MS)?$/i;
  return (
    value.includes('://') ||
    (/URL|SERVER|HOST|(?<![A-Z])PORT|USER|PASS|TOKEN|CREDS/i.test(name) && !isSetting.test(name))
  );
}
