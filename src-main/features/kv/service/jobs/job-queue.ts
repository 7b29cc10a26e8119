import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { ActionListener } from '#features/event/service/with-timeline.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { kvError } from '../../model/errors.ts';
import type { KvJob } from '../../model/kv-bulk.ts';
import { kvStreamName } from '../../model/kv-key.ts';
import { BulkJob, type BulkItems } from './bulk-job.ts';

const MAX_ENDED = 10;
const NOTIFY_MS = 250;

/** Runs bulk jobs, and publishes the list of the running jobs and the most recently ended ones. */
export class JobQueue {
  readonly cell = new Cell<KvJob[]>([], { onWatched: (isWatched) => isWatched && this.#publishNow() });
  readonly #jobs = new Map<string, BulkJob>();
  readonly #timeoutMs: number | undefined;
  readonly #listener: ActionListener;
  /** For each running job, the function that ends its event on the timeline. */
  readonly #openEvents = new Map<BulkJob, (result: string) => void>();
  #timer: NodeJS.Timeout | null = null;

  constructor(options: { listener: ActionListener; timeoutMs?: number }) {
    this.#listener = options.listener;
    this.#timeoutMs = options.timeoutMs;
  }

  /**
   * Starts a job at once. `onEnd` is called at the end of the job and of each retry, before the job is reported as
   * ended.
   */
  start(
    items: BulkItems,
    { by, ...about }: Pick<KvJob, 'kind' | 'bucket' | 'from' | 'title'> & { by: Actor },
    onEnd?: (job: BulkJob) => void,
  ): string {
    const options = { changed: () => this.#notify(job), onEnd, timeoutMs: this.#timeoutMs };
    const job: BulkJob = new BulkJob(items, about, options);
    return this.#run(job, by);
  }

  /** @throws JetlabError `job-unknown` */
  cancel(id: string): void {
    this.#find(id).cancel();
  }

  /**
   * Retries a job's unfinished keys: those that failed, got no ack or were not tried.
   *
   * @throws JetlabError `job-unknown`
   */
  retry(id: string, by: Actor): string {
    const before = this.#find(id);
    if (!before.isOver) return id;
    const job: BulkJob = before.again(() => this.#notify(job));
    return this.#run(job, by);
  }

  /** Cancels all jobs. Keys that have no result yet are not processed. */
  close(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    for (const job of this.#jobs.values()) job.cancel();
    // End the timeline events now, because the timeline may be closed by the time that the last writes have finished.
    for (const job of this.#openEvents.keys()) this.#endEvent(job);
  }

  #run(job: BulkJob, by: Actor): string {
    const { kind, title, bucket } = job.value;
    this.#openEvents.set(job, this.#listener.onJob({ kind: `kv.${kind}`, title, stream: kvStreamName(bucket), by }));
    this.#jobs.delete(job.id);
    this.#jobs.set(job.id, job);
    const ended = [...this.#jobs.values()].filter((job) => job.isOver);
    for (const old of ended.slice(0, Math.max(0, ended.length - MAX_ENDED))) this.#jobs.delete(old.id);
    void job.run();
    this.#notify(job);
    return job.id;
  }

  #endEvent(job: BulkJob): void {
    const { stored, skipped, total } = job.value;
    this.#openEvents.get(job)?.(`${formatCount(stored + skipped)} of ${formatCountOf(total, 'key')} done.`);
    this.#openEvents.delete(job);
  }

  #find(id: string): BulkJob {
    const job = this.#jobs.get(id);
    if (job === undefined) throw kvError('job-unknown', { job: id });
    return job;
  }

  /**
   * Publishes the job list at once if `job` has ended. Otherwise the update is throttled, because a running job changes
   * with every write.
   */
  #notify(job: BulkJob): void {
    if (job.isOver) this.#endEvent(job);
    if (job.isOver) this.#publishNow();
    else if (this.cell.isWatched) this.#timer ??= setTimeout(() => this.#publishNow(), NOTIFY_MS);
  }

  #publishNow(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.cell.set([...this.#jobs.values()].map((job) => job.value).toReversed());
  }
}
