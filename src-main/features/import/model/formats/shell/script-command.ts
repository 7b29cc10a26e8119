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
  /** Set for an entry without words, which marks a line that the reader may follow wrongly. */
  isComplex?: boolean;
  /** Whether the command is written as `NAME=$(nats …)`. */
  isCaptured?: boolean;
}

/** The end of the sentence about a command with `isConditional`. */
export const UNDER_CONDITION = 'may not run, because of a condition, a loop or an exit. Jetlab takes it as run.';

/** Adds a doubt to a command, if there is one. */
export function addDoubt(command: Command, doubt: string | undefined): void {
  if (doubt !== undefined) command.doubts = [...(command.doubts ?? []), doubt];
}

/** The last part of a path. */
export function fileNameOf(path: string): string {
  return path.split('/').at(-1) ?? '';
}
