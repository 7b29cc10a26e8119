import type { BootStep, BootStepId } from './model/lab.ts';
import type { NodeName } from './model/node.ts';

/**
 * The ids of the boot steps that `Cluster` reports. The first step, which finds the nats-server binary, is left out
 * because the caller of `Cluster` reports it.
 */
export type ClusterStepId = Exclude<BootStepId, 'server-program'>;

const ORDER: readonly ClusterStepId[] = ['processes', 'routes', 'meta-leader', 'jetstream'];

/**
 * Tracks the steps of one cluster start, and reports each change of a step. A report contains the whole step, not only
 * what changed.
 */
export class BootLog {
  readonly #steps = new Map<ClusterStepId, BootStep>();
  readonly #notify: (step: BootStep) => void;
  readonly #startedAt: number;

  /**
   * `startedAt` is in milliseconds since the epoch. It is the start time of every step, because Jetlab checks all steps
   * in parallel from the beginning.
   */
  constructor(startedAt: number, notify: (step: BootStep) => void) {
    this.#startedAt = startedAt;
    this.#notify = notify;
    for (const id of ORDER) {
      this.#change({ id, state: 'waiting', evidence: '', node: null, startedAt: null, tookMs: null, progress: null });
    }
    this.#begin('processes');
  }

  /** Reports progress, unless it is the same as the last report. */
  progress(id: ClusterStepId, done: number, total: number, evidence: string, node: NodeName | null): void {
    const step = this.#running(id);
    if (!step || (step.progress?.done === done && step.evidence === evidence)) return;
    this.#change({ ...step, evidence, node, progress: { done, total, unit: '' } });
  }

  /** Marks the step as done, with its evidence, and begins the next step. */
  done(id: ClusterStepId, evidence: string, node: NodeName | null): void {
    const step = this.#running(id);
    if (!step) return;
    const tookMs = Date.now() - (step.startedAt ?? this.#startedAt);
    this.#change({ ...step, state: 'done', evidence, node, tookMs });
    const next = ORDER[ORDER.indexOf(id) + 1];
    if (next) this.#begin(next);
  }

  /** Marks the running step as failed. After that, `isOver` is `true`. */
  failed(evidence: string, node: NodeName | null): void {
    const step = [...this.#steps.values()].find((candidate) => candidate.state === 'running');
    if (!step) return;
    const tookMs = Date.now() - (step.startedAt ?? this.#startedAt);
    this.#change({ ...step, state: 'failed', evidence, node: node ?? step.node, tookMs });
  }

  get isOver(): boolean {
    return [...this.#steps.values()].some((step) => step.state === 'failed') || this.isDone('jetstream');
  }

  isDone(id: ClusterStepId): boolean {
    return this.#steps.get(id)?.state === 'done';
  }

  /** How long the step has been running; 0 before and after. */
  runningMs(id: ClusterStepId): number {
    const now = Date.now();
    return now - (this.#running(id)?.startedAt ?? now);
  }

  #running(id: ClusterStepId): BootStep | null {
    const step = this.#steps.get(id);
    return step?.state === 'running' ? step : null;
  }

  #begin(id: ClusterStepId): void {
    const step = this.#steps.get(id);
    if (step) this.#change({ ...step, state: 'running', startedAt: Date.now() });
  }

  #change(step: BootStep): void {
    this.#steps.set(step.id as ClusterStepId, step);
    this.#notify(step);
  }
}
