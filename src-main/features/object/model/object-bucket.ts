import { z } from 'zod';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { withStreamDefaults } from '#features/config/model/stream/defaults.ts';

/** The options of an object store, with the units of the wire format: nanoseconds and bytes; 0 and -1 mean no limit. */
export const ObjectBucketDraft = z.object({
  bucket: z.string(),
  description: z.string(),
  storage: z.enum(['file', 'memory']),
  num_replicas: z.number().int(),
  /** The stream deletes messages after this many nanoseconds; 0 keeps objects for ever. */
  max_age: z.number(),
  /** Bytes; -1 means no limit. The server reserves this space. */
  max_bytes: z.number(),
  compression: z.enum(['none', 's2']),
  metadata: z.record(z.string(), z.string()),
  placement: z.object({ cluster: z.string(), tags: z.array(z.string()) }),
});
export type ObjectBucketDraft = z.infer<typeof ObjectBucketDraft>;

/** Returns the default options that the form for a new object bucket starts with. */
export function newObjectBucketDraft(): ObjectBucketDraft {
  return {
    bucket: '',
    description: '',
    storage: 'file',
    num_replicas: 3,
    max_age: 0,
    max_bytes: -1,
    compression: 'none',
    metadata: {},
    placement: { cluster: '', tags: [] },
  };
}

/** Converts a stream's configuration to the options of a bucket; `null` if the stream is not an object store. */
export function objectDraftOf(config: StreamConfig): ObjectBucketDraft | null {
  if (!config.name.startsWith('OBJ_')) return null;
  const { name, description, storage, num_replicas, max_age, max_bytes, compression, metadata, placement } =
    withStreamDefaults(config);
  return {
    bucket: name.slice('OBJ_'.length),
    description,
    storage,
    num_replicas,
    max_age,
    max_bytes,
    compression: compression === 's2' ? 's2' : 'none',
    metadata: Object.fromEntries(Object.entries(metadata ?? {}).filter(([key]) => !key.startsWith('_nats.'))),
    placement: { cluster: placement?.cluster ?? '', tags: placement?.tags ?? [] },
  };
}

/** Builds the configuration of a bucket's stream, the same as the client libraries do (ADR-20). */
export function objectStreamConfig(draft: ObjectBucketDraft): StreamConfig & { subjects: string[] } {
  const { bucket, placement, description, ...rest } = draft;
  const isPlaced = placement.cluster !== '' || placement.tags.length > 0;
  return {
    ...rest,
    name: `OBJ_${bucket}`,
    ...(description === '' ? {} : { description }),
    ...(isPlaced
      ? { placement: { ...(placement.cluster === '' ? {} : { cluster: placement.cluster }), tags: placement.tags } }
      : {}),
    subjects: [`$O.${bucket}.C.>`, `$O.${bucket}.M.>`],
    discard: 'new',
    allow_rollup_hdrs: true,
    allow_direct: true,
  };
}
