import { fields, type Fields } from './imported-design.ts';
import { commandsOf, scriptLines, withDollars } from './shell-words.ts';

/** The words of a command, and its line number in the script. */
export interface Command {
  words: string[];
  line: number;
  /** Whether it runs only under a condition, as in a branch of an `if`. */
  isConditional?: boolean;
}

/** The last part of a path. */
export function fileNameOf(path: string): string {
  return path.split('/').at(-1) ?? '';
}

/** Finds the JSON files that a script itself writes, and returns their content by name. */
export function filesIn(text: string): Map<string, Fields> {
  const files = new Map<string, Fields>();
  for (const [, path = '', , inner = ''] of text.matchAll(
    /cat\s*>\s*(\S+)\s*<<-?\s*['"]?(\w+)['"]?\n([^]*?)\n\s*\2\n/g,
  )) {
    try {
      files.set(fileNameOf(path.replaceAll(/["']/g, '')), fields(JSON.parse(inner)));
    } catch {
      // The file is not JSON, so ignore it.
    }
  }
  return files;
}

const MAX_TURNS = 1_000;
/** Matches a command inside a string argument of another command, as in `sh -c "nats stream add …"`. */
const INNER = /(?:^|\s)(?:\S*\/)?(?:nats|rpk|kafka-topics(?:\.sh)?)\s/;
const ASSIGNED = /^\s*(?:export\s+|local\s+|readonly\s+|set\s+|declare\s+(?:-\w+\s+)*)?\$?(?:env:)?(\w+)\s?=\s?([^]*)$/;
const FUNCTION = /^\s*(?:function\s+([\w-]+)\s*(?:\(\s*\))?|([\w-]+)\s*\(\s*\))\s*(?:\{(.*))?$/;

/** Matches a command that prints its arguments, so a `nats …` among them does not run. */
const PRINTS = /^@?(?:echo|printf|Write-Host|Write-Output)$/i;
/** Matches `NAME+=…`, `((NAME++))` and `((NAME += …))`. */
const ALTERED = /(?:^|[\s;(])(\w+)(?:\s*\+=|\+\+)/g;
const KEYWORD = /^(?:do|then|else|\{|sudo|time|exec|!|if|elif|while|until)$/;
/** Matches a command substitution or an arithmetic expansion, whose value is known only when the script runs. */
const COMPUTED = /\$\(|`/;
/** A loop whose values are unknown. Its commands are listed once, with its variable unset. */
const UNKNOWN_LOOP: Omit<Block, 'from'> = { is: 'loop', name: '', values: [''] };

/** A loop or a function. Its commands start at the index `from`. */
interface Block {
  is: 'loop' | 'function';
  name: string;
  values: string[];
  from: number;
}

/**
 * The commands of a script for sh, PowerShell or Windows, as far as they are known without running it. Handles quotes,
 * continued lines, functions, variables with a plain value, and loops over words or a range of numbers. A variable that
 * is set under a condition, or by another command, stays in the words as it is written.
 */
export function commandsIn(text: string): Command[] {
  return expandedCommands(text, new Map())
    .map((command) => ({ ...command, words: command.words.map(withDollars) }))
    .map((command) =>
      PRINTS.test(command.words[0] ?? '') ? { ...command, words: command.words.slice(0, 1) } : command,
    );
}

function expandedCommands(text: string, variables: Map<string, string[]>): Command[] {
  const commands: Command[] = [];
  const functions = new Map<string, Command[]>();
  const blocks: Block[] = [];
  /** How many `if` and `case` statements are open. */
  let conditions = 0;
  const end = (is: Block['is']): void => {
    if (blocks.at(-1)?.is !== is) return;
    const { name, values, from } = blocks.pop() as Block;
    const body = commands.splice(from);
    if (is === 'function') functions.set(name, body);
    else
      for (const value of values)
        for (const command of body)
          commands.push({ ...command, words: command.words.map((word) => withVariable(word, name, value)) });
  };
  const add = (words: readonly string[], line: number, isConditional: boolean): void => {
    const [name = '', ...given] = words;
    const called = functions.get(name);
    if (called !== undefined && commands.length < MAX_TURNS * 10) {
      for (const command of called)
        commands.push({
          line,
          words: command.words.flatMap((word) => withArguments(word, given)),
          isConditional: isConditional || command.isConditional === true,
        });
      return;
    }
    const inner = PRINTS.test(name) ? undefined : words.find((word, at) => at > 0 && INNER.test(word));
    if (inner === undefined) commands.push({ line, words: [...words], isConditional });
    else
      for (const command of expandedCommands(withDollars(inner), variables))
        commands.push({
          ...command,
          line: line + command.line - 1,
          isConditional: isConditional || command.isConditional === true,
        });
  };
  for (const { text: whole, line } of scriptLines(text)) {
    const [, long, short, rest = ''] = FUNCTION.exec(whole) ?? [];
    const isFunction = (long ?? short) !== undefined;
    if (isFunction) blocks.push({ is: 'function', name: long ?? short ?? '', values: [], from: commands.length });
    const [, variable = '', value] = ASSIGNED.exec(whole) ?? [];
    const list = /^\(([^]*)\)\s*$/.exec(value ?? '')?.[1];
    if (list !== undefined) {
      if (conditions > 0 || COMPUTED.test(list)) variables.delete(variable);
      else variables.set(variable, commandsOf(list).flat());
      continue;
    }
    let isAfterTest = false;
    for (const words of commandsOf(isFunction ? rest : whole)) {
      // Ask before the keywords are counted, because the command right after an `if` always runs.
      const isConditional = conditions > 0 || isAfterTest;
      isAfterTest ||= /^(?:\[\[?|test)$/.test(words[0] ?? '');
      for (; KEYWORD.test(words[0] ?? ''); words.shift()) {
        if (words[0] === 'while' || words[0] === 'until') blocks.push({ ...UNKNOWN_LOOP, from: commands.length });
        if (words[0] === 'if') conditions += 1;
      }
      if (words[0] === 'case') conditions += 1;
      if (words[0] === 'fi' || words[0] === 'esac') conditions = Math.max(0, conditions - 1);
      // Drop the pattern of a `case` branch, such as `prod)`, which precedes the branch's first command.
      if (conditions > 0 && /^[^$(=]*\)$/.test(words[0] ?? '')) words.shift();
      const [first = '', second = '', third = ''] = words;
      for (const [, name = ''] of words.join(' ').matchAll(ALTERED)) variables.delete(name);
      const assignments = assignmentsIn(words);
      if (first === 'for' || first === 'select') {
        const values = third === 'in' && first === 'for' ? loopValues(words.slice(3), variables) : null;
        variables.delete(second);
        blocks.push({ ...UNKNOWN_LOOP, ...(values && { name: second, values }), from: commands.length });
      } else if (first === 'read' || first === 'unset') for (const word of words) variables.delete(word);
      else if (first === 'done') end('loop');
      else if (first === '}') end('function');
      else if (assignments.length > 0 && !words.some((word) => /(?:^|\/)nats$/.test(word))) {
        for (const { name, given } of assignments) {
          const isSure = conditions === 0 && !/&&|\|\|/.test(whole.slice(0, whole.indexOf(`${name}=`) + 1));
          const assigned = expanded(given, variables).join(' ');
          if (isSure && !COMPUTED.test(given)) variables.set(name, [assigned]);
          // The new value is uncertain, so forget the variable, unless it already has that same value.
          else if (variables.get(name)?.[0] !== assigned) variables.delete(name);
        }
      } else if (words.length > 0) {
        add(
          words.filter((word) => word !== '}').flatMap((word) => expanded(word, variables)),
          line,
          isConditional,
        );
        if (words.at(-1) === '}') end('function');
      }
    }
  }
  return commands;
}

/** The variables that a command sets: `A=1`, `local a=$1 b=$2`, or `$A = 1` in PowerShell. */
function assignmentsIn(words: readonly string[]): { name: string; given: string }[] {
  const [first = '', second] = words;
  if (!/^(?:\w+=|export$|local$|readonly$|set$|declare$)/.test(first) && second !== '=') return [];
  const plain = words.filter((word) => /^\w+=/.test(word));
  return (plain.length > 1 ? plain : [words.slice(0, 4).join(' ')]).flatMap((text) => {
    const [, name = '', given] = ASSIGNED.exec(text) ?? [];
    return given === undefined ? [] : { name, given };
  });
}

/** The values of a `for` loop; `null` if only running the script would show them. */
function loopValues(words: readonly string[], variables: ReadonlyMap<string, string[]>): string[] | null {
  const values = words.flatMap((word) => expanded(word, variables));
  const [, from = '1', to] =
    /^(?:\$\(|`)seq (?:(\d+) )?(\d+)[)`]$/.exec(values.join(' ')) ??
    /^\{(0|[1-9]\d*)\.\.(\d+)\}$/.exec(values.join(' ')) ??
    [];
  const length = Number(to) - Number(from) + 1;
  if (length <= MAX_TURNS) return Array.from({ length }, (_, at) => String(Number(from) + at));
  const isOpen = values.some((value) => /[$`]|\{.*(?:\.\.|,).*\}|^[^.]*\*\.\w+$|\/\*/.test(value));
  return isOpen || values.length > MAX_TURNS ? null : values;
}

function expanded(word: string, variables: ReadonlyMap<string, string[]>): string[] {
  const name = /^\$\{?(\w+)(?:\[[@*]\]\})?\}?$/.exec(word)?.[1];
  if (name !== undefined && variables.has(name)) return variables.get(name) ?? [];
  let text = word;
  if (/[$%]/.test(word)) for (const [one, [value = '']] of variables) text = withVariable(text, one, value);
  // Use the default value of each `${NAME:-default}`.
  return [text.replaceAll(/\$\{\w+:?-([^{}$]*)\}/g, '$1')];
}

function withVariable(word: string, name: string, value: string): string {
  return name !== '' && /[$%]/.test(word)
    ? word.replaceAll(new RegExp(`\\$(?:env:)?(?:${name}\\b|\\{${name}(?::?-[^{}]*)?\\})|%${name}%`, 'g'), () => value)
    : word;
}

/** Substitutes a function's arguments for `$1`, `$@` and the like in a word. */
function withArguments(word: string, given: readonly string[]): string[] {
  if (word === '$@' || word === '$*') return [...given];
  return [
    word.replaceAll(/\$\{?(\d)(?::?-([^{}]*))?\}?/g, (_, at: string, usual = '') => given[Number(at) - 1] ?? usual),
  ];
}
