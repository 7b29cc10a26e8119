import { Cell } from '#platform/rpc/cell.ts';
import { WorkerThread } from '#platform/worker-thread.ts';
import type { SearchQuery, SearchState } from '../../model/message.ts';
import type { SearchPlan } from './plan.ts';
import type { Progress, SearchAccess, SearchEvent, SearchRange, SearchTask } from './protocol.ts';

/** Number of matches that a search keeps. Others are only counted. */
export const MAX_ROWS = 2_000;
/** How long a thread may work after a stop request, before it is terminated. */
const STOP_GRACE_MS = 1_500;
const THREAD_MEMORY_MB = 1_024;

/** One search through one stream or all. It runs in a worker thread, and can be stopped and continued. */
export class SearchRun {
  readonly state: Cell<SearchState>;
  readonly #entry: string;
  /** What is left to search. A continued search gives it to a new thread. */
  readonly #ranges: SearchRange[];
  #worker: WorkerThread<'stop', SearchEvent> | null = null;
  /** When the thread began, and how many messages were checked before. */
  #begun = { at: 0, scanned: 0 };
  #grace: NodeJS.Timeout | null = null;

  constructor({ id, entry, plan, query }: { id: string; entry: string; plan: SearchPlan; query: SearchQuery }) {
    const { ranges, ...planned } = plan;
    this.#entry = entry;
    this.#ranges = [...ranges];
    this.state = new Cell<SearchState>({
      ...planned,
      id,
      query,
      at: 'stopped',
      problem: null,
      scanned: 0,
      found: 0,
      unjudged: 0,
      perSecond: 0,
      nextSeq: ranges[0]?.from ?? 1,
      rows: [],
    });
  }

  start(access: SearchAccess): void {
    const { value } = this.state;
    if (value.at === 'running' || value.at === 'done') return;
    this.#endThread();
    this.#begun = { at: performance.now(), scanned: value.scanned };
    const task: SearchTask = {
      ...access,
      query: value.query,
      ranges: this.#ranges,
      isEverywhere: value.stream === null,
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
    if (reported.at === 'progress') return this.#progressed(reported);
    if (reported.at === 'ended') return this.#ended(this.#ranges.length === 0 ? 'done' : 'stopped');
    if (reported.at === 'failed') return this.#failed(reported.error.message);
    const { value } = this.state;
    const over = this.#ranges.shift();
    if (over === undefined) return;
    if (reported.at === 'skipped') {
      this.state.set({ ...value, skipped: [...value.skipped, `${over.stream}: ${reported.error.message}`] });
    } else if (!reported.isCounted) {
      const remark = `The leader of ${over.stream} did not answer, so it is unknown whether the search saw all its messages.`;
      this.state.set({ ...value, remarks: [...value.remarks, remark] });
    }
  }

  #progressed({ nextSeq, rows, ...counts }: Progress): void {
    const [{ value }, [range]] = [this.state, this.#ranges];
    if (range === undefined) return;
    const begun = { ...range.begun, scanned: range.begun.scanned + counts.scanned };
    this.#ranges[0] = { ...range, from: nextSeq, begun };
    const scanned = value.scanned + counts.scanned;
    const seconds = Math.max(performance.now() - this.#begun.at, 1) / 1_000;
    this.state.set(
      {
        ...value,
        scanned,
        found: value.found + counts.found,
        unjudged: value.unjudged + counts.unjudged,
        nextSeq,
        perSecond: Math.round((scanned - this.#begun.scanned) / seconds),
        rows: rows.length === 0 ? value.rows : [...value.rows, ...rows],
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
