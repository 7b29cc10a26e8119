import type { JetlabError } from '#basics/errors/errors.ts';
import type { NodeMonitor } from '../monitor/index.ts';
import { watchReadiness } from './readiness-watch.ts';
import type { Evidence } from './readiness.ts';

interface Watching {
  monitor: NodeMonitor;
  previousServerId: string | null;
  isClustered: boolean;
  onEvidence(evidence: Evidence, waitedMs: number): void;
}

/** Tracks one process of a node, from spawn to exit. Used by the node's supervisor. */
export class NodeRun {
  readonly pid: number;
  readonly #answered = Promise.withResolvers<void>();
  readonly #gone = Promise.withResolvers<void>();
  #watch = new AbortController();

  constructor(pid: number) {
    this.pid = pid;
    this.#answered.promise.catch(() => undefined);
  }

  /** Resolves when the server has answered. Rejects if its process exits first, or if Jetlab stops waiting. */
  get answered(): Promise<void> {
    return this.#answered.promise;
  }

  /** Resolves when the process has ended. */
  get gone(): Promise<void> {
    return this.#gone.promise;
  }

  /** Polls the server until the node is ready or `unwatch` is called. Cancels the polling of an earlier call. */
  watch(watching: Watching): void {
    this.#watch.abort();
    this.#watch = new AbortController();
    void watchReadiness({ ...watching, signal: this.#watch.signal });
  }

  unwatch(): void {
    this.#watch.abort();
  }

  hasAnswered(): void {
    this.#answered.resolve();
  }

  /** Stops polling the server, and rejects `answered` with `reason`. */
  giveUp(reason: JetlabError): void {
    this.#watch.abort();
    this.#answered.reject(reason);
  }

  /** Records that the process has exited. Callers that still wait for an answer are rejected with `reason`. */
  ended(reason: JetlabError): void {
    this.giveUp(reason);
    this.#gone.resolve();
  }
}
