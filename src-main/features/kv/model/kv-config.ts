import { z } from 'zod';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { withStreamDefaults } from '#features/config/model/stream/defaults.ts';
import { kvBucketOf, kvStreamName, kvSubjectPrefix } from './kv-key.ts';

const Source = z.object({
  /** The bucket that this source copies from. */
  bucket: z.string(),
  /** Filter for the copied keys, such as `vehicle.>`; empty for all. */
  filter: z.string().default(''),
});

/** All options of a bucket. Durations in nanoseconds; 0 and -1 mean no limit, as in the wire format. */
export const KvBucketDraft = z.object({
  bucket: z.string(),
  description: z.string().default(''),
  /** The maximum number of revisions that are kept for each key. */
  history: z.number().int().default(1),
  /** The maximum age of a value in nanoseconds; 0 keeps values for ever. */
  ttl: z.number().default(0),
  /**
   * How long to keep the marker of an expired or purged key, in nanoseconds. A value above 0 also allows each key to
   * have its own TTL. 0 turns off both these markers and per-key TTLs.
   */
  markerTtl: z.number().default(0),
  /** The size limit of one value in bytes; -1 means no limit. */
  maxValueSize: z.number().int().default(-1),
  /** Size limit of the whole bucket in bytes; -1 means no limit. The server refuses writes beyond it. */
  maxBytes: z.number().default(-1),
  storage: z.enum(['file', 'memory']).default('file'),
  replicas: z.number().int().default(1),
  compression: z.boolean().default(false),
  /** If this bucket is a read-only mirror: the name of the bucket that it mirrors. */
  mirror: z.string().nullable().default(null),
  sources: z.array(Source).default([]),
  republish: z.object({ src: z.string(), dest: z.string(), headersOnly: z.boolean() }).nullable().default(null),
  placement: z
    .object({ cluster: z.string(), tags: z.array(z.string()) })
    .nullable()
    .default(null),
  metadata: z.record(z.string(), z.string()).default({}),
  /** Whether any replica may answer reads. If off, only the leader does. */
  allowDirect: z.boolean().default(true),
  /** Forbids deleting single revisions. The Go client sets it, the JavaScript client does not. */
  denyDelete: z.boolean().default(true),
});
export type KvBucketDraft = z.infer<typeof KvBucketDraft>;

const TWO_MINUTES = 120e9;

/** Builds the configuration of a bucket's stream (ADR-8; CreateKeyValue of nats.go). */
export function kvStreamConfig(draft: KvBucketDraft): StreamConfig & { subjects?: string[] } {
  const { mirror, sources, republish, placement, markerTtl, ttl } = draft;
  return {
    name: kvStreamName(draft.bucket),
    ...(draft.description === '' ? {} : { description: draft.description }),
    retention: 'limits',
    discard: 'new',
    storage: draft.storage,
    num_replicas: draft.replicas,
    max_msgs_per_subject: draft.history,
    max_msgs: -1,
    max_age: ttl,
    max_bytes: draft.maxBytes,
    max_msg_size: draft.maxValueSize,
    max_consumers: -1,
    // The duplicate window must not be longer than the maximum age. An update that reduces the age must also reduce the
    // window.
    duplicate_window: mirror !== null || sources.length > 0 ? 0 : ttl > 0 && ttl < TWO_MINUTES ? ttl : TWO_MINUTES,
    compression: draft.compression ? 's2' : 'none',
    allow_rollup_hdrs: true,
    allow_direct: draft.allowDirect,
    deny_delete: draft.denyDelete,
    ...(markerTtl > 0 ? { allow_msg_ttl: true, subject_delete_marker_ttl: markerTtl } : {}),
    ...(mirror === null
      ? { subjects: [`${kvSubjectPrefix(draft.bucket)}>`] }
      : { mirror: { name: kvStreamName(mirror) }, mirror_direct: draft.allowDirect }),
    ...(sources.length > 0 ? { sources: sources.map((source) => sourceOf(draft.bucket, source)) } : {}),
    ...(republish === null
      ? {}
      : { republish: { src: republish.src, dest: republish.dest, headers_only: republish.headersOnly } }),
    ...(placement === null
      ? {}
      : { placement: { ...(placement.cluster ? { cluster: placement.cluster } : {}), tags: placement.tags } }),
    ...(Object.keys(draft.metadata).length > 0 ? { metadata: draft.metadata } : {}),
  };
}

function sourceOf(bucket: string, source: KvBucketDraft['sources'][number]) {
  const keys = source.filter === '' ? '>' : source.filter;
  return {
    name: kvStreamName(source.bucket),
    subject_transforms: [
      { src: `${kvSubjectPrefix(source.bucket)}${keys}`, dest: `${kvSubjectPrefix(bucket)}${transformTail(keys)}` },
    ],
  };
}

/** Converts a key filter to the destination of a subject transform: the n-th `*` becomes `{{wildcard(n)}}`. */
function transformTail(keys: string): string {
  let seen = 0;
  return keys
    .split('.')
    .map((token) => (token === '*' ? `{{wildcard(${++seen})}}` : token))
    .join('.');
}

/**
 * Returns the prefix under which a mirror's subject transform stores the keys, such as `$KV.copy.`. Returns `undefined`
 * if the stream is not a mirror, or if it keeps the subjects of its origin.
 */
export function renamedKeyPrefix({ mirror }: StreamConfig): string | undefined {
  return (mirror?.subject_transforms ?? []).flatMap(({ dest }) => dest?.match(/^\$KV\.[\w-]+\./) ?? [])[0];
}

/** Converts a stream's configuration to the options of a bucket; `null` if the stream is not a bucket. */
export function kvDraftOf(config: StreamConfig): KvBucketDraft | null {
  const bucket = kvBucketOf(config.name);
  if (bucket === null) return null;
  const wire = withStreamDefaults(config);
  return {
    bucket,
    description: wire.description,
    history: wire.max_msgs_per_subject,
    ttl: wire.max_age,
    markerTtl: wire.subject_delete_marker_ttl,
    maxValueSize: Math.max(wire.max_msg_size, -1),
    maxBytes: Math.max(wire.max_bytes, -1),
    storage: wire.storage,
    replicas: wire.num_replicas,
    compression: wire.compression === 's2',
    mirror: wire.mirror ? (kvBucketOf(wire.mirror.name) ?? wire.mirror.name) : null,
    sources: (wire.sources ?? []).map((source) => {
      const from = kvBucketOf(source.name) ?? source.name;
      const src = source.subject_transforms?.[0]?.src ?? source.filter_subject ?? '';
      const keys = src.startsWith(kvSubjectPrefix(from)) ? src.slice(kvSubjectPrefix(from).length) : '';
      return { bucket: from, filter: keys === '>' ? '' : keys };
    }),
    republish: wire.republish
      ? { src: wire.republish.src ?? '>', dest: wire.republish.dest, headersOnly: wire.republish.headers_only ?? false }
      : null,
    placement: wire.placement ? { cluster: wire.placement.cluster ?? '', tags: wire.placement.tags ?? [] } : null,
    // Removes the server's own metadata.
    metadata: Object.fromEntries(Object.entries(wire.metadata ?? {}).filter(([name]) => !name.startsWith('_nats.'))),
    allowDirect: wire.allow_direct,
    denyDelete: wire.deny_delete,
  };
}

/**
 * Whether the stream has a source without a subject transform. The messages from such a source keep their original
 * subjects, so they are stored but are not keys of the bucket.
 */
export function hasForeignSubjects({ sources }: StreamConfig): boolean {
  return (sources ?? []).some(({ subject_transforms: transforms }) => (transforms ?? []).length === 0);
}

export function newKvDraft(change: Partial<KvBucketDraft> = {}): KvBucketDraft {
  return { ...KvBucketDraft.parse({ bucket: '' }), replicas: 3, ...change };
}
