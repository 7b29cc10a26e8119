import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { command, feed, topic } from '#platform/protocol/contract.ts';
import { KvBucketName as bucket } from '../model/kv-bucket.ts';
import {
  KvChosen,
  KvCopyPlan,
  KvExisting,
  KvExportFormat,
  KvImportFormat,
  KvImportPlan,
  KvJob,
  KvOddNames,
} from '../model/kv-bulk.ts';
import { KvPattern as pattern } from '../model/kv-entry.ts';

/** The contract for working on many keys at once: import, copy, removal and export. */
export const kvBulk = {
  'kv.uploadBegin': command({ effect: 'write', input: z.null(), output: z.object({ upload: z.string() }) }),
  'kv.uploadPart': command({
    effect: 'write',
    input: z.object({ upload: z.string(), text: z.string().max(500_000) }),
    output: z.null(),
  }),
  /** Plans the import of an uploaded text. If planning fails, the host discards the upload. */
  'kv.planImport': command({
    effect: 'read',
    input: z.object({
      upload: z.string(),
      bucket,
      format: KvImportFormat,
      existing: KvExisting,
      /** The separator with which the names of nested objects are joined into a key. */
      delimiter: z.string().min(1).max(4).default('.'),
      prefix: z.string().max(4_000).default(''),
      oddNames: KvOddNames.default('refuse'),
      /** For a Spring file with documents for several profiles: the profile to import, or `default` for no profile. */
      profile: z.string().max(200).optional(),
    }),
    output: KvImportPlan,
  }),
  /** Discards an upload that is no longer wanted. Otherwise the host keeps the text for half an hour. */
  'kv.uploadForget': command({ effect: 'read', input: z.object({ upload: z.string() }), output: z.null() }),
  /** Runs the planned import. Keys that the plan refuses count as failures of the job. */
  'kv.import': command({
    effect: 'write',
    input: z.object({ upload: z.string() }),
    output: z.object({ job: z.string() }),
  }),
  'kv.planCopy': command({ effect: 'read', input: KvCopyPlan, output: KvImportPlan }),
  'kv.copy': command({ effect: 'write', input: KvCopyPlan, output: z.object({ job: z.string() }) }),
  'kv.removeKeys': command({
    effect: 'write',
    input: z.object({ bucket, chosen: KvChosen, how: z.enum(['delete', 'purge']) }),
    output: z.object({ job: z.string() }),
  }),
  /**
   * Removes the delete markers that are older than `olderThanMs` (0 for all), with the older revisions of their keys.
   */
  'kv.purgeMarkers': command({
    effect: 'write',
    input: z.object({ bucket, olderThanMs: z.number().nonnegative(), dryRun: z.boolean() }),
    output: z.object({ markers: z.number(), job: z.string().nullable() }),
  }),
  /** The running jobs and the last ten that ended. */
  'kv.jobs': topic({ past: 'none', params: z.null(), value: z.array(KvJob) }),
  'kv.cancelJob': command({ effect: 'read', input: z.object({ job: z.string() }), output: z.null() }),
  /** Retries the keys of a job that failed, got no ack or were not tried. No value is stored twice. */
  'kv.retryJob': command({
    effect: 'write',
    input: z.object({ job: z.string() }),
    output: z.object({ job: z.string() }),
  }),
  /** Exports keys as text, in parts. The last part has `done` set. */
  'kv.export': feed({
    params: z.object({
      bucket,
      pattern: pattern.default('>'),
      format: KvExportFormat,
      /** Whether to export every revision, oldest first, including delete and purge markers. Only for NDJSON. */
      history: z.boolean().default(false),
      /** Whether to keep the values of known secrets. */
      withSecrets: z.boolean().default(false),
    }),
    item: z.object({
      text: z.string(),
      /** The names of the secrets that were masked. */
      masked: z.array(z.string()),
      keys: z.number(),
      /** Keys that the format does not support, with the reason. */
      leftOut: z.array(z.object({ key: z.string(), reason: z.string() })),
      done: z.boolean(),
      error: ErrorValue.nullable(),
    }),
  }),
};
