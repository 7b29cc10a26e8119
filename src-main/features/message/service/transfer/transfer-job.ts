import { JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { TransferJob } from '../../model/transfer.ts';

const MAX_PROBLEMS = 200;

/** One export, check or import: its progress and its cancellation. */
export class Job {
  readonly #stop = new AbortController();
  readonly #notify: () => void;
  #before = { at: performance.now(), done: 0 };
  state: TransferJob;

  constructor(state: Pick<TransferJob, 'id' | 'kind' | 'stream' | 'file'>, notify: () => void) {
    this.#notify = notify;
    this.state = {
      ...state,
      at: 'running',
      startedAt: Date.now(),
      endedAt: null,
      done: 0,
      total: null,
      bytes: 0,
      totalBytes: null,
      perSecond: 0,
      error: null,
      problems: [],
      problemCount: 0,
      masked: [],
      report: null,
      counts: null,
    };
  }

  get signal(): AbortSignal {
    return this.#stop.signal;
  }

  cancel(): void {
    this.#stop.abort();
  }

  set(change: Partial<TransferJob>): void {
    this.state = { ...this.state, ...change };
    const now = performance.now();
    if (now - this.#before.at >= 500) {
      const perSecond = ((this.state.done - this.#before.done) * 1_000) / (now - this.#before.at);
      this.#before = { at: now, done: this.state.done };
      this.state.perSecond = perSecond;
    }
    this.#notify();
  }

  problem(line: number, text: string): void {
    const { problems, problemCount } = this.state;
    this.state.problemCount = problemCount + 1;
    if (problems.length < MAX_PROBLEMS) this.state.problems = [...problems, { line, text }];
  }

  /** Runs the work until it succeeds, fails or is cancelled. Never rejects. */
  async play(work: (job: Job) => Promise<void>): Promise<void> {
    const end = (at: TransferJob['at'], error: TransferJob['error'] = null): void => {
      const seconds = Math.max(1, Date.now() - this.state.startedAt) / 1_000;
      this.set({ at, error, endedAt: Date.now() });
      this.state = { ...this.state, perSecond: this.state.done / seconds };
      this.#notify();
    };
    try {
      await work(this);
      end(this.signal.aborted ? 'cancelled' : 'done');
    } catch (error) {
      if (this.signal.aborted) end('cancelled');
      else
        end(
          'failed',
          error instanceof JetlabError ? error.toData() : toErrorData(error, `transfer.${this.state.kind}`),
        );
    }
  }
}
