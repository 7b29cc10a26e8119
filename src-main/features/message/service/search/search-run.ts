import { JetlabError } from '#basics/errors/errors.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { WorkerThread } from '#platform/worker-thread.ts';
import type { SearchState } from '../../model/message.ts';
import type { SearchAccess, SearchTask, SearchEvent } from './protocol.ts';

/** Number of matches that a search keeps. Others are only counted. */
export const MAX_ROWS = 2_000;
/** How long a thread may work after a stop request, before it is terminated. */
const STOP_GRACE_MS = 1_500;
const THREAD_MEMORY_MB = 1_024;

/** One search through the messages of a stream. It runs in a worker thread, and can be stopped and continued. */
export class SearchRun {
  readonly state: Cell<SearchState>;
  readonly #entry: string;
  readonly #task: Omit<SearchTask, 'begun' | 'maxRows' | keyof SearchAccess>;
  #worker: WorkerThread<'stop', SearchEvent> | null = null;
  /**
   * The counts up to the last time that this search was stopped. A continued search runs in a new thread, whose counts
   * are added to these.
   */
  #before = { scanned: 0, found: 0, unjudged: 0 };
  #begunAt = 0;
  #grace: NodeJS.Timeout | null = null;

  constructor(options: {
    id: string;
    entry: string;
    task: Omit<SearchTask, 'begun' | 'maxRows' | keyof SearchAccess>;
    total: number;
  }) {
    const { task } = options;
    this.#entry = options.entry;
    this.#task = task;
    this.state = new Cell<SearchState>({
      id: options.id,
      stream: task.stream,
      query: task.query,
      at: 'stopped',
      problem: null,
      scanned: 0,
      found: 0,
      unjudged: 0,
      perSecond: 0,
      total: options.total,
      nextSeq: task.from,
      rows: [],
    });
  }

  start(access: SearchAccess): void {
    const { value } = this.state;
    if (value.at === 'running' || value.at === 'done') return;
    this.#endThread();
    this.#before = { scanned: value.scanned, found: value.found, unjudged: value.unjudged };
    this.#begunAt = performance.now();
    const task: SearchTask = {
      ...this.#task,
      ...access,
      from: value.nextSeq,
      begun: { from: this.#task.from, scanned: value.scanned },
      maxRows: MAX_ROWS - value.rows.length,
    };
    this.#worker = new WorkerThread({
      entry: this.#entry,
      data: task,
      maxMemoryMb: THREAD_MEMORY_MB,
      onMessage: (reported) => this.#reported(reported),
      onEnd: (error) => (error === null ? this.#ended('stopped') : this.#failed(error.message)),
    });
    this.state.set({ ...value, at: 'running', problem: null });
  }

  stop(): void {
    if (this.state.value.at !== 'running' || this.#grace !== null) return;
    this.#worker?.send('stop');
    this.#grace = setTimeout(() => this.#ended('stopped'), STOP_GRACE_MS);
  }

  close(): void {
    this.#endThread();
  }

  #reported(reported: SearchEvent): void {
    if (reported.at === 'done') {
      const { nextSeq } = this.state.value;
      return this.#ended(nextSeq > this.#task.to || this.#grace === null ? 'done' : 'stopped');
    }
    if (reported.at === 'failed') return this.#failed(JetlabError.fromData(reported.error).message);
    const { value } = this.state;
    const seconds = (performance.now() - this.#begunAt) / 1_000;
    this.state.set(
      {
        ...value,
        scanned: this.#before.scanned + reported.scanned,
        found: this.#before.found + reported.found,
        unjudged: this.#before.unjudged + reported.unjudged,
        nextSeq: reported.nextSeq,
        perSecond: Math.round(reported.scanned / Math.max(seconds, 0.001)),
        rows: reported.rows.length === 0 ? value.rows : [...value.rows, ...reported.rows],
      },
      'measure',
    );
  }

  #failed(problem: string): void {
    this.#endThread();
    this.state.set({ ...this.state.value, at: 'failed', problem });
  }

  #ended(at: 'done' | 'stopped'): void {
    this.#endThread();
    if (this.state.value.at === 'running') this.state.set({ ...this.state.value, at });
  }

  #endThread(): void {
    if (this.#grace !== null) clearTimeout(this.#grace);
    this.#grace = null;
    void this.#worker?.terminate();
    this.#worker = null;
  }
}
