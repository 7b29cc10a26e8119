import type { Command as CommandNode, Word } from 'unbash';
import { remark } from '../../../remarks/remark.ts';
import { expectedStatus } from '../tools.ts';
import { assignment, declare } from './assign.ts';
import { BUILTINS } from './builtins.ts';
import { expandWords } from './expand.ts';
import { runProgram } from './programs.ts';
import { redirected } from './redirections.ts';
import { variableOf, type Scope, type Status, type Variable } from './scope.ts';
import type { Shell } from './shell.ts';
import { isOpen, textOf, unknown, type Value } from './value.ts';

const DECLARES = /^(?:local|declare|typeset|export|readonly)$/;

/** Runs a command with its assignments and redirections: a builtin, a function or a program. */
export function runCommand(node: CommandNode, shell: Shell): Status {
  const assignments = node.prefix.filter((one) => one.type === 'Assignment');
  if (node.name === undefined) {
    const from = shell.commands.length;
    for (const one of assignments) assignment(one, shell)();
    // The status is that of the last `$(…)`.
    const last = shell.commands.length > from ? shell.commands.at(-1) : undefined;
    return last
      ? expectedStatus(last.words.map(textOf))
      : /\$\(|`/.test(assignments.map(({ text }) => text).join())
        ? 'unknown'
        : 'ok';
  }
  if (DECLARES.test(node.name.text)) return declare(node.name.text, node, shell);
  const written = [node.name, ...node.args.filter((arg) => arg.type === 'Word')];
  const words = expandWords(written, shell);
  return withLocals(shell, (locals) => {
    for (const one of assignments) {
      if (!locals.has(one.name)) locals.set(one.name, shell.scope.variables.get(one.name));
      assignment(one, shell)();
    }
    const during = new Map(assignments.map(({ name }) => [name, shell.scope.variables.get(name)]));
    const status = redirected(node.redirects, shell, () => runWords(words, written, node, shell));
    // Whether a change of such a variable lasts depends on the shell, and on `export`.
    for (const [name, variable] of during)
      if (shell.scope.variables.get(name) !== variable) locals.set(name, variableOf(unknown(`$${name}`)));
    return status;
  });
}

function runWords(words: readonly Value[], written: readonly Word[], node: CommandNode, shell: Shell): Status {
  const [name = '', second = ''] = words.map(textOf);
  const line = shell.lineOf(node);
  const called = shell.scope.functions.get(name);
  if (words.length === 0) return 'ok';
  if (called !== undefined)
    return shell.mayGoOn(node) ? call(called, argumentsOf(words, written, line), line, shell) : 'unknown';
  if (name === 'builtin' || (name === 'command' && BUILTINS.has(second)))
    return runWords(words.slice(1), written.slice(1), node, shell);
  const builtin = BUILTINS.get(name === 'sudo' && second === 'tee' ? second : name);
  if (builtin) return builtin(words.slice(name === 'sudo' ? 2 : 1), shell, line) ?? shell.skip(node, name);
  // The words after a list or a split variable have no written word of their own.
  const lines = words.map((_, at) => (words.length === written.length ? shell.lineOf(written[at] ?? node) : line));
  if (name !== 'exec') return runProgram(words, lines, shell);
  if (words.length === 1) return 'ok';
  const status = runProgram(words.slice(1), lines.slice(1), shell);
  shell.scope.jump = { to: 'exit', status };
  return status;
}

/** An open variable without quotes can be any number of words, so the arguments after it can have other numbers. */
function argumentsOf(words: readonly Value[], written: readonly Word[], line: number): Value[] {
  const bare = new Set(written.map(({ text }) => text).filter((text) => /^\$\{?\w+\}?$/.test(text)));
  const first = bare.size === 0 ? -1 : words.findIndex(isOpen);
  const doubt = remark('shifted-arguments', line, { written: textOf(words[first] ?? []) });
  return words.map((word, at) => (first >= 0 && at > first ? [...word, { text: '', doubt }] : word)).slice(1);
}

function call(
  { node, script, isConditional }: NonNullable<ReturnType<Scope['functions']['get']>>,
  args: readonly Value[],
  line: number,
  shell: Shell,
): Status {
  const outer = shell.scope.args;
  const calls = [...shell.frame.calls, { line, args }];
  const conditions = shell.frame.conditions + Number(isConditional === true);
  shell.scope.args = args;
  const status = withLocals(shell, (locals) =>
    shell.within({ script, calls, locals, conditions, isInLoop: false }, () =>
      shell.until('return', () => shell.run(node.body)),
    ),
  );
  shell.scope.args = outer;
  return status;
}

/** Runs work, and then gives the variables that it has put into `locals` their values from there. */
function withLocals(shell: Shell, work: (locals: Map<string, Variable | undefined>) => Status): Status {
  const locals = new Map<string, Variable | undefined>();
  const status = work(locals);
  for (const [name, variable] of locals)
    if (variable === undefined) shell.scope.variables.delete(name);
    else shell.scope.variables.set(name, variable);
  return status;
}
