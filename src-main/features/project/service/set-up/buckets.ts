import { retry } from '#basics/node/wait/index.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { nodesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import { bucketChanges, updatedStream } from '#features/bucket/model/bucket-changes.ts';
import type { BucketDraft, BucketKind } from '#features/bucket/model/bucket-kind.ts';
import { idOf } from '#features/config/model/asset-change.ts';
import { streamFields, type StreamConfig } from '#features/config/model/stream/index.ts';
import { kvDraftOf } from '#features/kv/model/kv-config.ts';
import { kvKind } from '#features/kv/model/kv-kind.ts';
import { objectDraftOf } from '#features/object/model/object-bucket.ts';
import { objectKind } from '#features/object/model/object-kind.ts';
import { describeWithoutServer } from '#features/stream/service/own-config.ts';
import { kvDraftFor, objectDraftFor } from '../../model/bucket-file.ts';
import type { ProjectChange } from '../../model/set-up.ts';
import { LEADERS_WAIT, type SetUpContext } from './context.ts';
import { plainChange } from './set-up-run.ts';

/** A bucket or object store of the project, compared with the lab. */
export interface WantedBucket {
  stream: string;
  /** The change that the bucket needs: its creation, or an update of the options that differ. */
  change: ProjectChange;
  /**
   * The new configuration of the bucket's stream; `null` if the bucket does not exist yet, or already has the wanted
   * options.
   */
  update: StreamConfig | null;
  create(): Promise<unknown>;
}

/** The names of an object store's options in `jetlab.yaml`, where they differ from those of its stream. */
const NAMES_IN_FILE: Record<string, string> = { num_replicas: 'replicas', max_age: 'ttl', max_bytes: 'maxBytes' };

const KINDS = {
  bucket: { prefix: kvKind.prefix, remove: 'kv.removeBucket' },
  'object store': { prefix: objectKind.prefix, remove: 'object.removeBucket' },
} as const;

/** Compares the project's buckets and object stores with the lab. Leaves out those that are invalid or do not answer. */
export async function wantedBuckets(context: SetUpContext): Promise<WantedBucket[]> {
  const { host, project, settings } = context;
  const nodes = nodesOf(settings().shape).length;
  const isLeftOut = (list: string, at: number): boolean =>
    project.leftOut.some(({ store }) => store?.list === list && store.at === at);
  const compared = await Promise.all([
    ...project.buckets.map(async (bucket, at) => {
      if (isLeftOut('buckets', at)) return null;
      const draft = kvDraftFor(bucket, nodes);
      const known = { kind: 'bucket', ...project.sourceOf('buckets', at) };
      return compare(context, {
        kind: kvKind,
        draftOf: kvDraftOf,
        draft,
        known,
        create: () => host.call('kv.createBucket', draft),
      });
    }),
    ...project.objectStores.map(async (store, at) => {
      if (isLeftOut('objectStores', at)) return null;
      const draft = objectDraftFor(store, nodes);
      const known = { kind: 'object store', ...project.sourceOf('objectStores', at) };
      return compare(context, {
        kind: objectKind,
        draftOf: objectDraftOf,
        draft,
        known,
        create: () => host.call('object.createBucket', draft),
      });
    }),
  ]);
  return compared.filter((bucket) => bucket !== null);
}

interface DescribedBucket<Draft extends BucketDraft> extends Pick<WantedBucket, 'create'> {
  kind: BucketKind<Draft>;
  draftOf(config: StreamConfig): Draft | null;
  draft: Draft;
  known: Pick<ProjectChange, 'kind' | 'file' | 'line'>;
}

async function compare<Draft extends BucketDraft>(
  context: SetUpContext,
  { kind, draftOf, draft, known, create }: DescribedBucket<Draft>,
): Promise<WantedBucket | null> {
  const [stream, named] = [kind.prefix + draft.bucket, { ...known, name: draft.bucket }];
  if (!context.streams.has(stream))
    return { stream, change: plainChange({ ...named, does: 'create' }), update: null, create };
  const config = (await readStream(context, stream, known))?.config;
  const present = config && draftOf(config);
  if (!config || !present) return null;
  const changes = bucketChanges(kind, present, draft);
  const fields = changes.map(({ field, from, to }) => ({ field: NAMES_IN_FILE[field] ?? field, from, to }));
  const update = changes.length === 0 ? null : withRemovals(updatedStream(kind, config, present, draft));
  return { stream, change: plainChange({ ...named, does: 'update' }, { fields }), update, create };
}

/**
 * Sets each removed field to its default. Otherwise it would keep its old value, because an apply changes only the
 * fields that a configuration has.
 */
function withRemovals(config: StreamConfig): StreamConfig {
  const defaults = streamFields.filter(({ name }) => name in config && config[name] === undefined);
  const hasMetadata = 'metadata' in describeWithoutServer(config);
  return {
    ...config,
    ...Object.fromEntries(defaults.map((field) => [field.name, field.default])),
    ...(!hasMetadata && { metadata: null }),
  };
}

/** Waits for the stream's leader. Without one, records a failure and returns `null`. */
async function readStream({ host, run }: SetUpContext, name: string, source: Pick<ProjectChange, 'file' | 'line'>) {
  try {
    return await retry(
      () => host.call('stream.get', { name }),
      () => run.mode !== 'preview',
      LEADERS_WAIT,
    );
  } catch (error) {
    run.fail(source, error);
    return null;
  }
}

/**
 * Deletes the buckets that were removed from `jetlab.yaml`. Deleting a bucket that has data needs the user's
 * confirmation.
 */
export async function removeBuckets(context: SetUpContext): Promise<void> {
  const { host, project, run, streams, record } = context;
  const declared = [
    ...project.buckets.map(({ bucket }) => idOf({ kind: 'bucket', name: bucket })),
    ...project.objectStores.map(({ bucket }) => idOf({ kind: 'object store', name: bucket })),
  ];
  for (const id of declared) record.setItem(id, true);
  for (const [kind, { prefix, remove }] of Object.entries(KINDS)) {
    for (const id of record.items.filter((item) => item.startsWith(`${kind}:`) && !declared.includes(item))) {
      const bucket = id.slice(kind.length + 1);
      const stream = prefix + bucket;
      // If the bucket is already gone, or has moved from jetlab.yaml into the design, delete nothing and just drop the
      // record.
      if (!streams.has(stream) || `stream:${stream}` in record.design) {
        record.setItem(id, false);
        continue;
      }
      const source = { file: project.sourceOf().file, line: null };
      const messages = (await readStream(context, stream, source))?.state.messages;
      if (messages === undefined) continue;
      const data = { loses: [`${formatCountOf(messages, 'message')} of ${stream}`], question: `The ${kind} has data.` };
      const change = plainChange({ kind, name: bucket, does: 'delete', ...source }, messages === 0 ? {} : data);
      if (
        await run.offer(change, async () => {
          await host.call(remove, { bucket, confirm: bucket });
        })
      )
        record.setItem(id, false);
    }
  }
}
