import { ProcessGroup } from '#basics/node/process/index.ts';
import { placeOfError } from '#features/program/model/telling-lines.ts';

const KEPT_OUTPUT = 4_000;

export interface ProgramCommand {
  words: readonly string[];
  showsOutput: boolean;
  /** Set if `words` has one entry, which is a whole command line to run in a shell. */
  isShellLine?: boolean;
  /** For a program of the project: its name, its folder and its whole environment. */
  ofProject?: { name: string; cwd: string; env: Record<string, string> };
}

/** One run of the user's command, with the end of its output. */
export class Instance extends ProcessGroup {
  readonly #output: { text: string };

  /** @param input the text to write to the command's standard input. Without it, standard input stays open */
  constructor(
    { showsOutput, ofProject, ...command }: ProgramCommand,
    variables: Record<string, string>,
    input?: string,
  ) {
    const kept = { text: '' };
    const env = ofProject?.env ?? { ...process.env, ...variables };
    super(
      { ...command, cwd: ofProject?.cwd, env, input },
      {
        output(text) {
          kept.text = (kept.text + text).slice(-KEPT_OUTPUT);
          if (showsOutput) process.stderr.write(text);
        },
      },
    );
    this.#output = kept;
  }

  /** Describes how the process ended, such as "It ended with exit code 1. It printed: TimeoutError: timeout". */
  get endWords(): string {
    const lines = this.#output.text.split('\n').filter((line) => line.trim() !== '');
    // Masks credentials in URLs, because a client prints its URL in errors, with the password.
    const printed = lines
      .at(placeOfError(lines))
      ?.trim()
      .replaceAll(/\/\/[^\s/]+@/g, '//…@')
      .slice(0, 300);
    return `It ended with ${this.ended}.${printed === undefined ? '' : ` It printed: ${printed}`}`;
  }
}
