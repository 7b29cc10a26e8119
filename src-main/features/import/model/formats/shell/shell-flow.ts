import { assetAskedBy, assetNamedBy, natsCommandIn } from './nats-command.ts';
import { addDoubt, type Command } from './script-command.ts';
import { endOfUncertainBlock, mayBeCondition, templateBlocksIn, type Ending } from './shell-effects.ts';
import type { Scope } from './shell-scope.ts';
import { restoreVariables, withVariable, type Variables } from './shell-variables.ts';

/**
 * Matches a word that can precede a command without being part of it, such as a shell keyword or the prompt `$` in
 * documentation.
 */
const KEYWORD = /^(?:\$|do|then|else|\{|sudo|time|exec|!|if|elif|while|until)$/;
/** Matches an `if` of a batch file or of PowerShell that ends with its line. */
const ONE_LINE_IF = /^\s*if (?!.*\b(?:then|nats)\b).*(?: set \w+=[^(]*|\)\s*\{.*\})$/;
/** A loop whose values are unknown. Its commands are listed once, with its variable unset. */
const UNKNOWN_LOOP: Omit<Loop, 'from'> = { name: '', values: [''], isUncertain: true };

/** A loop in a script. `from` is the index of its first command in the list of commands read so far. */
interface Loop {
  name: string;
  values: string[];
  from: number;
  /** Whether the loop's body might not run once per value: the values are unknown, or it has `break` or `continue`. */
  isUncertain: boolean;
  /** The index of the first command after a change of the loop's variable. */
  changedFrom?: number;
}

/**
 * Follows the conditions, loops, subshells and exits of a script, to know whether and how often a command runs. It
 * changes the commands that were read so far: it repeats those of a loop, and marks those that may not run.
 */
export class ShellFlow {
  readonly #commands: Command[];
  readonly #scope: Scope;
  readonly #loops: Loop[] = [];
  /** How many `if` and `case` statements are open. */
  #conditions = 0;
  /** For each open block whose commands may not run, the text that closes it (see `endOfUncertainBlock`). */
  readonly #blockEnds: string[] = [];
  /** For each open subshell, the variables as they were before it began. Its assignments end with it. */
  readonly #beforeSubshells: Variables[] = [];
  /** For each open `{ … }` group and subshell, whether it follows `&&` or `||`. */
  readonly #groups: boolean[] = [];
  /** For each open loop and `{ … }` group, the variables as they were before it began. */
  readonly #beforeBlocks: Variables[] = [];
  #mayHaveEnded = false;
  /** The index of the first command that is never reached. */
  #unreachedFrom = Infinity;
  #isChained = false;
  /** Whether an earlier command of the chain is a condition. */
  #isAfterTest = false;
  /** After `nats stream info A ||`: that asset. Only a command that adds it has the same result either way. */
  #missing: string | undefined;

  constructor(commands: Command[], scope: Scope) {
    this.#commands = commands;
    this.#scope = scope;
  }

  /** Whether the command is inside a block that may not run. */
  get isUncertain(): boolean {
    return (
      this.#conditions > 0 ||
      this.#blockEnds.length > 0 ||
      this.#groups.includes(true) ||
      this.#loops.some((loop) => loop.isUncertain)
    );
  }

  /** Whether the command may not run: because of its block, a condition in its chain, or an earlier `exit`. */
  get isConditional(): boolean {
    return this.isUncertain || this.#isAfterTest || this.#mayHaveEnded;
  }

  /** Whether the command follows `&&` or `||`, which can be at the end of the line before. */
  get isChained(): boolean {
    return this.#isChained;
  }

  /** Whether later commands can rely on what this one assigns. */
  get isSure(): boolean {
    return !this.isUncertain && !this.#isChained;
  }

  get isInLoop(): boolean {
    return this.#loops.length > 0;
  }

  /** Whether a variable gets its values when an open loop ends. */
  isOfLoop(name: string): boolean {
    return this.#loops.some((loop) => loop.name === name);
  }

  get openSubshells(): number {
    return this.#beforeSubshells.length;
  }

  /** The commands since the start of the outermost open loop. */
  get loopCommands(): Command[] {
    return this.#commands.slice(this.#loops[0]?.from ?? this.#commands.length);
  }

  /** Counts the conditions of a template in this line, and closes the uncertain block that the line ends. */
  beginLine(text: string): void {
    this.#conditions = Math.max(0, this.#conditions + templateBlocksIn(text));
    if (text.trim().split(/[\s;]/, 1)[0] === this.#blockEnds.at(-1)) this.#blockEnds.pop();
  }

  /** Closes a condition that ends with this line, and opens the uncertain block that the line begins. */
  endLine(text: string): void {
    if (ONE_LINE_IF.test(text)) this.#conditions -= 1;
    const blockEnd = endOfUncertainBlock(text);
    if (blockEnd !== undefined) this.#blockEnds.push(blockEnd);
  }

  /** Follows the keywords before a command, such as `then` or `do`, and returns the command without them. */
  beginCommand(all: readonly string[]): { words: string[]; isConditional: boolean } {
    const words = [...all];
    // Read this before `if` is counted below, because the condition of an `if` always runs.
    let { isConditional } = this;
    for (; ; words.shift()) {
      const [word = '', next = ''] = words;
      if (word === 'case') {
        this.#conditions += 1;
        isConditional = true;
        // The first branch can begin on the same line, after `case WORD in`.
        words.splice(0, words.indexOf('in', 2));
        continue;
      }
      // Drop the pattern of a `case` branch, such as `prod)`, which precedes the branch's first command.
      if (this.#conditions > 0 && /^[^$(=]*\)$/.test(word)) continue;
      if (!KEYWORD.test(word)) break;
      if (word === 'while' || word === 'until') this.beginLoop('', null);
      if (word === 'if') this.#conditions += 1;
      if (word === '{' || word === 'do') this.#beforeBlocks.push(new Map(this.#scope.variables));
      if (word === '{') this.#groups.push(this.#isAfterTest);
      this.#mayHaveEnded ||= word === 'exec' && /^[\w./$-]+$/.test(next);
    }
    if (words[0] === 'fi' || words[0] === 'esac') this.#conditions = Math.max(0, this.#conditions - 1);
    const added = this.#missing === undefined ? null : natsCommandIn(words);
    isConditional ||= added !== null && assetNamedBy(added) !== this.#missing;
    return { words, isConditional };
  }

  /** Closes the block that a command ends, and follows the operator after it. */
  endCommand(words: readonly string[], operator?: string): void {
    const { variables } = this.#scope;
    if (words.includes('}')) this.#groups.pop();
    const before = words[0] === 'done' || words[0] === '}' ? this.#beforeBlocks.pop() : undefined;
    // A block before a pipe or in the background runs in a subshell, so its assignments may end with it.
    if (before !== undefined && (operator === '|' || operator === '&'))
      for (const [name, values] of variables) if (before.get(name) !== values) variables.delete(name);
    this.#missing = operator === '||' ? assetAskedBy(words) : undefined;
    this.#isChained = operator === '&&' || operator === '||';
    this.#isAfterTest = (this.#isChained || operator === '|') && (this.#isAfterTest || mayBeCondition(words, operator));
  }

  beginSubshell(): void {
    this.#beforeSubshells.push(new Map(this.#scope.variables));
    this.#groups.push(this.#isAfterTest);
  }

  endSubshell(): void {
    const before = this.#beforeSubshells.pop();
    if (before === undefined) return;
    this.#groups.pop();
    restoreVariables(this.#scope.variables, before);
  }

  /** Opens a loop. `values` is `null` if they are unknown. */
  beginLoop(name: string, values: string[] | null): void {
    const loop = values?.length ? { name, values, isUncertain: this.#isAfterTest } : UNKNOWN_LOOP;
    this.#loops.push({ ...loop, from: this.#commands.length });
  }

  /** Follows `break` or `continue`: the commands of the innermost loop may not run for each value. */
  interruptLoop(): void {
    const loop = this.#loops.at(-1);
    if (loop === undefined) return;
    loop.isUncertain = true;
    for (const command of this.#commands.slice(loop.from)) command.isConditional = true;
  }

  /** Repeats the commands of the innermost loop for each of its values. */
  endLoop(): void {
    const loop = this.#loops.pop();
    if (loop === undefined) return;
    const { name, values, from, changedFrom = Infinity } = loop;
    for (const command of this.#commands.slice(changedFrom))
      if (command.words.some((word) => withVariable(word, name, '') !== word))
        addDoubt(
          command,
          `A command or a function before this command sets ${name}. Jetlab takes the value from the loop.`,
        );
    const body = this.#commands.splice(from);
    for (const value of values)
      for (const command of body)
        this.#commands.push({ ...command, words: command.words.map((word) => withVariable(word, name, value)) });
  }

  /** Notes the open loops whose variable a command or a called function sets. */
  afterChange(sets: (name: string) => boolean): void {
    for (const loop of this.#loops) if (sets(loop.name)) loop.changedFrom ??= this.#commands.length;
  }

  /** Follows a command that may end the script (`isExit`) or the function. */
  leave(ending: Ending, isExit: boolean): void {
    if (ending === 'no') return;
    const isInSubshell = this.openSubshells > 0;
    this.#mayHaveEnded = true;
    if (ending === 'yes' && !isInSubshell && !this.isInLoop)
      this.#unreachedFrom = Math.min(this.#unreachedFrom, this.#commands.length);
    else for (const command of this.loopCommands) command.isConditional = true;
    if (isExit && !isInSubshell && this.#scope.exited !== 'yes') this.#scope.exited = ending;
  }

  /** Marks the commands that are never reached. */
  endScript(): void {
    for (const command of this.#commands.slice(this.#unreachedFrom)) command.isUnreached = true;
  }
}
