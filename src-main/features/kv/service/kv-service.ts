import { isJetlabError } from '#basics/errors/errors.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { listBuckets } from '#features/bucket/service/bucket-figures.ts';
import { BucketTracker } from '#features/bucket/service/bucket-tracker.ts';
import type { OutputOf } from '#features/contracts.ts';
import { withTimeline, noListener, type ActionListener } from '#features/event/service/with-timeline.ts';
import type { KnownSecrets } from '#features/message/service/secret-values.ts';
import { settledMeta } from '#features/stream/service/meta-quorum.ts';
import { removeStream } from '#features/stream/service/remove-stream.ts';
import type { SnapshotService } from '#features/stream/service/snapshot/snapshot-service.ts';
import type { NodeAnswer } from '#features/target/service/node-answers.ts';
import type { OpenedTarget, Target } from '#features/target/service/target.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { kvBucket } from '../contract/kv-bucket.ts';
import type { kvBulk } from '../contract/kv-bulk.ts';
import type { kvCompare } from '../contract/kv-compare.ts';
import { kvKey } from '../contract/kv-key.ts';
import { kvError } from '../model/errors.ts';
import type { KvBucketSummary } from '../model/kv-bucket.ts';
import { hasForeignSubjects, kvDraftOf, renamedKeyPrefix } from '../model/kv-config.ts';
import { kvStreamName } from '../model/kv-key.ts';
import { findBucket, type BucketInfo } from './bucket-info.ts';
import { createBucket, updateBucket } from './bucket-life.ts';
import { KvBulkService } from './bulk-service.ts';
import { KvCompareService } from './compare/compare-service.ts';
import { countKeys } from './count-keys.ts';
import { deleteEntry } from './delete-entry.ts';
import { countRevisions, fateOf, getEntry, markEntry, putEntry, readHistory, type KeyTools } from './entries.ts';
import { explainingFull } from './explain-full.ts';
import { Uploads } from './import/uploads.ts';
import { keyFeed } from './key-feed.ts';
import { raceForKey } from './race.ts';
import { readRecentMessages } from './recent-messages.ts';
import { toDeletedKey, UndoBuffer } from './undo-buffer.ts';
import { undoDelete } from './undo-delete.ts';

/** Serves the list of a target's key-value buckets, and the commands for buckets and keys. */
export class KvService {
  readonly served: Served<typeof kvBucket & typeof kvKey & typeof kvBulk & typeof kvCompare>;
  readonly #target: Target;
  readonly #listener: ActionListener;
  readonly #snapshots: Pick<SnapshotService, 'deleteWithSnapshot' | 'updateWithSnapshot'>;
  readonly #buckets: BucketTracker<KvBucketSummary>;
  readonly #tools: KeyTools;
  readonly #uploads = new Uploads();
  readonly #undoBuffer = new UndoBuffer();
  readonly #bulk: KvBulkService;

  /**
   * @param options.snapshots saves a bucket before it is deleted
   */
  constructor(options: {
    target: Target;
    snapshots: Pick<SnapshotService, 'deleteWithSnapshot' | 'updateWithSnapshot'>;
    /** Opens the target with this connection id; `null` opens the lab. */
    open(targetId: ConnectionId | null): Promise<OpenedTarget>;
    /** The entry file of the worker thread that parses long import files. */
    importWorker: string;
    secrets: KnownSecrets;
    listener?: ActionListener;
  }) {
    this.#target = options.target;
    this.#snapshots = options.snapshots;
    this.#listener = options.listener ?? noListener;
    this.#buckets = new BucketTracker(options.target, kvBuckets);
    this.#tools = {
      // Look up the account session on each use, because a restart of the lab replaces the session, and a job can be
      // retried after that restart.
      get account() {
        return options.target.run.account;
      },
      leaderOf: (stream) => this.#leaderOf(stream),
    };
    const findBucketInfo = (bucket: string) => this.#findBucket(bucket);
    this.#bulk = new KvBulkService({
      tools: this.#tools,
      bucketInfo: findBucketInfo,
      uploads: this.#uploads,
      undoBuffer: this.#undoBuffer,
      importWorker: options.importWorker,
      secrets: options.secrets,
      listener: this.#listener,
    });
    options.target.beforeStop(() => this.#bulk.close());
    const compare = new KvCompareService({
      tools: this.#tools,
      bucketInfo: findBucketInfo,
      uploads: this.#uploads,
      jobs: this.#bulk.jobs,
      open: options.open,
      importWorker: options.importWorker,
    });
    this.served = { ...this.#serveBuckets(), ...this.#serveKeys(), ...this.#bulk.served, ...compare.served };
  }

  #serveBuckets(): Served<typeof kvBucket> {
    return serve(kvBucket, {
      'kv.buckets': () => this.#buckets.cell,
      'kv.countKeys': async ({ bucket }) => countKeys(this.#tools.account, await this.#findBucket(bucket)),
      'kv.createBucket': async (draft, { actor }) => {
        const { status } = this.#target;
        const clusterState = { servers: status.nodes.length, meta: await settledMeta(this.#target) };
        const stream = kvStreamName(draft.bucket);
        const created = await withTimeline(this.#listener, { kind: 'stream.create', by: actor, stream }, () =>
          createBucket(this.#target.run.account, draft, clusterState),
        );
        await this.#buckets.until(draft.bucket, (found) => found !== null);
        return created;
      },
      'kv.updateBucket': async (draft) => {
        const { run, status } = this.#target;
        const snapshot = await updateBucket(run.account, this.#snapshots, draft, status.nodes.length);
        this.#target.runOrNull?.pollNow();
        return { bucket: draft.bucket, snapshot };
      },
      'kv.removeBucket': async ({ bucket, confirm }, { actor }) => {
        requireConfirmed(confirm, bucket);
        const stream = kvStreamName(bucket);
        const lost = await withTimeline(this.#listener, { kind: 'stream.remove', by: actor, stream }, () =>
          this.#snapshots.deleteWithSnapshot(stream, 'bucket deleted', async () =>
            removeStream(this.#target.run.account, stream, await settledMeta(this.#target)).catch((error: unknown) => {
              throw isJetlabError(error, 'stream-not-found') ? kvError('bucket-not-found', { bucket }) : error;
            }),
          ),
        );
        await this.#buckets.until(bucket, (found) => found === null);
        return lost;
      },
    });
  }

  #serveKeys(): Served<typeof kvKey> {
    return serve(kvKey, {
      'kv.keys': ({ bucket, pattern, contains }) =>
        keyFeed(
          {
            account: () => this.#target.run.account,
            bucketInfo: () => this.#findBucket(bucket),
            hasLeader: (stream) => this.#leaderOf(stream) !== null,
          },
          { pattern, contains },
        ),
      'kv.get': async ({ bucket, ...query }) => getEntry(this.#tools, await this.#findBucket(bucket), query),
      'kv.history': async ({ bucket, ...query }) => readHistory(this.#tools, await this.#findBucket(bucket), query),
      'kv.put': async ({ bucket, value, upload, ...input }) => {
        const text = upload === undefined ? (value ?? '') : this.#uploads.take(upload).join('');
        return this.#write(bucket, (bucketInfo) =>
          putEntry(this.#tools, bucketInfo, { ...input, value: Buffer.from(text, 'base64') }),
        );
      },
      'kv.fate': async ({ bucket, key, writeId }) => fateOf(this.#tools, await this.#findBucket(bucket), key, writeId),
      'kv.delete': ({ bucket, ...input }) => this.#write(bucket, (bucketInfo) => this.#delete(bucketInfo, input)),
      'kv.purge': ({ bucket, ...input }) =>
        this.#write(bucket, async (bucketInfo) => {
          const removed = await countRevisions(this.#tools, bucketInfo, input.key);
          const { revision } = await markEntry(this.#tools, bucketInfo, { ...input, how: 'purge' });
          return { revision, removed };
        }),
      'kv.undo': async ({ undo }) => this.#undo(undo),
      'kv.tape': async ({ bucket, ...query }) =>
        readRecentMessages(this.#tools.account, await this.#findBucket(bucket), query),
      'kv.race': async ({ bucket, ...race }) => raceForKey(this.#tools, await this.#findBucket(bucket), race),
    });
  }

  #leaderOf(stream: string): NodeName | null {
    return this.#target.status.group(streamGroupId(stream))?.leader ?? null;
  }

  #findBucket(bucket: string): Promise<BucketInfo> {
    return findBucket(this.#target.run.account, bucket, this.#buckets.cell.value);
  }

  async #write<T>(bucket: string, write: (bucketInfo: BucketInfo) => Promise<T>): Promise<T> {
    const bucketInfo = await this.#findBucket(bucket);
    return explainingFull(this.#tools.account, bucketInfo, () => write(bucketInfo));
  }

  async #delete(
    bucketInfo: BucketInfo,
    input: { key: string; expect: Parameters<typeof markEntry>[2]['expect']; writeId?: string | undefined },
  ): Promise<OutputOf<'kv.delete'>> {
    const { revision, hidden } = await deleteEntry(this.#tools, bucketInfo, input);
    const keys = hidden === null ? [] : [toDeletedKey(input.key, hidden, revision)];
    return { revision, undo: this.#undoBuffer.keep({ bucket: bucketInfo.bucket, keys, notKept: 0 }) };
  }

  /** Restores deleted values. After a failure, the user can undo the rest later with the same id. */
  async #undo(id: string): Promise<OutputOf<'kv.undo'>> {
    const deletedKeys = this.#undoBuffer.take(id);
    const putBack = () => void this.#undoBuffer.keep(deletedKeys, id);
    const bucketInfo = await this.#findBucket(deletedKeys.bucket).catch((error: unknown) => {
      putBack();
      throw error;
    });
    const { done, left, failure } = await undoDelete(this.#tools, bucketInfo, deletedKeys);
    if (failure === null) return done;
    deletedKeys.keys = left;
    putBack();
    throw failure;
  }
}

/** Lists the key-value buckets, from the responses of the monitor ports. */
function kvBuckets(
  groups: readonly RaftGroup[],
  answers: readonly NodeAnswer[],
  known: readonly KvBucketSummary[],
): KvBucketSummary[] {
  return listBuckets({ prefix: 'KV_', groups, answers, known }, ({ name, config: wire, state, created }, nodes) => {
    const stream = { name, ...wire } as StreamConfig;
    const config = kvDraftOf(stream);
    const keyPrefix = renamedKeyPrefix(stream);
    return (
      config && {
        config,
        ...nodes,
        ...(keyPrefix && { keyPrefix }),
        subjects: hasForeignSubjects(stream) ? null : state.num_subjects,
        messages: state.messages,
        bytes: state.bytes,
        lastRevision: state.last_seq,
        created,
      }
    );
  });
}
