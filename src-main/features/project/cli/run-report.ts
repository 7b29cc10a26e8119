import { JUNIT_REPORT, OutputFile } from '#cli/output-file.ts';
import { junitText, type FileWarning } from '../model/request/junit.ts';
import type { RequestOutcome } from '../model/request/outcome.ts';

const UNFINISHED = 'The run did not finish.';
/** The pause after an update, as a multiple of the time that it took. A long report must not slow the run down. */
const PAUSE_FACTOR = 10;

/** The JUnit report of a run of requests. It is written as results come in, because the run can be killed. */
export class RunReport {
  readonly #file: OutputFile | undefined;
  readonly #results: { file: string; outcome: RequestOutcome }[] = [];
  readonly #warnings: FileWarning[] = [];
  #pause: NodeJS.Timeout | undefined;
  /** Set if the user has ended the run early. The final report then still says that the run did not finish. */
  isInterrupted = false;

  /** Replaces the report of an earlier run at once. Without a path, nothing is written. */
  constructor(path: string | undefined) {
    this.#file = OutputFile.optional(path, JUNIT_REPORT);
    this.#write(UNFINISHED);
  }

  /** Adds a warning, which is written with the next result. */
  note(warning: FileWarning): void {
    this.#warnings.push(warning);
  }

  /** Adds the result of a request file. */
  add(result: { file: string; outcome: RequestOutcome }): void {
    this.#results.push(result);
    if (this.#pause === undefined) this.#update();
  }

  /** Writes the final report. @param error why the run ended early */
  end(error?: string): void {
    clearTimeout(this.#pause);
    this.#write(error ?? (this.isInterrupted ? UNFINISHED : undefined));
  }

  #update(): void {
    const [startedAt, written] = [performance.now(), this.#results.length];
    try {
      this.#write(UNFINISHED);
    } catch {
      // The run goes on, because `end` writes again and reports the error.
    }
    const resume = (): void => {
      this.#pause = undefined;
      if (this.#results.length > written) this.#update();
    };
    this.#pause = setTimeout(resume, (performance.now() - startedAt) * PAUSE_FACTOR);
  }

  #write(message: string | undefined): void {
    const error = message === undefined ? undefined : { message, at: Date.now() };
    this.#file?.write(junitText(this.#results, this.#warnings, error));
  }
}
