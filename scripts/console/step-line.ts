import type { Progress } from '#broker/cluster/provision/index.ts';

/**
 * The output to which `StepLine` writes its progress. It is standard error by default, so that standard output has only
 * the `--json` output.
 */
export interface Screen {
  isTTY?: boolean | undefined;
  write(text: string): unknown;
}

const LINE_EVERY_MS = 5_000;

/**
 * Shows the progress of a long step. A terminal gets one line that is rewritten in place. Other outputs get a line when
 * the text changes, and every five seconds during a download.
 */
export class StepLine {
  readonly #screen: Screen;
  readonly #now: () => number;
  readonly #startedAt: number;
  #lastText = '';
  #lastAt = 0;

  constructor(screen: Screen = process.stderr, now: () => number = Date.now) {
    this.#screen = screen;
    this.#now = now;
    this.#startedAt = now();
  }

  show(progress: Progress): void {
    const now = this.#now();
    if (this.#screen.isTTY === true) return void this.#screen.write(`\r\x1b[2K${wordsOf(progress)}`);
    if (progress.text === this.#lastText && now - this.#lastAt < LINE_EVERY_MS) return;
    this.#lastText = progress.text;
    this.#lastAt = now;
    this.#screen.write(`${wordsOf(progress)}\n`);
  }

  /** Prints the step's final line, with the time that the step took. */
  end(text: string): void {
    const seconds = ((this.#now() - this.#startedAt) / 1000).toFixed(1);
    this.#screen.write(`${this.#screen.isTTY === true ? '\r\x1b[2K' : ''}${text} (${seconds} s)\n`);
  }

  /** Removes the line of a step that has no result to report. */
  clear(): void {
    if (this.#screen.isTTY === true) this.#screen.write('\r\x1b[2K');
  }
}

export function wordsOf({ text, done, total }: Progress): string {
  if (done === undefined) return `${text} …`;
  if (total === undefined) return `${text}: ${megabytes(done)}`;
  return `${text}: ${megabytes(done)} of ${megabytes(total)}`;
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
