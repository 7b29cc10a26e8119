import { CALLERS_DOLLAR, delimited } from './shell-variables.ts';
import { commandsOf, startsAfterSemicolon, type ScriptLine } from './shell-words.ts';

/** A function of a script. Its body is read at each call, because the values of its variables are known only then. */
export interface ShellFunction {
  name: string;
  body: ScriptLine[];
  /** Whether the definition may not run, as in a branch of an `if`. */
  isConditional?: boolean;
}

const HEAD = /^(\s*)(?:function\s+([\w:.-]+)\s*(?:\(\s*\))?|([\w:-]+)\s*\(\s*\))\s*(?:\{(.*))?$/;
/** Matches a line that ends with a closing brace, or has further commands after it. */
const CLOSED = /^(|.*[;\s])\}\s*(?:;(.*)|#.*)?$/;

/** Returns the lines of a script, with the lines of each function definition replaced by one `ShellFunction`. */
export function withFunctions(script: readonly ScriptLine[]): (ScriptLine | ShellFunction)[] {
  const lines = script.flatMap(splitBeforeFunctions);
  const parts: (ScriptLine | ShellFunction)[] = [];
  for (let at = 0; at < lines.length; at += 1) {
    const own = lines[at] as ScriptLine;
    const [, indent = '', long, short, rest = ''] = HEAD.exec(own.text) ?? [];
    const name = long ?? short;
    if (name === undefined) {
      parts.push(own);
      continue;
    }
    const end = CLOSED.test(rest) ? at : lastLineOf(lines, at, indent.length);
    const body = [{ ...own, text: rest }, ...lines.slice(at + 1, end + 1)];
    const last = body.pop() as ScriptLine;
    const [, inside = last.text, after = ''] = CLOSED.exec(last.text) ?? [];
    parts.push({ name, body: [...body, { ...last, text: inside }] }, { ...last, text: after });
    at = end;
  }
  return parts;
}

/**
 * Splits `command; name() { … }` into two lines with the same line number, because a function is recognized only at the
 * start of a line.
 */
function splitBeforeFunctions(whole: ScriptLine): ScriptLine[] {
  const { text, line } = whole;
  if (!/\(\s*\)|\bfunction\s/.test(text)) return [whole];
  const starts = [0, ...startsAfterSemicolon(text).filter((at) => HEAD.test(text.slice(at)))];
  const indent = /^\s*/.exec(text)?.[0] ?? '';
  return starts.map((at, i) => ({ text: indent + text.slice(at, starts[i + 1]).trimStart(), line }));
}

/**
 * Returns the index of the line that closes the function that starts at `head`. A `}` that is indented more than `head`
 * usually closes only a group inside the function, as in `a || { … }`.
 */
function lastLineOf(lines: readonly ScriptLine[], head: number, indent: number): number {
  let indented: number | undefined;
  for (let at = head + 1; at < lines.length; at += 1) {
    const text = lines[at]?.text ?? '';
    const depth = text.search(/\S/);
    if (depth <= indent && text[depth] === '}') return at;
    if (depth <= indent && HEAD.test(text)) break;
    if (CLOSED.test(text)) indented ??= at;
    at = endOfHereDocument(lines, at);
  }
  return indented ?? head;
}

/** Returns the index of the line that ends the here-document which starts at `start`; `start` if there is none. */
function endOfHereDocument(lines: readonly ScriptLine[], start: number): number {
  const [, delimiter] = /(?<!<)<<-?\s*['"\\]?([A-Za-z_][\w-]*)/.exec(lines[start]?.text ?? '') ?? [];
  if (delimiter === undefined) return start;
  const end = lines.findIndex(({ text }, at) => at > start && text.trim() === delimiter);
  return Math.max(start, end);
}

/** Returns the local variables of a function, and whether the function has a `return` that can end it early. */
export function scopeOf({ body }: ShellFunction): { locals: Set<string>; canReturn: boolean } {
  const commands = body.flatMap(({ text }) => commandsOf(text));
  const declared = commands.filter((words) => words.some((word) => /^(?:local|declare|typeset)$/.test(word)));
  return {
    locals: new Set(declared.flat().map((word) => word.split('=')[0] ?? '')),
    canReturn: commands.some((words) => words.includes('return')),
  };
}

/** Whether a function sets a variable of its caller, by an assignment, a loop or `read`. */
export function setsVariable(called: ShellFunction, name: string): boolean {
  return !scopeOf(called).locals.has(name) && called.body.some(({ text }) => isSetIn(text, name));
}

/** Whether a command sets or unsets a variable. */
export function isSetIn(text: string, name: string): boolean {
  if (!/^\w+$/.test(name)) return false;
  return new RegExp(String.raw`(?:^|[\s;])(?:${name}\+?=|(?:for|unset|read(?: -?\w+)*) ${name}\b)`).test(text);
}

/** Matches the name of a command at the start of a command substitution or a process substitution. */
const IN_SUBSTITUTION = /(?:[$<]\(|`)\s*(?:\w+=\S*\s+)*([\w-]+)(?![\w=-])/g;
const ADDS = /\b(?:add|create)\b/;

/**
 * Returns the functions that may add a stream or a topic but are never called: their name occurs only in their
 * definition.
 */
export function uncalledFunctions(lines: readonly ScriptLine[]): ShellFunction[] {
  const words = lines.flatMap(({ text }) => text.match(/[\w-]+(?:(?:::?|\.)[\w-]+)*/g) ?? []);
  return withFunctions(lines)
    .filter((part) => 'body' in part)
    .filter(
      ({ name, body }) => body.some(({ text }) => ADDS.test(text)) && words.indexOf(name) === words.lastIndexOf(name),
    );
}

/** Returns the functions that a line calls inside `$(…)`, `<(…)` or backticks, and that may add a stream or a topic. */
export function hiddenCallsIn(line: string, functions: ReadonlyMap<string, ShellFunction>): string[] {
  const adds = (name: string, seen: Set<string>): boolean => {
    if (seen.has(name) || !functions.has(name)) return false;
    seen.add(name);
    const body = (functions.get(name)?.body ?? []).map(({ text }) => text).join('\n');
    return ADDS.test(body) || (body.match(/[\w-]+/g) ?? []).some((word) => adds(word, seen));
  };
  return [...line.matchAll(IN_SUBSTITUTION)].flatMap(([, name = '']) => (adds(name, new Set()) ? name : []));
}

/** Returns the functions that may add something, and that a command such as `xargs bash -c 'add …'` starts. */
export function handedOnCallsIn(words: readonly string[], functions: ReadonlyMap<string, ShellFunction>): string[] {
  if (!words.some((word) => /^(?:xargs|parallel|(?:\S*\/)?(?:ba)?sh)$/.test(word))) return [];
  return words.slice(1).flatMap((word) => hiddenCallsIn(`$(${word}`, functions));
}

/** Substitutes a function's arguments for `$1`, `$@` and the like in a word. */
export function withArguments(word: string, given: readonly string[]): string[] {
  if (word === '$@' || word === '$*') return [...given];
  const slice = /^\$\{@(?::([1-9]))?\}$/.exec(word);
  if (slice !== null) return given.slice(Number(slice[1] ?? 1) - 1);
  return [
    word.replaceAll(
      /\$([1-9])|\$\{([1-9])(?:(:?)-((?:[^{}]|\{[^{}]*\})*)|:?\?[^{}]*)?\}/g,
      (use, bare?: string, braced?: string, colon?: string, usual: string = '', at: number = 0) => {
        const argument = given[Number(bare ?? braced) - 1];
        // `${1:?}` ends the script if the argument is missing, so it has no value.
        if (!argument && /^\$\{\d:?\?/.test(use)) return use;
        // An empty argument gets the default with `${1:-x}`, but not with `${1-x}`.
        return delimited((colon ? argument || undefined : argument) ?? usual, word.slice(at + use.length));
      },
    ),
  ];
}

/**
 * Expands each `${1:+text}` in a line: to `text` if the function received that argument, and otherwise to an empty
 * string.
 */
export function withAlternatives(line: string, given: readonly string[]): string {
  return line.replaceAll(/'[^']*'|\$\{([1-9]):\+((?:[^{}]|\{\w+\})*)\}/g, (whole, at?: string, text: string = '') => {
    const argument = given[Number(at) - 1] ?? '';
    // An argument with an unknown variable in it may be empty.
    return at === undefined || argument.includes(CALLERS_DOLLAR) ? whole : argument === '' ? '' : text;
  });
}
