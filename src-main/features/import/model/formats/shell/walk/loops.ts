import type { ArithmeticFor, CompoundList, For, While } from 'unbash';
import { remark } from '../../../remarks/remark.ts';
import { not, statusOfNumber } from './conditions.ts';
import { expandNumber, expandWords } from './expand.ts';
import { copyOf, isUnchanged, type Status } from './scope.ts';
import type { Shell } from './shell.ts';
import { isOpen, unknown } from './value.ts';

/** Matches a pattern for the names of files. A `*` after a dot is taken as a token of a subject. */
const FILES = /^[\w-]*[*?[]|\/.*[*?]/;
/** After so many turns under an undecided condition, all that the loop changes is unknown. */
const MAX_UNDECIDED = 3;

export function runFor(node: For, shell: Shell): Status {
  const name = node.name.value;
  if (shell.scope.variables.get(name)?.isReadOnly) return shell.skip(node, `a new value for the read-only ${name}`);
  const isGlob = node.wordlist?.some(
    ({ parts = [], text }) => parts.some(({ type }) => type === 'Glob') && FILES.test(text),
  );
  const listed = node.wordlist ? expandWords(node.wordlist, shell) : (shell.scope.args ?? [unknown('$@')]);
  const withUnknownValue = (): Status => {
    shell.set(name, unknown(`$${name}`));
    return 'unknown';
  };
  return shell.until('break', () => {
    for (const value of isGlob ? [unknown('*')] : listed) {
      if (shell.scope.jump || !shell.mayGoOn(node)) break;
      // A word that is open as a whole can be any number of values.
      if (isOpen(value) && value.every(({ open, text }) => open !== undefined || text === ''))
        repeat(node.body, withUnknownValue, shell);
      else {
        shell.set(name, value);
        turn(node.body, shell);
      }
    }
    return 'unknown';
  });
}

export function runWhile({ kind, clause, body }: While, shell: Shell): Status {
  const run = () => repeat(body, () => (kind === 'while' ? shell.test(clause) : not(shell.test(clause))), shell);
  if (shell.scope.args !== null || !/\bgetopts\b|\$\{?[#1]/.test(shell.frame.script.textOf(clause))) return run();
  // What the loop over the options adds is taken, but what it assigns is not.
  shell.remarks.push(remark('without-options', shell.lineOf(clause)));
  return shell.branch('likely', () => 'ok', run);
}

export function runArithmeticFor({ initialize, test, update, body }: ArithmeticFor, shell: Shell): Status {
  const goesOn = () => (test ? statusOfNumber(expandNumber(test, shell)) : 'ok');
  expandNumber(initialize, shell);
  return repeat(body, goesOn, shell, () => expandNumber(update, shell));
}

/** Goes through a loop as long as its condition holds. If that is not decided, until a turn shows nothing new. */
function repeat(body: CompoundList, goesOn: () => Status, shell: Shell, step?: () => unknown): Status {
  const oneTurn = (): Status => {
    turn(body, shell);
    if (shell.scope.jump === null) step?.();
    return 'ok';
  };
  return shell.until('break', () => {
    for (let undecided = 0; undecided < MAX_UNDECIDED && shell.mayGoOn(body);) {
      const [before, input, conditions] = [copyOf(shell.scope), shell.frame.input?.rest, shell.conditions];
      const status = goesOn();
      if (status === 'failed' || shell.scope.jump) break;
      shell.branch(status, oneTurn, () => 'ok');
      if (shell.scope.jump || (isUnchanged(before, shell.scope) && input === shell.frame.input?.rest)) break;
      if (status !== 'ok' || shell.conditions > conditions) undecided += 1;
    }
    return 'unknown';
  });
}

function turn(body: CompoundList, shell: Shell): void {
  shell.within({ isInLoop: true }, () => shell.until('continue', () => shell.run(body)));
}
