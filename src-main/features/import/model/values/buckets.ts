import '#domain/problem-texts.ts';
import type { PlannedStream } from '#features/design/model/document.ts';
import { KvBucketDraft, kvStreamConfig } from '#features/kv/model/kv-config.ts';
import { MAX_HISTORY } from '#features/kv/model/kv-kind.ts';
import { newObjectBucketDraft, objectStreamConfig } from '#features/object/model/object-bucket.ts';
import { assumed, type Remark } from '../remarks/remark.ts';
import { plainName } from './field-names.ts';

export interface BucketOptions {
  description?: string | undefined;
  history?: number | undefined;
  /** In nanoseconds. */
  ttl?: number | undefined;
  /** In nanoseconds. */
  markerTtl?: number | undefined;
  maxValueSize?: number | undefined;
  maxBytes?: number | undefined;
  storage?: 'file' | 'memory' | undefined;
  replicas?: number | undefined;
  compression?: boolean | undefined;
}

/** Describes the first option that is invalid for a key-value bucket; `null` if all are valid for `kvStream`. */
export function faultOfKv(bucket: string, options: BucketOptions): string | null {
  if ((options.history ?? 1) > MAX_HISTORY) return `Its history is not valid. Clients refuse more than ${MAX_HISTORY}.`;
  if ((options.history ?? 1) < 0) return 'Its history is not valid. A bucket has no unlimited history.';
  const [issue] = KvBucketDraft.safeParse({ bucket, ...options }).error?.issues ?? [];
  return issue === undefined ? null : `Its ${issue.path.join('.')} is not valid. ${issue.message.replace(/\.?$/, '.')}`;
}

/** The stream of a key-value bucket. */
export function kvStream(bucket: string, options: BucketOptions): PlannedStream {
  // Clients take a history of 0 as 1. For a stream, it would mean no limit.
  return kvStreamConfig(KvBucketDraft.parse({ bucket, ...options, history: Math.max(1, options.history ?? 1) }));
}

/** The stream of an object store. */
export function objectStream(bucket: string, options: BucketOptions): PlannedStream {
  const usual = newObjectBucketDraft();
  return objectStreamConfig({
    ...usual,
    bucket,
    description: options.description ?? '',
    storage: options.storage ?? usual.storage,
    num_replicas: options.replicas ?? 1,
    max_age: options.ttl ?? 0,
    max_bytes: options.maxBytes ?? -1,
    compression: options.compression === true ? 's2' : 'none',
  });
}

/** What is left out if the history of a bucket cannot be read. Unlike other limits, it cannot stay unset. */
export const UNKNOWN_HISTORY = 'the history of the bucket, so the design keeps only the newest value of each key';

/** The remark for a bucket that lacks a setting of its source. */
export function assumedBucketDefaults(stream: string, line: number | null): Remark {
  return assumed(`In place of what is left out, a new ${stream} gets the defaults of a bucket.`, line);
}

/** The fields of its stream that each option of a bucket sets, by the `plainName` of the option in any tool. */
const FIELDS_OF_OPTIONS = new Map([
  ['ttl', ['max_age', 'duplicate_window']],
  ['replicas', ['num_replicas']],
  ['storage', ['storage']],
  ['compression', ['compression']],
  ['maxbytes', ['max_bytes']],
  ['maxbucketsize', ['max_bytes']],
  ['maxvaluesize', ['max_msg_size']],
]);

/** Unsets the fields of options that could not be read, so that applying the design leaves them as they are. */
export function withoutOptions(stream: PlannedStream, options: readonly string[]): PlannedStream {
  const rest = { ...stream };
  for (const field of options.flatMap((option) => FIELDS_OF_OPTIONS.get(plainName(option)) ?? [])) delete rest[field];
  return rest;
}
