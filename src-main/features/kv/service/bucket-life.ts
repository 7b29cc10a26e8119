import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { bucketChanges, updatedStream } from '#features/bucket/model/bucket-changes.ts';
import { checkBucket } from '#features/bucket/model/check-bucket.ts';
import { requireMetaQuorum } from '#features/stream/service/meta-quorum.ts';
import type { SnapshotService } from '#features/stream/service/snapshot/snapshot-service.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { kvError } from '../model/errors.ts';
import { kvStreamConfig, type KvBucketDraft } from '../model/kv-config.ts';
import { kvStreamName } from '../model/kv-key.ts';
import { kvKind } from '../model/kv-kind.ts';
import { readConfig } from './bucket-info.ts';

/**
 * The timeout for creating a bucket. If a node is down, a new stream may have to wait for an election; the longest
 * measured time was 5 s.
 */
const TIMEOUT_MS = 12_000;

/**
 * Creates a bucket, and throws if one with that name exists. The client library, in contrast, would return the existing
 * bucket and ignore the new options.
 *
 * @throws JetlabError `bucket-exists` with the options that differ, `invalid-config`, `no-quorum`, and the errors of
 * creating a stream
 */
export async function createBucket(
  account: AccountSession,
  draft: KvBucketDraft,
  clusterState: { servers: number; meta: RaftGroup | null },
): Promise<{ bucket: string; leader: NodeName | null }> {
  requireMetaQuorum(clusterState.meta);
  refuseErrors(draft, clusterState.servers);
  await refuseExisting(account, draft);
  const stream = kvStreamName(draft.bucket);
  const context = { request: `the creation of ${draft.bucket}`, stream, field: 'bucket', timeoutMs: TIMEOUT_MS };
  const answer = await account.api
    .createStream(stream, kvStreamConfig(draft), context)
    .catch(async (error: unknown) => {
      // Another client has just created the bucket, so report it like any existing one.
      if (isJetlabError(error, 'stream-exists')) await refuseExisting(account, draft);
      throw error;
    });
  if (answer['did_create'] === false) throw kvError('bucket-exists', { bucket: draft.bucket, differences: [] });
  const cluster = answer['cluster'] as { leader?: string } | undefined;
  return { bucket: draft.bucket, leader: cluster?.leader ?? null };
}

async function refuseExisting(account: AccountSession, draft: KvBucketDraft): Promise<void> {
  try {
    const { draft: there } = await readConfig(account, draft.bucket);
    const differences = bucketChanges(kvKind, there, draft).map(
      ({ field, from, to }) => `${field} is ${from}, not ${to}`,
    );
    throw kvError('bucket-exists', { bucket: draft.bucket, differences });
  } catch (error) {
    if (!isJetlabError(error, 'bucket-not-found')) throw error;
  }
}

/**
 * Changes a bucket as the draft says.
 *
 * @throws JetlabError `bucket-not-found`, `edit-refused`, `invalid-config`
 */
export async function updateBucket(
  account: AccountSession,
  snapshots: Pick<SnapshotService, 'updateWithSnapshot'>,
  draft: KvBucketDraft,
  servers: number,
): Promise<string | null> {
  const { raw, draft: now } = await readConfig(account, draft.bucket);
  const changes = bucketChanges(kvKind, now, draft);
  if (changes.length === 0) return null;
  const reasons = changes.flatMap(({ refused }) => (refused === undefined ? [] : [refused]));
  if (reasons.length > 0) throw kvError('edit-refused', { bucket: draft.bucket, reasons });
  refuseErrors(draft, servers);
  const stream = kvStreamName(draft.bucket);
  const next = updatedStream(kvKind, raw, now, draft);
  const context = { request: `the change of ${draft.bucket}`, stream, timeoutMs: TIMEOUT_MS };
  const update = () => account.api.updateStream(stream, next, context);
  return (await snapshots.updateWithSnapshot(StreamConfig.parse(next), update)).snapshot;
}

/** Throws if the server or other clients would refuse the draft. Call it before sending the draft. */
function refuseErrors(draft: KvBucketDraft, servers: number): void {
  const [first] = checkBucket(kvKind, draft, { servers, buckets: [] }).filter(({ severity }) => severity === 'error');
  if (first === undefined) return;
  throw natsError('invalid-config', { field: first.field, reason: first.text.replace(/\.$/, '') });
}
