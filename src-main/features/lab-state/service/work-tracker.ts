import { Cell } from '#platform/rpc/cell.ts';
import { labStateError } from '../model/errors.ts';
import type { LabStateWork } from '../model/lab-state.ts';

type Working = Extract<LabStateWork, { at: 'working' }>;

/** Tracks the running save, restore or resize of the lab, and its progress. At most one runs at a time. */
export class WorkTracker {
  readonly cell = new Cell<LabStateWork>({ at: 'idle' });
  #cancel: AbortController | null = null;
  #over: Promise<unknown> = Promise.resolve();

  /**
   * Runs one operation, such as a save or a restore. If it is cancelled, it rejects with `lab-state-cancelled`.
   *
   * @throws JetlabError `lab-busy` while another operation is running
   */
  async run<T>(doing: Working['doing'], name: string, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { value } = this.cell;
    if (value.at === 'working') {
      throw labStateError('lab-busy', { action: `Work on “${name}”`, what: `work on “${value.name}”` });
    }
    const cancel = new AbortController();
    this.#cancel = cancel;
    this.cell.set({
      at: 'working',
      doing,
      name,
      step: 'copying',
      startedAt: Date.now(),
      done: 0,
      total: 0,
      canCancel: true,
    });
    const running = work(cancel.signal);
    this.#over = running.catch(() => undefined);
    try {
      return await running;
    } catch (error) {
      throw cancel.signal.aborted && isAbort(error, cancel.signal)
        ? labStateError('lab-state-cancelled', { name })
        : error;
    } finally {
      this.#cancel = null;
      this.cell.set({ at: 'idle' });
    }
  }

  /** Begins a new step. `total` is the number of bytes to copy or of tasks to do; 0 if there is nothing to count. */
  step(step: Working['step'], total = 0): void {
    this.#change({ step, done: 0, total });
  }

  more(amount: number): void {
    const { value } = this.cell;
    if (value.at === 'working') this.cell.set({ ...value, done: value.done + amount }, 'measure');
  }

  /** Marks the running work as no longer cancellable. */
  pointOfNoReturn(): void {
    this.#change({ canCancel: false });
  }

  /** Cancels the work if that is still possible. */
  cancel(): void {
    const { value } = this.cell;
    if (value.at === 'working' && value.canCancel) this.#cancel?.abort(new Error('cancelled'));
  }

  async close(): Promise<void> {
    this.cancel();
    await this.#over;
  }

  #change(change: Partial<Working>): void {
    const { value } = this.cell;
    if (value.at === 'working') this.cell.set({ ...value, ...change });
  }
}

function isAbort(error: unknown, signal: AbortSignal): boolean {
  return error === signal.reason || (error instanceof Error && error.name === 'AbortError');
}
