import { topicCommandIn } from '../kafka/kafka-command.ts';
import { natsCommandIn } from './nats-command.ts';

/** Matches a builtin that sets variables to values which only running the script would show. */
const SETS_NAMED = /^(?:read|unset|local|typeset|let|mapfile|readarray|getopts|printf)$/;
const DECLARES = /^(?:export|declare|typeset|readonly|local)$/;
/** Matches `NAME+=…`, `NAME[1]=…`, and arithmetic in `((…))`. */
const ALTERED = /(?:^|[\s;(])(\w+)(?:\+|\[[^\]]*\]\+?)=|\(\(([^]*)\)\)/g;
/** Matches `$name += …`, `$name++`, and an assignment after a type or at the start of a block. */
const ALTERED_IN_POWERSHELL = /(?:^(?=\$[\w:]+ ?[-+*/])|[{\]] ?)\$((?:env:)?\w+) ?(?:[-+*/]?=|\+\+|--)/g;
/** Matches `$script:name =`, and in a batch file `set /a NAME=` or a `set` after a condition. */
const SET_INDIRECTLY = /(?:\$(?:script|global):|\bset \/[ap] |[ (]set )(\w+) ?[-+*/]?=/gi;
/** Matches a name in arithmetic that is assigned, incremented or decremented. */
const ASSIGNED_NAME = /(\w+)\s*(?:[-+*/%]?=(?!=)|\+\+|--)|(?:\+\+|--)(\w+)/g;

/** Deletes the variables that a command may change in another way than by a plain assignment. */
export function forgetChanged(words: readonly string[], variables: Map<string, unknown>): void {
  const [name = '', ...given] = withoutAssignments(words);
  if (/^(?:eval|source|\.)$/.test(name) || (DECLARES.test(name) && hasComputedName(given))) variables.clear();
  if (SETS_NAMED.test(name) && (name !== 'printf' || given[0] === '-v')) {
    for (const word of given) variables.delete(/^\w*/.exec(word)?.[0] ?? '');
  }
  for (const pattern of [/\$\{(\w+):?=/g, ALTERED_IN_POWERSHELL, SET_INDIRECTLY])
    for (const [, assigned = ''] of words.join(' ').matchAll(pattern)) variables.delete(assigned);
  for (const [, appended = '', arithmetic = ''] of words.join(' ').matchAll(ALTERED)) {
    variables.delete(appended);
    for (const [, before, after = ''] of arithmetic.matchAll(ASSIGNED_NAME)) variables.delete(before ?? after);
  }
}

/** Whether a command changes the positional parameters. */
export function changesArguments([name, ...given]: readonly string[]): boolean {
  return name === 'shift' || (name === 'set' && (given.includes('--') || /^[^-+][^=]*$/.test(given[0] ?? '')));
}

/**
 * Whether an assignment gives its variable the written value. `A=1 command` sets A for that command alone, `declare -i`
 * evaluates the value, and PowerShell evaluates all but a single text, number or variable.
 */
export function isPlainAssignment(words: readonly string[], written: readonly string[]): boolean {
  const [first = '', second = ''] = words;
  if (first.startsWith('$')) return /^[$\w:]+ ?= ?(?:"[^"]*"|'[^']*'|-?\d+|\$[\w:]+)$/.test(written.join(' '));
  return first.includes('=') ? withoutAssignments(words).length === 0 : !/^-\w*[ilun]/.test(second);
}

/** The variables that a command makes local to its function. */
export function declaredBy([name = '', ...given]: readonly string[]): string[] {
  if (!/^(?:local|declare|typeset)$/.test(name) || given.some((word) => /^-\w*g/.test(word))) return [];
  return given.map((word) => word.split('=')[0] ?? '');
}

/**
 * Deletes the variables that contain an unexpanded `$name`. They refer to the earlier, unknown value of `name`, and
 * must not be expanded with its new value.
 */
export function forgetUsersOf(name: string, variables: Map<string, string[]>): void {
  const uses = (value: string): boolean =>
    [...value.matchAll(/\$\{?((?:env:)?\w+)/g)].some(([, used]) => used === name);
  for (const [other, values] of variables) if (values.some(uses)) variables.delete(other);
}

/**
 * Deletes the variables whose name differs from `name` only in case, because variable names are case-insensitive in
 * PowerShell and cmd.exe.
 */
export function forgetOtherCases(name: string, variables: Map<string, unknown>): void {
  for (const other of variables.keys())
    if (other !== name && other.toLowerCase() === name.toLowerCase()) variables.delete(other);
}

/**
 * Whether the arguments of `export` or the like name variables that are known only at run time, as `$(cat .env)` does.
 */
function hasComputedName(given: readonly string[]): boolean {
  // Check only up to the first `$(` or backtick. Later words can be arguments of the substituted command.
  const last = given.findIndex((word) => /\$\(|`/.test(word));
  return given.slice(0, last < 0 ? undefined : last + 1).some((word) => /^\w*[$`]/.test(word));
}

/** Returns the `command` part of `A=1 B=2 command`. Such assignments apply only to that command. */
export function withoutAssignments(words: readonly string[]): readonly string[] {
  const at = words.findIndex((word) => !/^\w+=/.test(word));
  return at < 0 ? [] : words.slice(at);
}

/** Whether a script or a function has ended before its last line. */
export type Ending = 'no' | 'maybe' | 'yes';

/**
 * Whether a command ends its script or function. A failing exit under a condition does not count, because the import
 * assumes that the script succeeds.
 *
 * @param isCertain whether the command always runs
 */
export function endingOf([name = '', code = '0']: readonly string[], isCertain: boolean): Ending {
  if (name === 'goto' || /^(?:sleep infinity|tail -f)$/.test(`${name} ${code}`)) return 'maybe';
  if (name !== 'exit' && name !== 'return') return 'no';
  // In a batch file, `exit /b` is followed by the routines that the script calls.
  if (isCertain && !code.startsWith('/')) return 'yes';
  return code === '0' || (name === 'return' && !/^\d+$/.test(code)) ? 'maybe' : 'no';
}

/** Matches a command that only prepares the next one. */
const PREPARES = /^(?:cd|echo|export|printf|set|sleep)$/;
/** Matches a tool whose commands are imported, also with a path. */
const TOOL = /(?:^|\/)(?:nats|rpk|kafka-topics(?:\.sh)?)$/;

/**
 * Whether a command before `&&` or `||` may be a real condition, such as `grep -q dev .env`. Commands of `nats`, `rpk`
 * and `kafka-topics` usually are not: the import assumes that they succeed, and after
 * `nats stream info A || nats stream add A` the stream exists either way. They count as conditions only in the forms
 * `… add A || …` and `… info A && …`.
 */
export function mayBeCondition(words: readonly string[], operator = ''): boolean {
  const [name] = withoutAssignments(words);
  if (operator !== '&&' && operator !== '||') return false;
  if (name === undefined || PREPARES.test(name)) return operator === '||';
  if (!words.some((word) => TOOL.test(word))) return true;
  return operator === '||'
    ? (natsCommandIn(words) ?? topicCommandIn(words)) !== null
    : / (?:stream|str|consumer|con|kv) info | (?:--)?describe /.test(words.join(' '));
}

/**
 * If a line opens a block whose commands might not run, returns the text that closes the block. These are a
 * `{ … }` group or a subshell after `&&` or `||`, any other block with a head that Jetlab does not know, and a
 * here-document that is passed to anything but a shell.
 */
export function endOfUncertainBlock(line: string): string | undefined {
  if (/(?:&&|\|\|)\s*\{\s*$/.test(line)) return '}';
  if (/(?:&&|\|\|)\s*\(\s*$/.test(line)) return ')';
  if (/^\s*(?!(?:then|do|else|time)\b)[A-Za-z$][^:\n]*\s\{\s*$/.test(line)) return '}';
  if (/\(\s*\)\s*\(\s*$/.test(line)) return ')';
  if (line.includes('\n') || /(?<![\w.-])(?:ba|da|a|z|s)?sh\b/.test(line)) return undefined;
  return /^[^#]*?(?<!<)<<-?\s*['"]?([A-Za-z_]\w*)/.exec(line)?.[1];
}

/** If a line passes a here-document to another shell, returns its delimiter, and whether that is in quotes. */
export function hereScriptOf(line: string): { end: string; isQuoted: boolean } | undefined {
  const [, quote, end] =
    /^[^#\n]*?(?<![\w.-])(?:ba|da|a|z|s)?sh\s(?:[^#|;\n]*?(?<!<))?<<-?\s*(['"\\]?)([A-Za-z_]\w*)/.exec(line) ?? [];
  return end === undefined ? undefined : { end, isQuoted: quote !== '' };
}

/** How many blocks of a template, such as `{{ if … }}` or `{% for … %}`, a line opens. Negative if it closes them. */
export function templateBlocksIn(line: string): number {
  const words = Array.from(
    line.matchAll(/(?:\{[{%]|%\{)[-~]?\s*(if|for|range|with|end\w*)\b/g),
    ([, word = '']) => word,
  );
  return words.reduce((sum, word) => sum + (word.startsWith('end') ? -1 : 1), 0);
}
