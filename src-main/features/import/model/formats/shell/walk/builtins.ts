import { test } from './conditions.ts';
import { splitFields } from './expand.ts';
import { variableOf, type Scope, type Status } from './scope.ts';
import { Script } from './script.ts';
import type { Shell } from './shell.ts';
import {
  derived,
  isCertain,
  isOpen,
  joinValues,
  known,
  splitValue,
  textOf,
  trimEnd,
  UNKNOWN_OUTPUT,
  unknown,
  type Value,
} from './value.ts';

/** Returns `null` for a form that Jetlab does not follow. */
type Builtin = (args: readonly Value[], shell: Shell, line: number) => Status | null;

const MAX_NUMBERS = 1_000;

const jump =
  (to: NonNullable<Scope['jump']>['to']): Builtin =>
  ([code], shell) => {
    const isLoop = to === 'break' || to === 'continue';
    // `exit $?` and `exit $code` pass on a failure.
    const status = isLoop ? 'ok' : code === undefined ? 'unknown' : textOf(code) === '0' ? 'ok' : 'failed';
    if (isLoop ? code !== undefined || !shell.frame.isInLoop : to === 'return' && !shell.frame.locals) return null;
    shell.scope.jump = { to, status };
    return status;
  };

const forgets: Builtin = (args, shell) => {
  shell.forget(args.flatMap((arg) => /^[A-Za-z_]\w*/.exec(textOf(arg))?.[0] ?? []));
  return 'unknown';
};

/** The commands that change the shell, or whose output a script builds on. */
export const BUILTINS = new Map<string, Builtin>(
  Object.entries<Builtin>({
    ':': () => 'ok',
    true: () => 'ok',
    false: () => 'failed',
    test,
    '[': (args) => test(args.slice(0, -1)),
    exit: jump('exit'),
    return: jump('return'),
    break: jump('break'),
    continue: jump('continue'),
    let: forgets,
    getopts: forgets,
    mapfile: forgets,
    readarray: forgets,
    alias: () => null,
    shopt: () => null,
    read,
    printf,

    shift([count = known('1')], shell) {
      const { args } = shell.scope;
      if (args === null || !isCertain(count)) return args === null ? 'unknown' : null;
      if (args.some((arg) => textOf(arg).includes('$@'))) shell.scope.args = null;
      else if (Number(textOf(count)) > args.length) return 'failed';
      else shell.scope.args = args.slice(Number(textOf(count)));
      return 'ok';
    },

    set(args, shell) {
      const texts = args.map(textOf);
      const first = texts.findIndex(
        (text, at) => text === '--' || (!/^[-+]/.test(text) && !texts[at - 1]?.endsWith('o')),
      );
      if (first >= 0) shell.scope.args = args.slice(texts[first] === '--' ? first + 1 : first);
      const options = texts
        .slice(0, first < 0 ? undefined : first)
        .join(' ')
        .replaceAll(/o errexit|o nounset|o \w+/g, (long) => ({ 'o errexit': 'e', 'o nounset': 'u' })[long] ?? '');
      for (const [, sign, letters = ''] of options.matchAll(/([-+])(\w+)/g))
        for (const letter of letters) shell.options[sign === '-' ? 'add' : 'delete'](letter);
      return 'ok';
    },

    unset(args, { scope }) {
      const names = args.map(textOf);
      if (args.some(isOpen) || names.some((name) => name.includes('[') || scope.variables.get(name)?.isReadOnly))
        return null;
      for (const name of names)
        if (names[0] === '-f') scope.functions.delete(name);
        else scope.variables.set(name, variableOf());
      return 'ok';
    },

    eval(args, shell, line) {
      const script = joinValues(args, ' ');
      const status = shell.runScript(new Script(script, line));
      if (script.find(({ text }) => text !== '')?.open) shell.forget();
      return status;
    },

    echo(args, shell) {
      const flags = /^-[ne]+$/.test(textOf(args[0] ?? [])) ? textOf(args[0] ?? []) : '';
      const text = joinValues(args.slice(flags ? 1 : 0), ' ');
      shell.print([...(flags.includes('e') ? unescaped(text) : text), ...known(flags.includes('n') ? '' : '\n')]);
      return 'likely';
    },

    cat(args, shell) {
      const input = shell.frame.input?.rest;
      for (const path of args.length === 0 ? ['-'] : args.map(textOf))
        shell.print((path === '-' ? input : shell.scope.files.get(normalPath(path))) ?? [UNKNOWN_OUTPUT]);
      return 'unknown';
    },

    tee(args, shell, line) {
      const [input, paths] = [shell.frame.input?.rest ?? [UNKNOWN_OUTPUT], args.map(textOf)];
      for (const path of paths.filter((one) => !one.startsWith('-')))
        write(path, input, paths.includes('-a'), shell, line);
      shell.print(input);
      return 'likely';
    },

    seq(args, shell) {
      const [from = NaN, to = NaN] = [...(args.length === 1 ? [known('1')] : []), ...args].map((arg) =>
        /^\d+$/.test(textOf(arg)) ? Number(textOf(arg)) : NaN,
      );
      const numbers =
        args.length <= 2 && to - from < MAX_NUMBERS
          ? Array.from({ length: Math.max(0, to - from + 1) }, (_, at) => `${from + at}\n`)
          : null;
      shell.print(numbers ? derived(numbers.join(''), ...args) : [UNKNOWN_OUTPUT]);
      return 'likely';
    },
  }),
);

/** Writes a file of the script. Devices keep nothing, and a log is no document. */
export function write(path: string, value: Value, appends: boolean, shell: Shell, line: number): void {
  if (path.startsWith('/dev/')) return;
  const before = appends ? (shell.scope.files.get(normalPath(path)) ?? []) : [];
  shell.scope.files.set(normalPath(path), before.length > MAX_NUMBERS ? [UNKNOWN_OUTPUT] : [...before, ...value]);
  if (!/(?<![a-z])log/i.test(path)) shell.documents.push({ value, line, path: normalPath(path) });
}

/** A path without `./` before it. */
export function normalPath(path: string): string {
  return path.replace(/^\.\//, '');
}

function read(args: readonly Value[], shell: Shell, line: number): Status | null {
  const texts = args.map(textOf);
  const flags = texts.filter((text) => text.startsWith('-')).join('');
  const names = texts.filter((text) => /^[A-Za-z_]\w*$/.test(text));
  const { input } = shell.frame;
  if (input === undefined || input.rest.includes(UNKNOWN_OUTPUT) || /[^-rad]/.test(flags) || names.length === 0)
    return forgets(args, shell, line);
  if (flags.includes('d') ? !texts.includes('') : !flags.includes('r') && textOf(input.rest).includes('\\'))
    return forgets(args, shell, line);
  const [first = [], ...later] = flags.includes('d') ? [input.rest] : splitValue(input.rest, /\n/);
  input.rest = joinValues(later, '\n');
  const keepsBlanks = !/\s/.test(textOf(shell.get('IFS') ?? known(' ')));
  const trimmed = keepsBlanks
    ? first
    : trimEnd(first, /\s+$/).map((piece, at) => (at === 0 ? { ...piece, text: piece.text.trimStart() } : piece));
  const fields = names.length === 1 && !flags.includes('a') ? [trimmed] : splitFields(trimmed, shell);
  if (flags.includes('a')) shell.scope.variables.set(names[0] ?? '', variableOf(...fields));
  else
    for (const [at, name] of names.entries()) {
      // The last name gets the rest of the line. An open value can have any number of fields.
      const own = at < names.length - 1 ? fields.slice(at, at + 1) : fields.slice(at);
      const separator = textOf(shell.get('IFS') ?? known(' ')).slice(0, 1);
      shell.set(name, own.length === 0 && isOpen(first) ? unknown(`$${name}`) : joinValues(own, separator));
    }
  return later.length > 0 ? 'ok' : 'failed';
}

/** Follows the formats that have only `%s` and `%d`. */
function printf(args: readonly Value[], shell: Shell): Status {
  const name = textOf(args[0] ?? []) === '-v' ? textOf(args[1] ?? []) : null;
  const [format = [], ...values] = args.slice(name === null ? 0 : 2);
  const texts = splitValue(unescaped(format), /%[sd]/);
  const turns = texts.length === 1 ? 1 : Math.max(1, Math.ceil(values.length / (texts.length - 1)));
  const printed = texts.some((text) => /[%\\]/.test(textOf(text)))
    ? [UNKNOWN_OUTPUT]
    : Array.from({ length: turns }, () =>
        texts.flatMap((text, at) => (at === 0 ? text : [...(values.shift() ?? []), ...text])),
      ).flat();
  if (name === null) shell.print(printed);
  else shell.set(name, printed.includes(UNKNOWN_OUTPUT) ? unknown(`$${name}`) : printed);
  return 'likely';
}

function unescaped(value: Value): Value {
  return value.map((piece) => ({ ...piece, text: piece.text.replaceAll('\\n', '\n').replaceAll('\\t', '\t') }));
}
