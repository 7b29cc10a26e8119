import { z } from 'zod';
import { isJetlabError } from '#basics/errors/errors.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { KvBucketDraft } from '#features/kv/model/kv-config.ts';
import { newObjectBucketDraft, type ObjectBucketDraft } from '#features/object/model/object-bucket.ts';

/** The default number of replicas for a bucket. In a lab with fewer nodes, the default is the number of nodes. */
const USUAL_REPLICAS = 3;

export const Path = z.string().min(1).max(1_000).describe('a path, from the folder of jetlab.yaml');
export const BucketName = z.string().regex(/^[\w-]+$/, 'a bucket has a name of letters, digits, - and _');

const Duration = withUnit(
  z.union([z.string(), z.literal(0)], 'write a duration with its unit, such as 90s or 7d'),
  (text) => Number(parseDuration(text)),
).describe('a length of time with its unit: 90s, 24h, 7d');
const Size = withUnit(
  z.union([z.string(), z.number().int().positive()], 'write a size, such as 500MB'),
  parseBytes,
).describe('bytes, or a size with its unit: 500MB, 1GiB');

const common = {
  bucket: BucketName,
  description: z.string().default(''),
  replicas: z.number().int().min(1).max(5).optional().describe('as many as the lab allows, up to 3, unless given'),
  storage: z.enum(['file', 'memory']).default('file'),
  ttl: Duration.optional(),
  maxBytes: Size.optional(),
  compression: z.boolean().default(false),
  placement: z.object({ cluster: z.string().default(''), tags: z.array(z.string()).default([]) }).optional(),
  metadata: z.record(z.string(), z.string()).default({}),
};

/** A key-value bucket in `jetlab.yaml`. */
export const ProjectBucket = z.object({
  ...common,
  history: z.number().int().min(1).max(64).default(1),
  markerTtl: Duration.optional().describe(
    'how long the marker of an expired key stays. With it, a key can have its own TTL',
  ),
  maxValueSize: Size.optional(),
  mirror: BucketName.optional(),
  sources: KvBucketDraft.shape.sources,
  republish: z
    .object({ src: z.string().default('>'), dest: z.string(), headersOnly: z.boolean().default(false) })
    .optional(),
  allowDirect: KvBucketDraft.shape.allowDirect,
  denyDelete: KvBucketDraft.shape.denyDelete,
  keys: Path.optional().describe('first keys: a file that jetlab kv import can read'),
});
export type ProjectBucket = z.infer<typeof ProjectBucket>;

/** An object store in `jetlab.yaml`. */
export const ProjectObjectStore = z.object({
  ...common,
  files: Path.optional().describe('first objects: a file, or a folder whose files are named by their paths in it'),
});
export type ProjectObjectStore = z.infer<typeof ProjectObjectStore>;

/** Returns all options of a project's bucket, with defaults that fit a lab of `nodes` nodes. */
export function kvDraftFor({ keys: _keys, ...bucket }: ProjectBucket, nodes: number): KvBucketDraft {
  return KvBucketDraft.parse({ ...bucket, replicas: bucket.replicas ?? Math.min(nodes, USUAL_REPLICAS) });
}

/** Returns all options of a project's object store, with defaults that fit a lab of `nodes` nodes. */
export function objectDraftFor(store: ProjectObjectStore, nodes: number): ObjectBucketDraft {
  const fresh = newObjectBucketDraft();
  return {
    bucket: store.bucket,
    description: store.description,
    storage: store.storage,
    num_replicas: store.replicas ?? Math.min(nodes, USUAL_REPLICAS),
    max_age: store.ttl ?? fresh.max_age,
    max_bytes: store.maxBytes ?? fresh.max_bytes,
    compression: store.compression ? 's2' : 'none',
    metadata: store.metadata,
    placement: store.placement ?? fresh.placement,
  };
}

/**
 * Returns a schema for a value that is written with a unit, such as a size or a duration. An error from `parse` becomes
 * a validation problem of the field.
 */
function withUnit(written: z.ZodType<string | number, string | number>, parse: (text: string) => number) {
  return written.transform((value, context) => {
    try {
      return parse(String(value));
    } catch (error) {
      if (!isJetlabError(error, 'invalid-config')) throw error;
      context.addIssue({ code: 'custom', message: error.details.reason });
      return z.NEVER;
    }
  });
}
