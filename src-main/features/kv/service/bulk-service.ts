import { hasWildcard } from '#basics/subject/subject.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { readWhole } from '#features/bucket/service/read-whole.ts';
import type { ActionListener } from '#features/event/service/with-timeline.ts';
import type { KnownSecrets } from '#features/message/service/secret-values.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { kvBulk } from '../contract/kv-bulk.ts';
import { existingSubject, type BucketInfo } from './bucket-info.ts';
import { planCopy } from './bulk-copy.ts';
import { deleteItems, markerItems, purgeItems } from './bulk-remove.ts';
import { chosenKeys } from './chosen-keys.ts';
import type { KeyTools } from './entries.ts';
import { exportFeed } from './export-feed.ts';
import { planWrites } from './import/plan-import.ts';
import { readKeyText } from './import/read-text.ts';
import type { Uploads } from './import/uploads.ts';
import type { BulkJob } from './jobs/bulk-job.ts';
import { JobQueue } from './jobs/job-queue.ts';
import { operationOf } from './kv-message.ts';
import type { UndoBuffer } from './undo-buffer.ts';

/**
 * Serves the commands that change many keys at once. Each runs as a background job that reports the result of every
 * key.
 */
export class KvBulkService {
  readonly served: Served<typeof kvBulk>;
  readonly #tools: KeyTools;
  readonly #findBucket: (bucket: string) => Promise<BucketInfo>;
  readonly #uploads: Uploads;
  readonly #undoBuffer: UndoBuffer;
  readonly #importWorker: string;
  readonly #secrets: KnownSecrets;
  /** The queue of bulk jobs. It is public because other services run their jobs in it too. */
  readonly jobs: JobQueue;

  constructor(options: {
    tools: KeyTools;
    bucketInfo: (bucket: string) => Promise<BucketInfo>;
    uploads: Uploads;
    undoBuffer: UndoBuffer;
    importWorker: string;
    secrets: KnownSecrets;
    listener: ActionListener;
  }) {
    this.jobs = new JobQueue({ listener: options.listener });
    this.#tools = options.tools;
    this.#findBucket = options.bucketInfo;
    this.#uploads = options.uploads;
    this.#undoBuffer = options.undoBuffer;
    this.#importWorker = options.importWorker;
    this.#secrets = options.secrets;
    this.served = this.#serve();
  }

  /** Cancels the running jobs. Keys that have no result yet are not processed. */
  close(): void {
    this.jobs.close();
  }

  #serve(): Served<typeof kvBulk> {
    return serve(kvBulk, {
      'kv.uploadBegin': () => ({ upload: this.#uploads.begin() }),
      'kv.uploadPart': ({ upload, text }) => this.#uploads.add(upload, text),
      'kv.planImport': async ({ upload, bucket, format, delimiter, profile, ...o }) => {
        // `take` discards the upload, so a client that retries after an error must upload the text again.
        const parts = this.#uploads.take(upload);
        const length = parts.reduce((sum, part) => sum + part.length, 0);
        const text = await readKeyText(this.#importWorker, parts, { format, options: { delimiter, profile } });
        const planned = await planWrites(this.#tools, await this.#findBucket(bucket), text, { upload, ...o });
        this.#uploads.keepPlan(upload, planned, length);
        return planned.plan;
      },
      'kv.uploadForget': ({ upload }) => this.#uploads.forget(upload),
      'kv.import': ({ upload }, { actor }) => {
        const { plan, items } = this.#uploads.takePlan(upload);
        const title = `Import of ${formatCountOf(items.length, 'key')} into ${plan.bucket}`;
        return { job: this.jobs.start(items, { kind: 'import', bucket: plan.bucket, title, by: actor }) };
      },
      'kv.planCopy': async (plan) =>
        (await planCopy(this.#tools, await this.#findBucket(plan.from), await this.#findBucket(plan.to), plan)).plan,
      'kv.copy': async (plan, { actor }) => {
        const bucketInfos = [await this.#findBucket(plan.from), await this.#findBucket(plan.to)] as const;
        const { items } = await planCopy(this.#tools, ...bucketInfos, plan);
        const verb = plan.move ? 'Move' : 'Copy';
        const title = `${verb} of ${formatCountOf(items.length, 'key')} from ${plan.from} to ${plan.to}`;
        return {
          job: this.jobs.start(items, {
            kind: plan.move ? 'move' : 'copy',
            bucket: plan.to,
            from: plan.from,
            title,
            by: actor,
          }),
        };
      },
      'kv.removeKeys': async ({ bucket, chosen, how }, { actor }) => {
        const bucketInfo = await this.#findBucket(bucket);
        const keys = await chosenKeys(this.#tools.account, bucketInfo, chosen);
        const title = `${how === 'delete' ? 'Delete' : 'Purge'} of ${formatCountOf(keys.size, 'key')} of ${bucket}`;
        const about = { kind: how, bucket, title, by: actor };
        if (how === 'purge') return { job: this.jobs.start(purgeItems(this.#tools, bucketInfo, keys.keys()), about) };
        const { items, shelved } = deleteItems(this.#tools, bucketInfo, keys.keys());
        const onEnd = (job: BulkJob) =>
          void (job.undo = this.#undoBuffer.keep({ ...shelved, keys: [...shelved.keys] }));
        return { job: this.jobs.start(items, about, onEnd) };
      },
      'kv.purgeMarkers': async ({ bucket, olderThanMs, dryRun }, { actor }) => {
        const bucketInfo = await this.#findBucket(bucket);
        if (bucketInfo.config.mirror !== null) existingSubject(bucketInfo, 'any');
        const keys = await this.#markers(bucketInfo, Date.now() - olderThanMs);
        if (dryRun || keys.length === 0) return { markers: keys.length, job: null };
        const title = `Purge of ${formatCountOf(keys.length, 'deleted marker')} of ${bucket}`;
        const items = markerItems(this.#tools, bucketInfo, keys);
        return { markers: keys.length, job: this.jobs.start(items, { kind: 'markers', bucket, title, by: actor }) };
      },
      'kv.jobs': () => this.jobs.cell,
      'kv.cancelJob': ({ job }) => this.jobs.cancel(job),
      'kv.retryJob': ({ job }, { actor }) => ({ job: this.jobs.retry(job, actor) }),

      'kv.export': ({ bucket, withSecrets, ...query }) =>
        exportFeed(
          () => this.#tools.account,
          () => this.#findBucket(bucket),
          { ...query, secrets: withSecrets ? () => Promise.resolve([]) : this.#secrets },
        ),
    });
  }

  async #markers(bucketInfo: BucketInfo, olderThan: number): Promise<string[]> {
    const keys = new Set<string>();
    const options = {
      account: () => this.#tools.account,
      stream: bucketInfo.stream,
      filter: `${bucketInfo.prefix}>`,
      from: 'last-per-subject',
      headersOnly: true,
    } as const;
    await readWhole(options, (message) => {
      const key = message.subject.slice(bucketInfo.prefix.length);
      // Skip keys with `*` or `>`: a purge would read them as wildcards, and remove other keys.
      if (hasWildcard(key)) return;
      if (operationOf(message.headers) !== 'put' && message.time <= olderThan) keys.add(key);
      else keys.delete(key);
    });
    return [...keys];
  }
}
