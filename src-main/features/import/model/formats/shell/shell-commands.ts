import { isPlainShell } from './plain-shell.ts';
import { addDoubt, type Command } from './script-command.ts';
import {
  doubtOfBlank,
  doubtOfOtherShell,
  doubtOfOperator,
  doubtOfRunner,
  doubtOfShellArguments,
} from './shell-doubts.ts';
import {
  changesArguments,
  declaredBy,
  endingOf,
  forgetChanged,
  forgetOtherCases,
  forgetUsersOf,
  hereScriptOf,
  isPlainAssignment,
  withoutAssignments,
} from './shell-effects.ts';
import { ShellFlow } from './shell-flow.ts';
import {
  handedOnCallsIn,
  hiddenCallsIn,
  isSetIn,
  setsVariable,
  withAlternatives,
  withArguments,
  withFunctions,
  type ShellFunction,
} from './shell-functions.ts';
import { assignForCall, commandsOfCall, isFromCall, scopeOfScript, type Scope } from './shell-scope.ts';
import {
  SYSTEM_PREFIX,
  ASSIGNED,
  assignmentsIn,
  COMPUTED,
  expanded,
  loopValues,
  restoreVariables,
  variablesIn,
  type Variables,
} from './shell-variables.ts';
import {
  operatorsIn,
  quotedCommandsOf,
  scriptLines,
  splitAfterArray,
  withDollars,
  withoutCapture,
  withoutQuotes,
  withoutSubshells,
  withoutSubstitutedTool,
  type ScriptLine,
} from './shell-words.ts';

/**
 * The maximum number of function body lines to read, summed over all calls. Without a limit, nested calls could
 * multiply the lines to read.
 */
const MAX_CALLED_LINES = 20_000;
/** Matches a command inside a string argument of another command, as in `sh -c "nats stream add …"`. */
const INNER = /(?:^|\s)(?:\S*\/)?(?:nats|rpk|kafka-topics(?:\.sh)?)\s/;
/** Matches a command that prints or ignores its arguments, so a `nats …` among them does not run. */
const PRINTS = /^@?(?::|echo|printf|Write-Host|Write-Output)$/i;
/** Matches a line with a pipe or a background job. An assignment there stays in a subshell. */
const SUBSHELL = /(?<!\|)\|(?!\|)|\s&(?:\s|$)/;
/** Matches a word that has only variables or arguments, without quotes. */
const UNQUOTED = /^(?:\$(?:\w+|[@*]|\{\w+(?::?-[^{}'"]*)?\}))+$/;
/** Matches a list that the shell joins to one word. */
const JOINED = /^"\$(?:\*|\{\w+\[\*\]\})"$/;
/** Matches an unquoted word that stands for file names. With a dot before `*`, it is taken as a subject. */
const GLOB = /^[\w-]*[*?[][^'"]*$/;
/** Matches the head of a function definition that `withFunctions` has not recognized. */
const UNREAD_FUNCTION = /^[^'"#]*\w ?\(\)\s*[({]/;

/**
 * Returns the commands of an sh, PowerShell or Windows batch script, as far as they are known without running it.
 * Handles quotes, continued lines, functions, variables with a plain value, and loops over words or a range of numbers.
 * A variable that is set conditionally, or by another command, is left unexpanded.
 */
export function commandsIn(text: string): Command[] {
  return readLines(scriptLines(text), scopeOfScript(text))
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

function readLines(lines: readonly ScriptLine[], scope: Scope): Command[] {
  return new ScriptReader(scope).read(lines);
}

/** One command of a line, with the line's number and text. */
interface Statement extends ScriptLine {
  /** The words as they are written, with their quotes. */
  written: readonly string[];
  /** The words without quotes and leading keywords. */
  words: string[];
  isConditional: boolean;
  /** Whether it certainly runs once, in the script's own shell. */
  runsOnce: boolean;
  isCaptured: boolean;
}

/** Reads the lines of a script, or of one function call, in the order in which a shell would run them. */
class ScriptReader {
  readonly #scope: Scope;
  readonly #commands: Command[] = [];
  readonly #complex: Command[] = [];
  readonly #flow: ShellFlow;
  /** Whether a here-document has gone to another shell. An `exit` may then end only that one. */
  #hasOtherShell = false;
  /** The open here-document for another shell, with the script's variables before it. */
  #hereScript: { end: string; isQuoted: boolean; outer: Variables } | undefined;

  constructor(scope: Scope) {
    this.#scope = scope;
    this.#flow = new ShellFlow(this.#commands, scope);
  }

  read(lines: readonly ScriptLine[]): Command[] {
    for (const part of withFunctions(lines.flatMap(splitAfterArray))) {
      if ('body' in part) this.#scope.functions.set(part.name, { ...part, isConditional: this.#flow.isUncertain });
      else if (part.text.trim() === this.#hereScript?.end) {
        restoreVariables(this.#scope.variables, this.#hereScript.outer);
        this.#hereScript = undefined;
      } else this.#readLine(part);
    }
    this.#flow.endScript();
    return [...this.#complex, ...this.#commands];
  }

  #readLine(source: ScriptLine): void {
    const { given, functions, variables } = this.#scope;
    const text = given === null || /\bshift\b/.test(source.text) ? source.text : withAlternatives(source.text, given);
    this.#flow.beginLine(text);
    if (!isPlainShell(text)) this.#markComplex(source.line);
    this.#addUnfollowed(hiddenCallsIn(text, functions), source.line);
    const [, variable = '', value = ''] = ASSIGNED.exec(text) ?? [];
    const items = /^\(([^]*)\)\s*$/.exec(value)?.[1];
    if (items !== undefined && this.#flow.isInLoop) this.#markComplex(source.line);
    if (items !== undefined) return this.#assignArray(variable, items);
    this.#hasOtherShell ||= /sh\b.*<</.test(text);
    const operators = operatorsIn(text);
    const earlier: string[] = [];
    for (const [at, quoted] of quotedCommandsOf(text).entries()) {
      if (quoted.length === 0) continue;
      const { words, captured } = withoutCapture(quoted);
      this.#readCommand(withoutSubstitutedTool(words, earlier), captured, operators[at], { ...source, text });
      earlier.push(...words);
    }
    const opened = this.#hereScript === undefined ? hereScriptOf(text) : undefined;
    if (opened !== undefined) this.#hereScript = { ...opened, outer: new Map(variables) };
    this.#flow.endLine(text);
  }

  /** @param captured the variable that gets the command's output */
  #readCommand(
    quoted: readonly string[],
    captured: string | undefined,
    operator: string | undefined,
    source: ScriptLine,
  ): void {
    const flow = this.#flow;
    const before = flow.isInLoop ? new Map(this.#scope.variables) : null;
    if (captured !== undefined) this.#forget(captured);
    const { words: written, begins, ends } = withoutSubshells(quoted, flow.openSubshells);
    if (begins > 0) flow.beginSubshell();
    const { words, isConditional } = flow.beginCommand(this.#unquote(written));
    const statement: Statement = {
      ...source,
      written,
      words,
      isConditional: isConditional || UNREAD_FUNCTION.test(source.text),
      runsOnce: flow.isSure && !flow.isInLoop && staysInShell(source.text),
      isCaptured: captured !== undefined,
    };
    this.#followBuiltins(statement);
    flow.afterChange((name) => isSetIn(written.join(' '), name));
    this.#run(statement);
    if (before !== null) this.#doubtChangesInLoop(before, source.line);
    flow.endCommand(words, operator);
    if (ends > 0) flow.endSubshell();
  }

  /** Follows what `local`, `read`, `unset`, `exit` and similar commands do to the shell. */
  #followBuiltins({ words, text, line, isConditional }: Statement): void {
    const { variables, functions, locals } = this.#scope;
    const flow = this.#flow;
    if (flow.isSure && flow.openSubshells === 0)
      for (const name of declaredBy(words)) if (!locals.has(name)) locals.set(name, variables.get(name));
    // Outside a function, `local` is an error.
    if (words[0] === 'local' && this.#scope.given === null) this.#markComplex(line);
    forgetChanged(words, variables);
    if (words[0] === 'unset' && words[1] === '-f' && !isConditional)
      for (const name of words.slice(2)) functions.delete(name);
    const alwaysRuns = !isConditional && !flow.isChained && !this.#hasOtherShell && staysInShell(text);
    flow.leave(endingOf(words, alwaysRuns), words[0] === 'exit');
  }

  #run(statement: Statement): void {
    const scope = this.#scope;
    const { words } = statement;
    const [first = ''] = words;
    if (first === 'for' || first === 'select') this.#beginLoop(statement);
    else if (first === 'break' || first === 'continue') this.#flow.interruptLoop();
    else if (first === 'done') this.#flow.endLoop();
    else if (scope.given !== null && changesArguments(words)) {
      scope.given = this.#argumentsAfter(statement, scope.given);
      if (scope.given === null) this.#markComplex(statement.line);
    } else if (first.includes('=') && scope.functions.has(withoutAssignments(words)[0] ?? ''))
      this.#callWithAssignments(statement);
    else if (assignmentsIn(words).length > 0 && !words.some((word) => /(?:^|\/)nats$/.test(word)))
      this.#assign(statement);
    else if (words.length > 0 && !/^(?:\}|read|unset)$/.test(first)) this.#addWithDoubts(statement);
  }

  /** Returns the arguments of a function after `shift` or `set`; `null` if they are unknown. */
  #argumentsAfter({ words: [name, second = '', ...rest], runsOnce }: Statement, given: string[]): string[] | null {
    for (const command of this.#flow.loopCommands)
      addDoubt(command, 'The loop changes its arguments. What the later turns add is missing or wrong.');
    if (!runsOnce) return null;
    // Bash refuses to shift more arguments than there are.
    const count = Number(second || 1);
    if (name === 'shift') return count <= given.length || given.length === 0 ? given.slice(count) : null;
    const values = this.#expand(rest);
    return second === '--' && !/[$`]/.test(values.join()) ? values : null;
  }

  #beginLoop({ words: [keyword, name = '', third, ...list], written, line }: Statement): void {
    const { splitting, variables } = this.#scope;
    const isSplitKnown = splitting !== 'unknown' || !written.some((word) => UNQUOTED.test(word));
    const values =
      keyword === 'for' && third === 'in' && isSplitKnown && !written.some((word) => GLOB.test(word))
        ? loopValues(list, variables)
        : null;
    // The values are filled in after the words of the body are split.
    if (values?.some((value) => !/^\S+$/.test(value))) this.#markComplex(line);
    this.#forget(name);
    this.#flow.beginLoop(name, values);
  }

  #doubtChangesInLoop(before: Variables, line: number): void {
    for (const [name, values] of before) {
      const [earlier = ''] = values;
      if (values.join(' ') === this.#scope.variables.get(name)?.join(' ')) continue;
      this.#markComplex(line);
      for (const command of this.#flow.loopCommands)
        if (command.words.some((word) => word.includes(earlier)))
          addDoubt(command, `The loop changes ${name}. Jetlab takes its first value for each turn.`);
    }
  }

  #assign({ words, written, text }: Statement): void {
    // The script fills in an unquoted here-document before the other shell assigns anything.
    if (this.#hereScript?.isQuoted === false) return;
    const { variables } = this.#scope;
    const [first = ''] = words;
    const isPlain = isPlainAssignment(words, written);
    // The shell fills in all arguments of `export` or `local` before it assigns the first.
    const known = first.includes('=') ? variables : new Map(variables);
    for (const { name, given } of assignmentsIn(words)) {
      const growsInLoop = this.#flow.isInLoop && new RegExp(`\\$\\{?${name}\\b`).test(given);
      // A plain assignment to an array replaces only its first item.
      const isArray = text.includes(`${name}=(`) || (variables.get(name)?.length ?? 0) > 1;
      const isSure = isPlain && !isArray && staysInShell(text) && this.#flow.isSure && !growsInLoop;
      const assigned = expanded(given, known).join(' ');
      if (first.startsWith('$') || first === 'set') forgetOtherCases(name, variables);
      forgetUsersOf(name, variables);
      if (isSure && !COMPUTED.test(given)) variables.set(name, [assigned]);
      // The new value is uncertain, so forget the variable, unless it already has that same value.
      else if (variables.get(name)?.[0] !== assigned) variables.delete(name);
    }
  }

  #assignArray(name: string, items: string): void {
    const { variables } = this.#scope;
    const values = this.#expand(this.#unquote(quotedCommandsOf(items).flat()));
    this.#forget(name);
    if (this.#flow.isSure && !COMPUTED.test(items)) variables.set(name, values);
    this.#flow.endCommand([]);
  }

  #forget(name: string): void {
    this.#scope.variables.delete(name);
    forgetUsersOf(name, this.#scope.variables);
  }

  #callWithAssignments(statement: Statement): void {
    const call = withoutAssignments(statement.words);
    const given = this.#expand(call);
    const restore = assignForCall(statement.words.slice(0, -call.length), this.#scope);
    this.#add(given, statement);
    restore();
  }

  #addWithDoubts(statement: Statement): void {
    const { words, written, line, joined = 0, isCaptured } = statement;
    const known = this.#commands.length;
    const valueOf = (variable: string): string => this.#expand(this.#unquote([variable])).join(' ');
    const ofBlank = this.#scope.splitting === 'never' ? undefined : doubtOfBlank(written, valueOf);
    this.#add(this.#expand(words.filter((word) => word !== '}')), statement);
    for (const command of this.#commands.slice(known)) {
      addDoubt(command, doubtOfOperator(written));
      addDoubt(command, ofBlank);
      if (this.#hereScript?.isQuoted) addDoubt(command, doubtOfOtherShell(words.join(' '), this.#hereScript.outer));
      if (isCaptured) command.isCaptured = true;
      if (command.outerLine === undefined && command.line > line) command.line += joined;
    }
  }

  /** Adds a command, or the commands of the function or the inner script that it runs. */
  #add(words: string[], statement: Statement): void {
    const { line, isConditional } = statement;
    const [name = '', ...given] = words;
    const called = this.#scope.functions.get(name);
    if (called !== undefined && this.#scope.called.lines < MAX_CALLED_LINES)
      return this.#addCall(called, given, statement);
    const onlyPrints = PRINTS.test(name);
    if (!onlyPrints) this.#addUnfollowed(handedOnCallsIn(words, this.#scope.functions), line);
    const inner = onlyPrints ? undefined : given.find((word, at) => INNER.test(word) && !isFreeText(word, words[at]));
    if (inner === undefined) this.#commands.push({ line, words, isConditional });
    else this.#addInnerScript(words, inner, statement);
  }

  #addCall(called: ShellFunction, given: string[], { line, isConditional, runsOnce, written }: Statement): void {
    // An unknown variable without quotes can be any number of arguments.
    const open = this.#expand(written.filter((word) => UNQUOTED.test(word))).flatMap(variablesIn);
    if (open.some((name) => !this.#flow.isOfLoop(name))) this.#markComplex(line);
    const { commands, exited } = commandsOfCall(called, given, this.#scope, runsOnce, readLines);
    this.#flow.afterChange((name) => setsVariable(called, name));
    for (const command of commands)
      this.#commands.push({
        ...command,
        ...(isFromCall(command, given) && { line, ownLine: command.ownLine ?? command.line }),
        outerLine: line,
        isConditional: isConditional || called.isConditional === true || command.isConditional === true,
      });
    this.#flow.leave(exited === 'yes' && (isConditional || !runsOnce) ? 'maybe' : exited, true);
  }

  /** Adds the commands of a script that is an argument of a command, as in `sh -c "…"`. */
  #addInnerScript(words: string[], argument: string, { line, isConditional }: Statement): void {
    const runner = words.slice(0, words.indexOf(argument));
    const script = withDollars(argument);
    // The outer shell fills in its variables first, so quotes inside the script do not protect them.
    const outer = variablesIn(argument);
    const hasOuter = (word: string): boolean => variablesIn(withDollars(word)).some((name) => outer.includes(name));
    const { variables } = this.#scope;
    const scope = { ...this.#scope, variables: new Map(variables), locals: new Map(), isBash: false, given: null };
    const isSameShell = runner[0] === 'eval' || runner[0] === 'trap';
    const doubts = [
      doubtOfRunner(runner),
      doubtOfShellArguments(words),
      isSameShell ? undefined : doubtOfOtherShell(script, variables),
    ];
    for (const command of readLines(scriptLines(script), scope))
      this.#commands.push({
        ...command,
        words: command.words.map((word) => (hasOuter(word) ? withDollars(word) : word)),
        line: line + (command.outerLine ?? command.line) - 1,
        outerLine: undefined,
        doubts: [...(command.doubts ?? []), ...doubts],
        isConditional: isConditional || command.isConditional === true,
      });
  }

  #markComplex(line: number): void {
    // The commands and assignments of an uncertain block are in doubt anyway.
    if (!this.#flow.isUncertain) this.#complex.push({ line, words: [], isComplex: true });
  }

  #addUnfollowed(functions: readonly string[], line: number): void {
    for (const name of functions) this.#commands.push({ line, words: [name], isUnfollowed: true });
  }

  /** Removes quotes, fills in the arguments of a function call, and splits an unquoted variable at its blanks. */
  #unquote(written: readonly string[]): string[] {
    const { given, splitting } = this.#scope;
    return written.flatMap((word) => {
      const words = given === null ? [withoutQuotes(word)] : withArguments(withoutQuotes(word), given);
      if (JOINED.test(word)) return this.#expand(words).join(' ');
      if (splitting !== 'at-blanks' || !UNQUOTED.test(word)) return words;
      const values = this.#expand(words);
      return values.every((value) => /^\S+$/.test(value))
        ? words
        : values.flatMap((value) => value.match(/\S+/g) ?? []);
    });
  }

  #expand(words: readonly string[]): string[] {
    return words.flatMap((word) => expanded(word, this.#scope.variables));
  }
}

/** Whether a word is a description or metadata, which can mention `nats` without being a script. */
function isFreeText(word: string, before = ''): boolean {
  return /^--(?:description|metadata)=/.test(word) || /^--(?:description|metadata)$/.test(before);
}

/** Whether the commands of a line run in the script's own shell, where they can set its variables. */
function staysInShell(line: string): boolean {
  return !SUBSHELL.test(line.replaceAll(/'[^']*'|"[^"]*"|\$\{[^{}]*\}/g, ''));
}
