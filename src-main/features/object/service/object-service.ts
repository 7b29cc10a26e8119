import { nuid as nuids } from '@nats-io/nats-core';
import { BucketTracker } from '#features/bucket/service/bucket-tracker.ts';
import { requireMetaQuorum, settledMeta } from '#features/stream/service/meta-quorum.ts';
import { removeStream } from '#features/stream/service/remove-stream.ts';
import type { SnapshotService } from '#features/stream/service/snapshot/snapshot-service.ts';
import type { Target } from '#features/target/service/target.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import { object as objectPart } from '../contract.ts';
import { objectError } from '../model/errors.ts';
import { type ObjectBucketSummary } from '../model/object.ts';
import { createBucket, objectBuckets, replicaNodesOf, sealBucket, updateBucket } from './buckets.ts';
import { getObject, resolveObject } from './find-object.ts';
import { onFirstSeq } from './first-seq.ts';
import { findOrphans, listObjects } from './leftovers.ts';
import { objectList } from './list-source.ts';
import { chunkSubject, streamOf } from './names.ts';
import { ObjectJobs } from './object-jobs.ts';
import { ChunkMaps, readRange } from './object-range.ts';
import { Removals } from './removals.ts';
import { purgeChunks } from './remove-chunks.ts';
import { TransferTracker } from './transfer-tracker.ts';
import { UnnamedChunks } from './unnamed-chunks.ts';
import { Uploads } from './uploads.ts';
import { writeEntry } from './write-name.ts';

const SWEEP_AGAIN_MS = 2_000;
const MAX_CHUNKS = 20_000;
const SWEEP_TRIES = 3;

/**
 * Serves the object stores of a target. Buckets, object lists and byte ranges are read from the leader or from
 * replicas. Uploads and other long jobs run as transfers, which the user can pause and cancel. A removed object is
 * deleted at once for all clients, but its chunks are freed only later.
 *
 * Jetlab implements the protocol (ADR-20) itself. The official client `@nats-io/obj` reports no progress, cannot
 * continue after an election, reads only whole objects, and stores names beyond ASCII where other clients do not look.
 */
export class ObjectService {
  readonly served: Served<typeof objectPart>;
  readonly #target: Target;
  readonly #snapshots: Pick<SnapshotService, 'deleteWithSnapshot' | 'updateWithSnapshot'>;
  readonly #tracker = new TransferTracker();
  readonly #uploads: Uploads;
  readonly #jobs: ObjectJobs;
  readonly #removals: Removals;
  readonly #maps = new ChunkMaps();
  readonly #buckets: BucketTracker<ObjectBucketSummary>;
  readonly #chunks: UnnamedChunks;

  /**
   * @param options.snapshots saves a bucket before it is deleted
   */
  constructor(options: {
    target: Target;
    store: TargetStore;
    journal: Journal;
    snapshots: Pick<SnapshotService, 'deleteWithSnapshot' | 'updateWithSnapshot'>;
  }) {
    this.#target = options.target;
    this.#snapshots = options.snapshots;
    const account = () => this.#account;
    this.#chunks = new UnnamedChunks({ account, store: options.store });
    this.#uploads = new Uploads({ account, journal: options.journal, chunks: this.#chunks, tracker: this.#tracker });
    this.#jobs = new ObjectJobs({ account, journal: options.journal, chunks: this.#chunks, tracker: this.#tracker });
    this.#removals = new Removals({ account, store: options.store });
    this.#buckets = new BucketTracker(options.target, objectBuckets);
    options.target.onRun(() => void this.#sweep());
    options.target.beforeStop(() => this.#endTransfers());
    this.served = this.#serve();
  }

  /** Cancels all transfers, and deletes the chunks of unfinished uploads. It must run before the lab stops. */
  async #endTransfers(): Promise<void> {
    this.#tracker.cancelAll();
    await this.#uploads.close();
  }

  get #account(): AccountSession {
    return this.#target.run.account;
  }

  #serve(): Served<typeof objectPart> {
    return serve(objectPart, {
      'object.buckets': () => this.#buckets.cell,
      'object.createBucket': async (draft) => {
        requireMetaQuorum(await settledMeta(this.#target));
        await createBucket(this.#account, draft);
        await this.#buckets.until(draft.bucket, (found) => found !== null);
        return { bucket: draft.bucket };
      },
      'object.updateBucket': async (draft) => {
        const snapshot = await updateBucket(this.#account, this.#snapshots, draft);
        this.#target.runOrNull?.pollNow();
        return { bucket: draft.bucket, snapshot };
      },
      'object.removeBucket': async ({ bucket, confirm }) => {
        requireConfirmed(confirm, bucket);
        const lost = await this.#snapshots.deleteWithSnapshot(streamOf(bucket), 'bucket deleted', async () =>
          removeStream(this.#account, streamOf(bucket), await settledMeta(this.#target)),
        );
        await this.#buckets.until(bucket, (found) => found === null);
        return lost;
      },
      'object.sealBucket': async ({ bucket, confirm }) => {
        requireConfirmed(confirm, bucket);
        await sealBucket(this.#account, bucket);
        await this.#buckets.until(bucket, (found) => found?.sealed === true);
      },
      'object.list': ({ bucket }) =>
        objectList(
          () => this.#account,
          bucket,
          (notify) => onFirstSeq(this.#target.watch, streamOf(bucket), notify),
          () => this.#buckets.find(bucket)?.leader !== null,
        ),
      'object.get': ({ bucket, name }) => getObject(this.#account, bucket, name),
      'object.range': async ({ bucket, name, offset, length }) => {
        const found = await resolveObject(this.#account, bucket, name);
        const bytes = await readRange(this.#account, found.bucket, found.entry, { offset, length }, this.#maps);
        return { entry: found.entry, base64: bytes.toString('base64') };
      },
      'object.chunks': async ({ bucket, name }) => {
        const found = await resolveObject(this.#account, bucket, name);
        const [chunks, place] = await Promise.all([
          this.#maps.of(this.#account, found.bucket, found.entry),
          replicaNodesOf(this.#account, found.bucket),
        ]);
        return {
          subject: chunkSubject(found.bucket, found.entry.nuid),
          chunks: chunks.slice(0, MAX_CHUNKS),
          total: chunks.length,
          nodes: place.nodes,
          leader: place.leader,
        };
      },
      'object.putBegin': async (input) => ({ transfer: await this.#uploads.begin(input) }),
      'object.putPiece': ({ transfer, base64 }) => this.#uploads.piece(transfer, Buffer.from(base64, 'base64')),
      'object.putEnd': ({ transfer }) => this.#uploads.end(transfer),
      'object.save': async ({ directory, fileName, replaces, ...from }) => ({
        transfer: await this.#jobs.save(from, { directory, fileName, replaces }),
      }),
      'object.exportBucket': async ({ bucket, directory }) => ({
        transfer: await this.#jobs.exportBucket(bucket, directory),
      }),
      'object.verifyBucket': async ({ bucket }) => ({ transfer: await this.#jobs.verify(bucket) }),
      'object.copy': async ({ from, to, replaces }) => ({ transfer: await this.#jobs.copy(from, to, replaces) }),
      'object.transfers': () => this.#tracker.list,
      'object.pause': ({ transfer }) => this.#with(transfer, (transfer) => transfer.pause()),
      'object.resume': ({ transfer }) => this.#with(transfer, (transfer) => transfer.resume()),
      'object.cancel': ({ transfer }) => this.#with(transfer, (transfer) => transfer.cancel()),
      'object.dismiss': ({ transfer }) => this.#tracker.dismiss(transfer),
      'object.remove': async ({ bucket, name, revision }) => {
        const entry = await getObject(this.#account, bucket, name, 'leader');
        if (entry.revision !== revision) {
          throw objectError('object-changed', { bucket, name, expected: revision, found: entry.revision });
        }
        return this.#removals.remove(bucket, entry);
      },
      'object.removed': () => this.#removals.list,
      'object.undoRemove': ({ id }) => this.#removals.undo(id),
      'object.purgeRemoved': ({ id }) => this.#removals.purge(id),
      'object.edit': async ({ bucket, name, revision, to, description, headers, metadata }) => {
        const account = this.#account;
        const entry = await getObject(account, bucket, name, 'leader');
        if (entry.revision !== revision) {
          throw objectError('object-changed', { bucket, name, expected: revision, found: entry.revision });
        }
        const next = { ...entry, name: to, description, headers, metadata };
        if (to === name) return writeEntry(account, bucket, next, revision, null, entry.subject);
        const written = await writeEntry(account, bucket, next, 0);
        // Remove the old name as the official clients do: purge only its meta message, because the chunks now belong to
        // the new name.
        const context = { request: `the renaming of ${name}`, stream: streamOf(bucket) };
        const old = { filter: entry.subject, seq: revision + 1 };
        await retryDuringElection(null, () => account.api.purgeStream(streamOf(bucket), old, context));
        return written;
      },
      'object.link': async ({ bucket, name, to }) => {
        const entry = {
          name,
          description: '',
          nuid: nuids.next(),
          size: 0,
          chunks: 0,
          digest: '',
          headers: {},
          metadata: {},
          link: to,
          maxChunkSize: null,
        };
        return writeEntry(this.#account, bucket, entry, 0);
      },
      'object.orphans': async ({ bucket }) => findOrphans(this.#account, bucket, await this.#named(bucket)),
      'object.removeOrphans': async ({ bucket, nuids: wanted }) => {
        const named = await this.#named(bucket);
        let chunks = 0;
        for (const nuid of wanted) {
          if (!named.has(nuid)) chunks += await purgeChunks(this.#account, bucket, nuid);
        }
        return { chunks };
      },
    });
  }

  async #named(bucket: string): Promise<Set<string>> {
    const objects = await listObjects(this.#account, bucket);
    return new Set([
      ...objects.map(({ entry }) => entry.nuid),
      ...this.#chunks.nuids(bucket),
      ...this.#removals.nuids(bucket),
    ]);
  }

  #with(transfer: string, action: (running: ReturnType<TransferTracker['running']>) => void): null {
    action(this.#tracker.running(transfer));
    return null;
  }

  /**
   * Deletes the chunks that an earlier host process left behind, from failed uploads and deleted objects. Called once
   * the lab is ready.
   */
  async #sweep(): Promise<void> {
    for (let tries = 0; tries < SWEEP_TRIES; tries += 1) {
      try {
        await this.#chunks.sweep();
        await this.#removals.sweep();
        return;
      } catch {
        // Wait and try again, because no node may be connected yet.
        await new Promise((resolve) => setTimeout(resolve, SWEEP_AGAIN_MS));
      }
    }
  }
}
