import { doubtOfOtherShell, doubtOfRedirection, doubtOfRunner } from './shell-doubts.ts';
import {
  declaredBy,
  endOfUncertainBlock,
  endingOf,
  forgetChanged,
  forgetOtherCases,
  forgetUsersOf,
  hereScriptOf,
  mayBeCondition,
  templateBlocksIn,
  withoutAssignments,
  type Ending,
} from './shell-effects.ts';
import {
  CALLERS_DOLLAR,
  handedOnCallsIn,
  hiddenCallsIn,
  scopeOf,
  setsVariable,
  withAlternatives,
  withArguments,
  withFunctions,
  type ShellFunction,
} from './shell-functions.ts';
import {
  operatorsIn,
  quotedCommandsOf,
  scriptLines,
  splitAfterArray,
  splittingOf,
  withDollars,
  withoutCapture,
  withoutQuotes,
  withoutSubshells,
  type ScriptLine,
  type Splitting,
} from './shell-words.ts';

/** The words of a command, and its line number in the script. */
export interface Command {
  words: string[];
  line: number;
  /**
   * For a command inside a shell function: the line of the outermost call, which gives its place in the order of
   * execution.
   */
  outerLine?: number | undefined;
  /**
   * The line of the command itself. Set if `line` points instead at the call of the enclosing function, which happens
   * when the call supplies the command's values.
   */
  ownLine?: number | undefined;
  /** Sentences that say why the shell may treat the command differently than Jetlab does. */
  doubts?: (string | undefined)[];
  /** A word such as `$JS.API.>` whose `$` is neither escaped nor in single quotes, so that the shell expands `$JS`. */
  unprotected?: string | undefined;
  /** The words in which every `$` is escaped or in single quotes, and so is literal text. */
  literals?: string[];
  /** Whether the command might not run, for example in a branch of an `if` or after an `exit`. */
  isConditional?: boolean;
  /** Whether the command comes after an `exit` or a `return` that always runs. */
  isUnreached?: boolean;
  /**
   * Set for a call of a shell function that adds a stream or topic, if the import cannot follow that call, as inside
   * `$(…)`.
   */
  isUnfollowed?: boolean;
  /** Whether the command is written as `NAME=$(nats …)`. */
  isCaptured?: boolean;
}

/** The last part of a path. */
export function fileNameOf(path: string): string {
  return path.split('/').at(-1) ?? '';
}

const MAX_TURNS = 1_000;
/**
 * The maximum number of function body lines to read, summed over all calls. Without a limit, nested calls could
 * multiply the lines to read.
 */
const MAX_CALLED_LINES = 20_000;
/** Matches a command inside a string argument of another command, as in `sh -c "nats stream add …"`. */
const INNER = /(?:^|\s)(?:\S*\/)?(?:nats|rpk|kafka-topics(?:\.sh)?)\s/;
const ASSIGNED = /^\s*(?:export\s+|local\s+|readonly\s+|set\s+|declare\s+(?:-\w+\s+)*)?\$?(?:env:)?(\w+)\s?=\s?([^]*)$/;

const SYSTEM_PREFIX = /(?<!\$)\$(?:JS|KV|O|SYS)\./;
/** Matches a command that prints its arguments, so a `nats …` among them does not run. */
const PRINTS = /^@?(?:echo|printf|Write-Host|Write-Output)$/i;
/** Matches a line with a pipe or a background job. An assignment there stays in a subshell. */
const SUBSHELL = /(?<!\|)\|(?!\|)|\s&(?:\s|$)/;
/**
 * Matches a word that can precede a command without being part of it, such as a shell keyword or the prompt `$` in
 * documentation.
 */
const KEYWORD = /^(?:\$|do|then|else|\{|sudo|time|exec|!|if|elif|while|until)$/;
/** Matches a command substitution or an arithmetic expansion, whose value is known only when the script runs. */
const COMPUTED = /\$\(|`/;
/** Matches a word that is one variable or argument, without quotes. */
const UNQUOTED = /^\$(?:\w+|[@*]|\{\w+\})$/;
/** Matches the head of a function definition that `withFunctions` has not recognized. */
const UNREAD_FUNCTION = /^[^'"#]*\w ?\(\)\s*[({]/;
/** A loop whose values are unknown. Its commands are listed once, with its variable unset. */
const UNKNOWN_LOOP: Omit<Loop, 'from'> = { name: '', values: [''], isUncertain: true };

/** A loop in a script. `from` is the index of its first command in the list of commands read so far. */
interface Loop {
  name: string;
  values: string[];
  from: number;
  /** Whether the loop's body might not run once per value: the values are unknown, or it has `break` or `continue`. */
  isUncertain: boolean;
  /** The index of the first command after the call of a function that sets the loop's variable. */
  changedFrom?: number;
}

/** The variables, functions and arguments that are known at one line of a script. */
interface Scope {
  variables: Map<string, string[]>;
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

/**
 * Returns the commands of an sh, PowerShell or Windows batch script, as far as they are known without running it.
 * Handles quotes, continued lines, functions, variables with a plain value, and loops over words or a range of numbers.
 * A variable that is set conditionally, or by another command, is left unexpanded.
 */
export function commandsIn(text: string): Command[] {
  const scope: Scope = {
    variables: new Map(),
    functions: new Map(),
    given: null,
    called: { lines: 0 },
    splitting: splittingOf(text),
    isBash: /^#!.*\bbash\b/.test(text) && !/posix/i.test(text),
    exited: 'no',
    locals: new Map(),
  };
  return expandedCommands(scriptLines(text), scope)
    .map((command) => ({
      ...command,
      words: command.words.map(withDollars),
      literals: command.words.filter((word) => !word.includes('$') && withDollars(word) !== word).map(withDollars),
      unprotected: command.words.find((word) => SYSTEM_PREFIX.test(word)),
    }))
    .map((command) =>
      PRINTS.test(command.words[0] ?? '') ? { ...command, words: command.words.slice(0, 1) } : command,
    );
}

function expandedCommands(lines: readonly ScriptLine[], scope: Scope): Command[] {
  const { variables, functions } = scope;
  const commands: Command[] = [];
  const loops: Loop[] = [];
  /** How many `if` and `case` statements are open. */
  let conditions = 0;
  /** For each open block whose commands may not run, the text that closes it (see `endOfUncertainBlock`). */
  const blockEnds: string[] = [];
  /**
   * For each open subshell, the variables as they were before it began. A subshell's assignments end with the subshell.
   */
  const outerVariables: Scope['variables'][] = [];
  /** For each open `{ … }` group and subshell, whether it follows `&&` or `||`. */
  const groups: boolean[] = [];
  /** For each open loop and `{ … }` group, the variables as they were before it began. */
  const beforeBlocks: Scope['variables'][] = [];
  let mayHaveEnded = false;
  /** The index of the first command that is never reached. */
  let unreachedFrom = Infinity;
  /** Whether a here-document has gone to another shell. An `exit` may then end only that one. */
  let hasOtherShell = false;
  /** The open here-document for another shell, with the script's variables before it. */
  let hereScript: { end: string; isQuoted: boolean; outer: Scope['variables'] } | undefined;
  /** Whether the command follows `&&` or `||`, which can be at the end of the line before. */
  let isChained = false;
  /** Whether a command before it in its chain is a condition. */
  let isAfterTest = false;
  const isUncertain = () =>
    conditions > 0 || blockEnds.length > 0 || groups.includes(true) || loops.some((loop) => loop.isUncertain);
  const end = (ending: Ending, isExit: boolean): void => {
    if (ending === 'no') return;
    const isInSubshell = outerVariables.length > 0;
    mayHaveEnded = true;
    if (ending === 'yes' && !isInSubshell && loops.length === 0)
      unreachedFrom = Math.min(unreachedFrom, commands.length);
    else for (const command of commands.slice(loops[0]?.from ?? commands.length)) command.isConditional = true;
    if (isExit && !isInSubshell && scope.exited !== 'yes') scope.exited = ending;
  };
  const endLoop = ({ name, values, from, changedFrom = Infinity }: Loop): void => {
    for (const command of commands.slice(changedFrom))
      if (command.words.some((word) => withVariable(word, name, '') !== word))
        addDoubt(command, `A function before this command sets ${name}. Jetlab takes the value from the loop.`);
    const body = commands.splice(from);
    for (const value of values)
      for (const command of body)
        commands.push({ ...command, words: command.words.map((word) => withVariable(word, name, value)) });
  };
  const filledIn = (words: string[]): string[] =>
    words.flatMap((word) => (scope.given === null ? word : withArguments(word, scope.given)));
  const wordsOf = (written: string): string[] => {
    const words = filledIn([withoutQuotes(written)]);
    if (scope.splitting !== 'at-blanks' || !UNQUOTED.test(written)) return words;
    const values = words.flatMap((word) => expanded(word, variables));
    return values.every((value) => /^\S+$/.test(value)) ? words : values.flatMap((value) => value.match(/\S+/g) ?? []);
  };
  const add = (words: readonly string[], line: number, isConditional: boolean, runsOnce: boolean): void => {
    const [name = '', ...given] = words;
    const called = functions.get(name);
    if (called !== undefined && scope.called.lines < MAX_CALLED_LINES) {
      const call = commandsOfCall(called, given, scope, runsOnce);
      for (const command of call.commands)
        commands.push({
          ...command,
          ...(isFromCall(command, given) && { line, ownLine: command.ownLine ?? command.line }),
          outerLine: line,
          isConditional: isConditional || called.isConditional === true || command.isConditional === true,
        });
      for (const loop of loops) if (setsVariable(called, loop.name)) loop.changedFrom ??= commands.length;
      end(call.exited === 'yes' && (isConditional || !runsOnce) ? 'maybe' : call.exited, true);
      return;
    }
    if (!PRINTS.test(name))
      for (const hidden of handedOnCallsIn(words, functions))
        commands.push({ line, words: [hidden], isUnfollowed: true });
    const inner = PRINTS.test(name) ? undefined : words.find((word, at) => at > 0 && INNER.test(word));
    if (inner === undefined) commands.push({ line, words: [...words], isConditional });
    else
      for (const command of expandedCommands(scriptLines(withDollars(inner)), {
        ...scope,
        variables: new Map(variables),
        locals: new Map(),
        isBash: false,
        given: null,
      }))
        commands.push({
          ...command,
          line: line + (command.outerLine ?? command.line) - 1,
          outerLine: undefined,
          doubts: [
            ...(command.doubts ?? []),
            doubtOfRunner(words.slice(0, words.indexOf(inner))),
            name === 'eval' || name === 'trap' ? undefined : doubtOfOtherShell(withDollars(inner), variables),
          ],
          isConditional: isConditional || command.isConditional === true,
        });
  };
  for (const part of withFunctions(lines.flatMap(splitAfterArray))) {
    if ('body' in part) {
      functions.set(part.name, { ...part, isConditional: isUncertain() });
      continue;
    }
    const { line } = part;
    if (part.text.trim() === hereScript?.end) {
      variables.clear();
      for (const [name, values] of hereScript.outer) variables.set(name, values);
      hereScript = undefined;
      continue;
    }
    conditions = Math.max(0, conditions + templateBlocksIn(part.text));
    const whole =
      scope.given === null || /\bshift\b/.test(part.text) ? part.text : withAlternatives(part.text, scope.given);
    for (const name of hiddenCallsIn(whole, functions)) commands.push({ line, words: [name], isUnfollowed: true });
    if (whole.trim().split(/[\s;]/, 1)[0] === blockEnds.at(-1)) blockEnds.pop();
    const [, variable = '', value] = ASSIGNED.exec(whole) ?? [];
    const list = /^\(([^]*)\)\s*$/.exec(value ?? '')?.[1];
    if (list !== undefined) {
      if (isUncertain() || isChained || COMPUTED.test(list)) variables.delete(variable);
      else
        variables.set(
          variable,
          quotedCommandsOf(list)
            .flat()
            .flatMap(wordsOf)
            .flatMap((word) => expanded(word, variables)),
        );
      [isChained, isAfterTest] = [false, false];
      continue;
    }
    hasOtherShell ||= /sh\b.*<</.test(whole);
    const operators = operatorsIn(whole);
    const hasUnreadFunction = UNREAD_FUNCTION.test(whole);
    let hasLeftSubshell = false;
    const leaveSubshell = (): void => {
      const outer = hasLeftSubshell ? outerVariables.pop() : undefined;
      hasLeftSubshell = false;
      if (outer === undefined) return;
      groups.pop();
      variables.clear();
      for (const [name, values] of outer) variables.set(name, values);
    };
    for (const [at, quoted] of quotedCommandsOf(whole).entries()) {
      leaveSubshell();
      if (quoted.length === 0) continue;
      const before = loops.length > 0 ? new Map(variables) : [];
      const { words: uncaptured, captured } = withoutCapture(quoted);
      if (captured !== undefined) {
        variables.delete(captured);
        forgetUsersOf(captured, variables);
      }
      const { words: written, begins, ends } = withoutSubshells(uncaptured, outerVariables.length);
      if (begins > 0) {
        outerVariables.push(new Map(variables));
        groups.push(isAfterTest);
      }
      hasLeftSubshell = ends > 0;
      const words = written.flatMap(wordsOf);
      // Compute this before `if` is counted below, because the condition of an `if` always runs.
      let isConditional = isUncertain() || isAfterTest || mayHaveEnded || hasUnreadFunction;
      for (; ; words.shift()) {
        if (words[0] === 'case') {
          conditions += 1;
          isConditional = true;
          // The first branch can begin on the same line, after `case WORD in`.
          words.splice(0, words.indexOf('in', 2));
          continue;
        }
        // Drop the pattern of a `case` branch, such as `prod)`, which precedes the branch's first command.
        if (conditions > 0 && /^[^$(=]*\)$/.test(words[0] ?? '')) continue;
        if (!KEYWORD.test(words[0] ?? '')) break;
        if (words[0] === 'while' || words[0] === 'until') loops.push({ ...UNKNOWN_LOOP, from: commands.length });
        if (words[0] === 'if') conditions += 1;
        if (/^(?:\{|do)$/.test(words[0] ?? '')) beforeBlocks.push(new Map(variables));
        if (words[0] === '{') groups.push(isAfterTest);
        mayHaveEnded ||= words[0] === 'exec' && /^[\w./$-]+$/.test(words[1] ?? '');
      }
      if (words[0] === 'fi' || words[0] === 'esac') conditions = Math.max(0, conditions - 1);
      const [first = '', second = '', third = ''] = words;
      if (!isUncertain() && !isChained && outerVariables.length === 0)
        for (const name of declaredBy(words)) if (!scope.locals.has(name)) scope.locals.set(name, variables.get(name));
      forgetChanged(words, variables);
      if (first === 'unset' && second === '-f' && !isConditional)
        for (const name of words.slice(2)) functions.delete(name);
      end(endingOf(words, !isConditional && !isChained && !hasOtherShell && staysInShell(whole)), first === 'exit');
      const assignments = assignmentsIn(words);
      const runsOnce = !isUncertain() && loops.length === 0 && !isChained && staysInShell(whole);
      if (first === 'for' || first === 'select') {
        const isSplitKnown = scope.splitting !== 'unknown' || !written.some((word) => UNQUOTED.test(word));
        const values = third === 'in' && first === 'for' && isSplitKnown ? loopValues(words.slice(3), variables) : null;
        variables.delete(second);
        forgetUsersOf(second, variables);
        loops.push({
          ...UNKNOWN_LOOP,
          ...(values?.length && { name: second, values, isUncertain: isAfterTest }),
          from: commands.length,
        });
      } else if (first === 'break' || first === 'continue') {
        for (const loop of loops.slice(-1)) {
          loop.isUncertain = true;
          for (const command of commands.slice(loop.from)) command.isConditional = true;
        }
      } else if (first === 'done') for (const loop of loops.splice(-1)) endLoop(loop);
      else if (first === 'shift' && scope.given !== null)
        scope.given = runsOnce && /^\d*$/.test(second) ? scope.given.slice(Number(second || 1)) : null;
      else if (first.includes('=') && functions.has(withoutAssignments(words)[0] ?? '')) {
        const call = withoutAssignments(words);
        const given = call.flatMap((word) => expanded(word, variables));
        const restore = assignForCall(words.slice(0, -call.length), scope);
        add(given, line, isConditional, runsOnce);
        restore();
      } else if (assignments.length > 0 && !words.some((word) => /(?:^|\/)nats$/.test(word))) {
        // Trust only plain assignments: `A=1 command` sets A for that command alone, and `declare -i` evaluates the
        // value.
        const isPlain = first.includes('=') ? withoutAssignments(words).length === 0 : !/^-\w*[ilun]/.test(second);
        // The script fills in an unquoted here-document before the other shell assigns anything.
        for (const { name, given } of hereScript?.isQuoted === false ? [] : assignments) {
          const growsInLoop = loops.length > 0 && new RegExp(`\\$\\{?${name}\\b`).test(given);
          const isArray = whole.includes(`${name}=(`);
          const isSure = isPlain && !isArray && staysInShell(whole) && !isUncertain() && !isChained && !growsInLoop;
          const assigned = expanded(given, variables).join(' ');
          if (first.startsWith('$') || first === 'set') forgetOtherCases(name, variables);
          forgetUsersOf(name, variables);
          if (isSure && !COMPUTED.test(given)) variables.set(name, [assigned]);
          // The new value is uncertain, so forget the variable, unless it already has that same value.
          else if (variables.get(name)?.[0] !== assigned) variables.delete(name);
        }
      } else if (words.length > 0 && !/^(?:\}|read|unset)$/.test(first)) {
        const known = commands.length;
        add(
          words.filter((word) => word !== '}').flatMap((word) => expanded(word, variables)),
          line,
          isConditional,
          runsOnce,
        );
        for (const command of commands.slice(known)) {
          addDoubt(command, doubtOfRedirection(written));
          if (hereScript?.isQuoted) addDoubt(command, doubtOfOtherShell(words.join(' '), hereScript.outer));
          if (captured !== undefined) command.isCaptured = true;
          if (command.outerLine === undefined && command.line > line) command.line += part.joined ?? 0;
        }
      }
      for (const [name, [earlier = '']] of before)
        if (earlier !== '' && earlier !== variables.get(name)?.[0])
          for (const command of commands.slice(loops[0]?.from ?? commands.length))
            if (command.words.some((word) => word.includes(earlier)))
              addDoubt(command, `The loop changes ${name}. Jetlab takes its first value for each turn.`);
      if (words.includes('}')) groups.pop();
      const beforeBlock = first === 'done' || first === '}' ? beforeBlocks.pop() : undefined;
      // A block before a pipe or in the background runs in a subshell, so its assignments may end with it.
      if (beforeBlock !== undefined && (operators[at] === '|' || operators[at] === '&'))
        for (const [name, values] of variables) if (beforeBlock.get(name) !== values) variables.delete(name);
      isChained = operators[at] === '&&' || operators[at] === '||';
      isAfterTest = (isChained || operators[at] === '|') && (isAfterTest || mayBeCondition(words, operators[at]));
    }
    leaveSubshell();
    const opened = hereScript === undefined ? hereScriptOf(whole) : undefined;
    if (opened !== undefined) hereScript = { ...opened, outer: new Map(variables) };
    const blockEnd = endOfUncertainBlock(whole);
    if (blockEnd !== undefined) blockEnds.push(blockEnd);
  }
  for (const command of commands.slice(unreachedFrom)) command.isUnreached = true;
  return commands;
}

/**
 * Applies the assignments that prefix a function call, as in `A=1 call`, and returns a cleanup to run after the call.
 * For bash, the cleanup restores the earlier values. A POSIX shell may keep the new values, so for other shells the
 * cleanup marks the variables as unknown.
 */
function assignForCall(assignments: readonly string[], { variables, isBash }: Scope): () => void {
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

function addDoubt(command: Command, doubt: string | undefined): void {
  if (doubt !== undefined) command.doubts = [...(command.doubts ?? []), doubt];
}

/**
 * Returns the commands that a function call runs, and updates the caller's variables. A variable that the function
 * changes gets its new value only if the whole function is certain to run. Otherwise the variable becomes unknown.
 */
function commandsOfCall(
  called: ShellFunction,
  given: readonly string[],
  caller: Scope,
  runsOnce: boolean,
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
  const commands = expandedCommands(called.body, scope);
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
function isFromCall({ words, ownLine }: Command, given: readonly string[]): boolean {
  const tokensOf = (text: string): string => ` ${text.replaceAll(/[^A-Za-z0-9]/g, ' ')} `;
  const isPart = (word: string, value: string): boolean =>
    ownLine === undefined && /[A-Za-z0-9]/.test(value) && tokensOf(word).includes(tokensOf(value));
  return given.some((value) => value !== '' && words.some((word) => word === value || isPart(word, value)));
}

/** Whether the commands of a line run in the script's own shell, where they can set its variables. */
function staysInShell(line: string): boolean {
  return !SUBSHELL.test(line.replaceAll(/'[^']*'|"[^"]*"/g, ''));
}

/** The variables that a command sets: `A=1`, `local a=$1 b=$2`, or `$A = 1` in PowerShell. */
function assignmentsIn(words: readonly string[]): { name: string; given: string }[] {
  const [first = '', second] = words;
  if (!/^(?:\$?(?:env:)?\w+=|export$|local$|readonly$|set$|declare$)/.test(first) && second !== '=') return [];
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
  const values = variables.get(name ?? '');
  // Without `[@]`, bash takes the first item of an array, and zsh takes all.
  if (values !== undefined) return values.length > 1 && !word.includes('[') ? [word] : values;
  let text = word;
  if (/[$%]/.test(word)) for (const [one, [value = '']] of variables) text = withVariable(text, one, value);
  // Use the default value of each `${NAME:-default}`.
  return [text.replaceAll(/\$\{\w+:?-([^{}$]*)\}/g, '$1')];
}

function withVariable(word: string, name: string, value: string): string {
  if (name === '' || !/[$%]/.test(word)) return word;
  const uses = new RegExp(`\\$(?:env:)?(?:${name}\\b|\\{${name}(?::-([^{}]*)|-[^{}]*)?\\})|%${name}%`, 'g');
  // `${NAME:-default}` takes its default for an empty value too.
  return word.replaceAll(uses, (_, usual: string = '') => value || usual);
}
