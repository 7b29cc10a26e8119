import { Instance, type ProgramCommand } from './instance.ts';
import type { LabView } from './lab-view.ts';

/** The time between the end of one run and the next. */
const PAUSE_MS = 100;

/** Runs the user's `--drive` command again and again, one run at a time, to make work for the program. */
export class Drive implements Disposable {
  /** The periods of the runs that failed. */
  readonly failed: { from: number; to: number }[] = [];
  successes = 0;
  /** How the latest failed run ended. */
  failure: string | null = null;
  readonly #timer: NodeJS.Timeout;
  #run: Instance | null = null;

  constructor(view: LabView, command: ProgramCommand) {
    let runs = 0;
    this.#timer = setInterval(() => {
      if (this.#run?.ended === null) return;
      if (this.#run) this.#note(this.#run);
      const variables = { NATS_URL: view.directUrl, JETLAB_RUN: String(++runs), JETLAB_ID: crypto.randomUUID() };
      this.#run = new Instance(command, variables, '');
    }, PAUSE_MS);
  }

  /** How many runs have ended. */
  get finished(): number {
    return this.successes + this.failed.length;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
    this.#run?.kill();
  }

  #note(run: Instance): void {
    if (run.exitCode === 0) this.successes++;
    else {
      this.failure = run.endWords;
      this.failed.push({ from: run.startedAt, to: run.endedAt ?? Date.now() });
    }
    run.kill();
  }
}
