import { z } from 'zod';
import { EXPORT_FORMATS, IMPORT_FORMATS } from './import-format.ts';
import { KvBucketName as bucket } from './kv-bucket.ts';
import { KvKey as key, KvPattern as pattern } from './kv-entry.ts';

const time = z.number().describe('milliseconds since the epoch');

export const KvExportFormat = z.enum(EXPORT_FORMATS);
export type KvExportFormat = z.infer<typeof KvExportFormat>;

export const KvImportFormat = z.enum(IMPORT_FORMATS);
export type KvImportFormat = z.infer<typeof KvImportFormat>;

/** What an import does with a name that is not a valid key: refuse it, or replace it with a similar valid key. */
export const KvOddNames = z.enum(['refuse', 'replace']);
export type KvOddNames = z.infer<typeof KvOddNames>;

/** What a bulk write does with existing keys. */
export const KvExisting = z.enum(['overwrite', 'keep', 'fail']);
export type KvExisting = z.infer<typeof KvExisting>;

export const KvPlannedKey = z.object({
  key: z.string(),
  /** The key's line in the imported text; `null` if the format has no lines. */
  line: z.number().nullable(),
  action: z.enum(['create', 'overwrite', 'same', 'keep', 'refused']),
  /** The size of the value in bytes. */
  size: z.number(),
  /** The beginning of the value; missing if it is not text, or if nothing is written. */
  value: z.string().optional(),
  /** The original name in the imported text, if the import replaces it with a similar valid key. */
  was: z.string().optional(),
  /** For a refused name: a similar valid key. */
  proposal: z.string().optional(),
  reason: z.string().optional(),
});
export type KvPlannedKey = z.infer<typeof KvPlannedKey>;

export const KvImportPlan = z.object({
  upload: z.string(),
  bucket,
  counts: z.object({
    create: z.number(),
    overwrite: z.number(),
    same: z.number(),
    keep: z.number(),
    refused: z.number(),
  }),
  bytes: z.number(),
  /** Problems and hints about the whole text. */
  remarks: z.array(z.string()),
  /** A warning for the user; set if delete or purge markers in the imported text would delete keys permanently. */
  loss: z.string().optional(),
  /** The planned keys, refused ones first; at most 500. */
  keys: z.array(KvPlannedKey),
});
export type KvImportPlan = z.infer<typeof KvImportPlan>;

export const KvJobFailure = z.object({ key: z.string(), reason: z.string(), code: z.string() });

/** A running or ended bulk write. Every key is in exactly one of the counts. */
export const KvJob = z.object({
  id: z.string(),
  kind: z.enum(['import', 'copy', 'move', 'delete', 'purge', 'markers']),
  bucket,
  /** The bucket that a copy or move reads. */
  from: bucket.optional(),
  /** The title for display, such as "Import of 1,204 keys into fleet". */
  title: z.string(),
  at: z.enum(['running', 'cancelling', 'done', 'cancelled']),
  startedAt: time,
  endedAt: time.nullable(),
  total: z.number(),
  /** The number of keys that a quorum has stored. */
  stored: z.number(),
  /**
   * How many of the keys counted in `stored` were deletions rather than puts. Set only for a job that can do both: an
   * import, or a job that applies the differences from a comparison.
   */
  deleted: z.number().optional(),
  /** The number of keys left unchanged on purpose: the value was the same, or the user wanted to keep it. */
  skipped: z.number(),
  /** The number of keys that the server refused, and so did not store. */
  failed: z.number(),
  /**
   * The number of keys that got no ack, and so may or may not be stored. Retrying the job stores them without
   * duplicates.
   */
  unknown: z.number(),
  /** The number of keys that were not tried because the job was cancelled. */
  untried: z.number(),
  perSecond: z.number(),
  /** Why the job is waiting: "KV_fleet has no leader". */
  waitingFor: z.string().nullable(),
  /** The first 500 failed keys. */
  failures: z.array(KvJobFailure),
  /** The first 500 keys with an unknown result. */
  unknownKeys: z.array(z.string()),
  /** The id for `kv.undo`, when Jetlab kept the deleted values. */
  undo: z.string().nullable(),
});
export type KvJob = z.infer<typeof KvJob>;

/** A selection of keys: the listed keys, plus all keys that match one of the patterns. */
export const KvChosen = z.object({
  keys: z.array(key).max(20_000).default([]),
  patterns: z.array(pattern).max(1_000).default([]),
});

export type KvChosen = z.infer<typeof KvChosen>;

export const KvCopyPlan = z.object({
  from: bucket,
  chosen: KvChosen,
  to: bucket,
  /** Removes `strip` from the start of the keys, then adds `prefix`. */
  strip: z.string().max(4_000).default(''),
  prefix: z.string().max(4_000).default(''),
  existing: KvExisting,
  /** Deletes each original after its copy was acked, if it still has the copied revision. */
  move: z.boolean(),
});

export type KvCopyPlan = z.infer<typeof KvCopyPlan>;
