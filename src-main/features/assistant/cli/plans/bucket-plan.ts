import { valueOf } from '#cli/lab.ts';
import { KvBucketDraft } from '#features/kv/model/kv-config.ts';
import { kvStreamName } from '#features/kv/model/kv-key.ts';
import { wireValues } from '../../model/plain-config.ts';
import type { Call } from '../call.ts';
import { BUCKET_FIELDS, reviewOf, serversOf, type Plan } from './plan.ts';

/** The bucket options that can delete data when they are lowered. */
const LIMITS = ['history', 'ttl', 'maxBytes', 'replicas'] as const;

export async function bucketPlan({ name: bucket, ...fields }: { name: string }, call: Call): Promise<Plan> {
  const lab = await call.freshLab();
  const given = wireValues(fields, BUCKET_FIELDS);
  const name = kvStreamName(bucket);
  const [buckets, { servers }] = await Promise.all([valueOf(lab, 'kv.buckets', null), serversOf(lab, call)]);
  const now = buckets.find(({ stream }) => stream === name);
  const draft = KvBucketDraft.parse({ ...(now?.config ?? { bucket, replicas: Math.min(3, servers) }), ...given });
  const before: Record<string, unknown> | undefined = now?.config;
  const changes =
    before &&
    Object.entries(given).flatMap(([field, to]) => (before[field] === to ? [] : { field, from: before[field], to }));
  const isTighter = (from: number, to: number) => to > 0 && (from <= 0 || to < from);
  const lowered = LIMITS.filter((field) => now && isTighter(now.config[field], draft[field]));
  // Check the stream's discard policy: with `discard: new`, the default for a bucket, a lower size limit deletes no
  // keys. The policy differs only if the stream was edited directly.
  const keepsKeys =
    lowered.includes('maxBytes') && (await lab.host.call('stream.get', { name })).config.discard === 'new';
  const note = keepsKeys ? 'The bucket keeps its keys. At maxBytes, it refuses new values.' : undefined;
  const noted = changes?.map((change) => (change.field === 'maxBytes' && note ? { ...change, note } : change));
  const harm = lowered
    .filter((field) => field !== 'maxBytes' || !keepsKeys)
    .map((field) => `With the lower ${field}, the servers delete what is beyond it.`);
  return {
    name,
    isNew: now === undefined,
    isOwn: now !== undefined && call.session.owns(name, now.created),
    harm,
    review: () => ({ changes: reviewOf([], noted ?? null, BUCKET_FIELDS).changes, deletes: harm[0] }),
    async apply() {
      await lab.host.call(now ? 'kv.updateBucket' : 'kv.createBucket', draft);
      return (await lab.host.call('stream.get', { name })).created;
    },
  };
}
