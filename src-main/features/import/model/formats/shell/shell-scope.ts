import type { Command } from './script-command.ts';
import { forgetUsersOf, type Ending } from './shell-effects.ts';
import { scopeOf, type ShellFunction } from './shell-functions.ts';
import { ASSIGNED, CALLERS_DOLLAR, expanded, type Variables } from './shell-variables.ts';
import { splittingOf, type ScriptLine, type Splitting } from './shell-words.ts';

/** The variables, functions and arguments that are known at one line of a script. */
export interface Scope {
  variables: Variables;
  functions: Map<string, ShellFunction>;
  /** The arguments of the current function call; `null` outside a function, or if the arguments are unknown. */
  given: string[] | null;
  called: { lines: number };
  splitting: Splitting;
  /** Whether the script says that bash runs it, and not in its POSIX mode. */
  isBash: boolean;
  /** Whether the shell has exited. A function passes that on to its caller. */
  exited: Ending;
  /**
   * The variables that the function certainly declares as local, each with the value that it had before the
   * declaration.
   */
  locals: Map<string, string[] | undefined>;
}

/** Returns the scope at the first line of a script. */
export function scopeOfScript(text: string): Scope {
  return {
    variables: new Map(),
    functions: new Map(),
    given: null,
    called: { lines: 0 },
    splitting: splittingOf(text),
    isBash: /^\n*#!.*\bbash\b/.test(text) && !/posix/i.test(text),
    exited: 'no',
    locals: new Map(),
  };
}

/**
 * Applies the assignments that prefix a function call, as in `A=1 call`, and returns a cleanup to run after the call.
 * For bash, the cleanup restores the earlier values. A POSIX shell may keep the new values, so for other shells the
 * cleanup marks the variables as unknown.
 */
export function assignForCall(assignments: readonly string[], { variables, isBash }: Scope): () => void {
  // An unknown value is stored as the text `${NAME}`. Unsetting the variable would make `${NAME:-x}` give `x`.
  const unknown = (name: string): string[] => [`\${${name}}`];
  const changes = assignments.map((word) => {
    const [, name = '', given = ''] = ASSIGNED.exec(word) ?? [];
    const value = expanded(given, variables).join(' ');
    const [before, during] = [variables.get(name), /[$`]/.test(value) ? unknown(name) : [value]];
    forgetUsersOf(name, variables);
    variables.set(name, during);
    return { name, before, during };
  });
  return () => {
    for (const { name, before, during } of changes.toReversed())
      if (!isBash || variables.get(name) !== during) variables.set(name, unknown(name));
      else if (before === undefined) variables.delete(name);
      else variables.set(name, before);
  };
}

/**
 * Returns the commands that a function call runs, and updates the caller's variables. A variable that the function
 * changes gets its new value only if the whole function is certain to run. Otherwise the variable becomes unknown.
 */
export function commandsOfCall(
  called: ShellFunction,
  given: readonly string[],
  caller: Scope,
  runsOnce: boolean,
  read: (body: readonly ScriptLine[], scope: Scope) => Command[],
): { commands: Command[]; exited: Ending } {
  const restored = (word: string): string => word.replaceAll(CALLERS_DOLLAR, '$');
  const variables = new Map(caller.variables);
  // Hide the function from its own body, so that a recursive call is not followed.
  const functions = new Map(caller.functions);
  functions.delete(called.name);
  caller.called.lines += called.body.length;
  const scope: Scope = {
    variables,
    functions,
    given: given.map((word) => word.replaceAll('$', CALLERS_DOLLAR)),
    called: caller.called,
    splitting: caller.splitting,
    isBash: caller.isBash,
    exited: 'no',
    locals: new Map(),
  };
  const commands = read(called.body, scope);
  const { locals, canReturn } = scopeOf(called);
  for (const name of new Set([...caller.variables.keys(), ...variables.keys()])) {
    const value = (scope.locals.has(name) ? scope.locals : variables).get(name);
    if (value === caller.variables.get(name)) continue;
    if (value !== undefined && runsOnce && !canReturn && !locals.has(name))
      caller.variables.set(name, value.map(restored));
    else caller.variables.delete(name);
  }
  return {
    commands: commands.map((command) => ({ ...command, words: command.words.map(restored) })),
    exited: scope.exited,
  };
}

/**
 * Whether a command in a shell function should be reported at the line of the call instead of its own line. That is so
 * if the call's arguments appear in the command: true for `add ORDERS`, but not for `main "$@"`.
 */
export function isFromCall({ words, ownLine }: Command, given: readonly string[]): boolean {
  const tokensOf = (text: string): string => ` ${text.replaceAll(/[^A-Za-z0-9]/g, ' ')} `;
  const isPart = (word: string, value: string): boolean =>
    ownLine === undefined && /[A-Za-z0-9]/.test(value) && tokensOf(word).includes(tokensOf(value));
  return given.some((value) => value !== '' && words.some((word) => word === value || isPart(word, value)));
}
