import type { AndOr, Case, CaseItem, Elif, If, Pipeline, Statement, SyntaxNode } from 'unbash';
import { remark } from '../../../remarks/remark.ts';
import { fromWindows } from '../windows.ts';
import { matches, not, statusOfNumber, testExpression } from './conditions.ts';
import { expandNumber, expandPattern, expandValue } from './expand.ts';
import { runArithmeticFor, runFor, runWhile } from './loops.ts';
import { runProgram } from './programs.ts';
import { redirected } from './redirections.ts';
import { variableOf, type Status } from './scope.ts';
import { Script } from './script.ts';
import { Shell } from './shell.ts';
import { runCommand } from './simple-command.ts';
import { unreached } from './unreached.ts';
import { isOpen, known, textOf, type Value } from './value.ts';

/*
 * One walk over the syntax tree of a script, with one scope. It runs nothing: a value that only running the script
 * would show is open, and where a condition is not decided, the walk goes both ways and joins their scopes.
 *
 *     text ──► Script ──► walk ──► runCommand ──► builtin, function or program ──► Command
 *                          └─ Shell: the scope, and what holds because of the nodes around
 */

/** A script, or the arguments of a program that no shell reads, each with its line. */
export type Runnable = { text: Value; firstLine: number } | { words: readonly Value[]; lines: readonly number[] };

export type Walked = Pick<Shell, 'commands' | 'documents' | 'remarks'>;

/**
 * The programs that scripts run one after the other, as far as they are known without running them. An `exit` ends only
 * its own script, because a reader of a page still runs the next code block.
 */
export function walkScripts(
  all: readonly Runnable[],
  variables: ReadonlyMap<string, Value> = new Map(),
  files: ReadonlyMap<string, Value> = new Map(),
): Walked {
  const given = new Map(Array.from(variables, ([name, value]) => [name, { ...variableOf(value), isExported: true }]));
  const scope = { variables: given, functions: new Map(), files: new Map(files), args: null, jump: null };
  const shell = new Shell(new Script([], 1), scope, walk);
  for (const one of all)
    shell.until('exit', () => ('words' in one ? runProgram(one.words, one.lines, shell) : runText(one, shell)));
  const ofScripts = shell.scripts.flatMap((one) => [...one.remarks, ...unreached(one.tree, one, shell.visited)]);
  return { commands: shell.commands, documents: shell.documents, remarks: [...shell.remarks, ...ofScripts] };
}

function runText({ text, firstLine }: { text: Value; firstLine: number }, shell: Shell): Status {
  const windows = isOpen(text) ? null : fromWindows(textOf(text), firstLine);
  const script = new Script(windows ? known(windows.text) : text, firstLine);
  shell.remarks.push(...(windows?.remarks ?? []));
  if (windows?.isPowerShell === true || /\bzsh\b/.test(script.tree.shebang ?? '')) shell.options.add('nosplit');
  else shell.options.delete('nosplit');
  return shell.runScript(script);
}

function walk(node: SyntaxNode, shell: Shell): Status {
  switch (node.type) {
    case 'Script':
    case 'CompoundList':
      return node.commands.reduce<Status>((status, next) => (shell.scope.jump ? status : shell.run(next)), 'ok');
    case 'Statement':
      return runStatement(node, shell);
    case 'Command':
      return runCommand(node, shell);
    case 'Redirected':
      return redirected(node.redirects, shell, () => shell.run(node.command));
    case 'BraceGroup':
      return shell.run(node.body);
    case 'Subshell':
      return shell.subshell(() => shell.run(node.body));
    case 'Function':
      shell.scope.functions.set(node.name.value, { node, script: shell.frame.script });
      return 'ok';
    case 'Pipeline':
      return runPipeline(node, shell);
    case 'AndOr':
      return runAndOr(node, shell);
    case 'If':
      return runIf([node, ...node.elif], node.else, shell);
    case 'Case':
      return runCase(node, shell);
    case 'For':
      return runFor(node, shell);
    case 'While':
      return runWhile(node, shell);
    case 'ArithmeticFor':
      return runArithmeticFor(node, shell);
    case 'TestCommand':
      return testExpression(node.expression, shell);
    case 'ArithmeticCommand':
      return statusOfNumber(expandNumber(node.expression, shell));
    default:
      return shell.skip(node, node.type.toLowerCase());
  }
}

function runStatement({ command, background }: Statement, shell: Shell): Status {
  const status = background ? shell.subshell(() => shell.run(command)) : shell.run(command);
  if (background) return 'ok';
  const isPlain = command.type === 'Command' || command.type === 'TestCommand';
  if (status === 'failed' && isPlain && shell.options.has('e') && !shell.frame.isTested && !shell.scope.jump)
    shell.remarks.push(remark('errexit', shell.lineOf(command)));
  return status;
}

function runPipeline({ commands, prefixes }: Pipeline, shell: Shell): Status {
  const negations = prefixes.filter(({ type }) => type === 'Negation');
  const isTested = negations.length > 0 || shell.frame.isTested === true;
  const run = (command: SyntaxNode) =>
    commands.length === 1 ? shell.run(command) : shell.subshell(() => shell.run(command));
  let { input } = shell.frame;
  let status: Status = 'ok';
  for (const command of commands) {
    const withInput = () => shell.within({ input, isTested }, () => run(command));
    if (command === commands.at(-1)) status = withInput();
    else input = { rest: shell.capture(withInput) };
  }
  return negations.reduce<Status>(not, status);
}

function runAndOr({ commands, operators }: AndOr, shell: Shell): Status {
  let status: Status = 'ok';
  for (const [at, command] of commands.entries()) {
    const run = () => (at === operators.length ? shell.run(command) : shell.test(command));
    status =
      operators[at - 1] === '||' ? shell.branch(status, () => 'ok', run) : shell.branch(status, run, () => 'failed');
  }
  return status;
}

function runIf(
  [first, ...others]: readonly Pick<Elif, 'clause' | 'then'>[],
  otherwise: If['else'],
  shell: Shell,
): Status {
  if (first === undefined) return otherwise ? shell.run(otherwise) : 'ok';
  const next = () => runIf(others, otherwise, shell);
  return shell.branch(shell.test(first.clause), () => shell.run(first.then), next);
}

function runCase(node: Case, shell: Shell): Status {
  const value = expandValue(node.word, shell);
  if (node.items.some(({ terminator = ';;' }) => terminator !== ';;')) shell.skip(node, 'a case that falls through');
  const choose = ([first, ...others]: readonly CaseItem[]): Status => {
    if (first === undefined) return 'ok';
    const patterns = first.pattern.map((word) => expandPattern(word, shell));
    const next = () => choose(others);
    return shell.branch(matches(value, patterns), () => shell.run(first.body), next);
  };
  return choose(node.items);
}
