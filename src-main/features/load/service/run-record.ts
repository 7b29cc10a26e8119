import { NO_FIGURES } from '#broker/cluster/load/index.ts';
import type { AckGap, LoadFigures, LoadPlan, LoadStatus } from '#broker/cluster/load/model/load.ts';

/** The state of one load run: any value of the topic `load.status` except "idle". */
export type RunStatus = Exclude<LoadStatus, { at: 'idle' }>;
type Sample = RunStatus['history'][number];

/** The number of samples to keep: 60 s, with one every 250 ms. */
const HISTORY = 240;
const GAPS = 1_000;

/**
 * Builds the status of a run from the reports of the load process. Each report creates a new status object, so earlier
 * ones are never mutated.
 */
export class RunRecord {
  #status: RunStatus;

  constructor(runId: string, plan: LoadPlan, startedAt: number) {
    this.#status = {
      at: 'running',
      runId,
      plan,
      startedAt,
      endedAt: null,
      figures: NO_FIGURES,
      gaps: [],
      longestGapMs: 0,
      history: [],
      failure: null,
    };
  }

  get status(): RunStatus {
    return this.#status;
  }

  turn(at: 'running' | 'paused' | 'stopping'): void {
    if (this.#status.at !== 'ended') this.#status = { ...this.#status, at };
  }

  /**
   * Records new figures, a sample for the chart, and the current length of an ongoing period without acks (`openGap`).
   */
  measured(figures: LoadFigures, openGap: AckGap | null, sample: Sample): void {
    const history = [...this.#status.history.slice(1 - HISTORY), sample];
    this.#status = { ...this.#status, figures, history };
    if (openGap) this.gap(openGap);
  }

  /** Records a period without acks that began, continues or ended. Replaces the entry with the same start time. */
  gap(gap: AckGap): void {
    const { gaps, longestGapMs } = this.#status;
    const earlier = gaps.at(-1)?.startedAt === gap.startedAt ? gaps.slice(0, -1) : gaps;
    this.#status = {
      ...this.#status,
      gaps: [...earlier.slice(1 - GAPS), gap],
      longestGapMs: Math.max(longestGapMs, gap.lengthMs),
    };
  }

  end(figures: LoadFigures, failure: string | null, endedAt: number): void {
    this.#status = { ...this.#status, at: 'ended', figures, failure, endedAt };
  }
}
