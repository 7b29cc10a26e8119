import { natsError } from '#basics/errors/nats-errors.ts';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { bucketChanges, streamFieldOf, updatedStream } from '#features/bucket/model/bucket-changes.ts';
import { listBuckets } from '#features/bucket/service/bucket-figures.ts';
import type { SnapshotService } from '#features/stream/service/snapshot/snapshot-service.ts';
import type { NodeAnswer } from '#features/target/service/node-answers.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { objectError } from '../model/errors.ts';
import { objectDraftOf, objectStreamConfig, type ObjectBucketDraft } from '../model/object-bucket.ts';
import { objectKind } from '../model/object-kind.ts';
import type { ObjectBucketSummary } from '../model/object.ts';
import { streamOf } from './names.ts';

const INFO_MS = 4_000;
/** The timeout for changing a bucket. If a node is down, a new stream may have to wait for an election. */
const CHANGE_MS = 12_000;

interface WireInfo {
  config: StreamConfig;
  cluster?: { leader?: string; replicas?: { name: string }[] };
}

/** Lists the object buckets, from the responses of the monitor ports. */
export function objectBuckets(
  groups: readonly RaftGroup[],
  answers: readonly NodeAnswer[],
  known: readonly ObjectBucketSummary[],
): ObjectBucketSummary[] {
  return listBuckets(
    { prefix: 'OBJ_', groups, answers, known },
    ({ name, config: wire, state, created }, bucketNodes) => {
      const config = objectDraftOf({ ...wire, name } as StreamConfig);
      return (
        config && {
          config,
          ...bucketNodes,
          bytes: state.bytes,
          messages: state.messages,
          sealed: wire?.['sealed'] === true,
          created,
        }
      );
    },
  );
}

/**
 * Creates the bucket. Refuses if it exists, even with the same configuration.
 *
 * @throws JetlabError `stream-exists`, `invalid-config`, `no-suitable-peers`, `resources-exhausted`, `no-leader` …
 */
export async function createBucket(account: AccountSession, draft: ObjectBucketDraft): Promise<void> {
  const stream = streamOf(draft.bucket);
  const context = { request: `the creation of ${draft.bucket}`, stream, timeoutMs: CHANGE_MS };
  const config = objectStreamConfig(draft);
  const answer = await account.api.createStream(stream, config, context);
  if (answer['did_create'] === true) return;
  const description = 'it exists with the same configuration';
  throw natsError('stream-exists', { stream, serverCode: 10058, description });
}

/**
 * Updates the editable options of a bucket. The other fields of its stream configuration are kept, including those that
 * Jetlab does not know.
 *
 * @throws JetlabError `field-not-editable`, `stream-not-found`, `invalid-config` …
 */
export async function updateBucket(
  account: AccountSession,
  snapshots: Pick<SnapshotService, 'updateWithSnapshot'>,
  draft: ObjectBucketDraft,
): Promise<string | null> {
  const { bucket } = draft;
  const stream = streamOf(bucket);
  const context = { request: `the update of ${bucket}`, stream, timeoutMs: CHANGE_MS };
  const { config } = (await account.api.streamInfo(stream, context)) as WireInfo;
  const now = objectDraftOf(config) ?? draft;
  const fixed = bucketChanges(objectKind, now, draft)
    .map(({ field }) => field)
    .filter((field) => streamFieldOf(objectKind, field).editable === 'no');
  if (fixed.length > 0) throw objectError('field-not-editable', { bucket, fields: fixed });
  const next = updatedStream(objectKind, config, now, draft);
  const update = () => account.api.updateStream(stream, next, context);
  return (await snapshots.updateWithSnapshot(StreamConfig.parse(next), update)).snapshot;
}

/** Seals the bucket permanently. @throws JetlabError `stream-not-found` … */
export async function sealBucket(account: AccountSession, bucket: string): Promise<void> {
  const stream = streamOf(bucket);
  const context = { request: `the sealing of ${bucket}`, stream, timeoutMs: CHANGE_MS };
  const { config } = (await account.api.streamInfo(stream, context)) as WireInfo;
  await account.api.updateStream(stream, { ...config, sealed: true }, context);
}

/** Returns the nodes that have a replica of the bucket, leader first, and its stream's `max_msg_size` as `maxChunk`. */
export async function replicaNodesOf(
  account: AccountSession,
  bucket: string,
): Promise<{ leader: string | null; nodes: string[]; maxChunk: number }> {
  const stream = streamOf(bucket);
  const context = { request: `the nodes of ${bucket}`, stream, timeoutMs: INFO_MS };
  const info = (await account.api.streamInfo(stream, context)) as WireInfo;
  const limit = info.config.max_msg_size ?? -1;
  return { leader: info.cluster?.leader ?? null, nodes: nodesOf(info), maxChunk: limit > 0 ? limit : Infinity };
}

function nodesOf(info: WireInfo): string[] {
  const leader = info.cluster?.leader;
  return [...(leader ? [leader] : []), ...(info.cluster?.replicas ?? []).map((replica) => replica.name)];
}
