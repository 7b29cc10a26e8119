/** The known variables of a script. An array has several values. */
export type Variables = Map<string, string[]>;

/**
 * A marker that temporarily replaces `$` in the arguments of a function call, so that the called function's variables
 * are not expanded inside those arguments.
 */
export const CALLERS_DOLLAR = '\uE001';

const LAST_NAME = new RegExp(String.raw`(?<=[$${CALLERS_DOLLAR}])[A-Za-z_]\w*$`);

/** Matches a prefix of NATS that looks like a variable. */
export const SYSTEM_PREFIX = /(?<!\$)\$(?:JS|KV|O|SYS)\./;

const MAX_TURNS = 1_000;
/** Matches an assignment, and captures its name and value. */
export const ASSIGNED =
  /^\s*(?:export\s+|local\s+|readonly\s+|set\s+|declare\s+(?:-\w+\s+)*)?\$?((?:env:)?\w+)\s?=\s?([^]*)$/;
/** Matches a command substitution or an arithmetic expansion, whose value is known only when the script runs. */
export const COMPUTED = /\$\(|`/;

/** The variables that a command sets: `A=1`, `local a=$1 b=$2`, or `$A = 1` in PowerShell. */
export function assignmentsIn(words: readonly string[]): { name: string; given: string }[] {
  const [first = '', second] = words;
  if (!/^(?:\$?(?:env:)?\w+=|export$|local$|readonly$|set$|declare$)/.test(first) && second !== '=') return [];
  const plain = words.filter((word) => /^\w+=/.test(word));
  // In a batch file, the value of `set` is the rest of the line.
  return (plain.length > 0 && first !== 'set' && second !== '=' ? plain : [words.join(' ')]).flatMap((text) => {
    const [, name = '', given] = ASSIGNED.exec(text) ?? [];
    return given === undefined ? [] : { name, given };
  });
}

/** The values of a `for` loop; `null` if only running the script would show them. */
export function loopValues(words: readonly string[], variables: ReadonlyMap<string, string[]>): string[] | null {
  const values = words.flatMap((word) => expanded(word, variables));
  const [, from = '1', to] =
    /^(?:\$\(|`)seq (?:(\d+) )?(\d+)[)`]$/.exec(values.join(' ')) ??
    /^\{(0|[1-9]\d*)\.\.(0|[1-9]\d*)\}$/.exec(words.join(' ')) ??
    [];
  const length = Number(to) - Number(from) + 1;
  if (length <= MAX_TURNS) return Array.from({ length }, (_, at) => String(Number(from) + at));
  const isOpen = values.some((value) => /[$`]|\{.*(?:\.\.|,).*\}|^[^.]*\*\.\w+$|\/\*/.test(value));
  return isOpen || values.length > MAX_TURNS ? null : values;
}

/** Fills in the known variables of a word. An array gives several words. */
export function expanded(word: string, variables: ReadonlyMap<string, string[]>): string[] {
  const name = /^\$\{?(\w+)(?:\[[@*]\]\})?\}?$/.exec(word)?.[1];
  const values = variables.get(name ?? '');
  // Without `[@]`, bash takes the first item of an array, and zsh takes all.
  if (values !== undefined) return values.length > 1 && !word.includes('[') ? [word] : values;
  let text = word;
  if (/[$%]/.test(word)) for (const [one, [value = '']] of variables) text = withVariable(text, one, value);
  // Use the default value of each `${NAME:-default}`.
  return [text.replaceAll(/\$\{\w+:?-([^{}$]*)\}/g, '$1')];
}

/** Fills in one variable, in the notations of sh, PowerShell and batch files. */
export function withVariable(word: string, name: string, value: string): string {
  if (name === '' || !/[$%]/.test(word)) return word;
  const uses = new RegExp(
    `\\$(?:${name}\\b(?!(?<=\\$env):[A-Za-z_])|\\{${name}(?::-([^{}]*)|-[^{}]*)?\\})|%${name}%`,
    'g',
  );
  // `${NAME:-default}` takes its default for an empty value too.
  return word.replaceAll(uses, (use, usual: string = '', at: number) =>
    delimited(value || usual, word.slice(at + use.length)),
  );
}

/** Puts braces around an unknown variable at the end of a value, if its name would run into the text after it. */
export function delimited(value: string, after: string): string {
  return /^[\w$]/.test(after) ? value.replace(LAST_NAME, '{$&}') : value;
}

/** Sets the variables back to an earlier copy, as at the end of a subshell. */
export function restoreVariables(variables: Variables, earlier: Variables): void {
  variables.clear();
  for (const [name, values] of earlier) variables.set(name, values);
}

/** The names of the variables that a text uses as `$NAME` or `${NAME}`. */
export function variablesIn(text: string): string[] {
  return Array.from(text.matchAll(/\$\{?([A-Za-z_]\w*)/g), ([, name = '']) => name);
}
