import '#basics/errors/problem-texts.ts';
import type { PlannedStream } from '#features/design/model/document.ts';
import { KvBucketDraft, kvStreamConfig } from '#features/kv/model/kv-config.ts';
import { MAX_HISTORY } from '#features/kv/model/kv-kind.ts';
import { newObjectBucketDraft, objectStreamConfig } from '#features/object/model/object-bucket.ts';
import { reason, type Reason } from '../remarks/remark.ts';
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
export function faultOfKv(bucket: string, options: BucketOptions): Reason | null {
  const { history = 1 } = options;
  if (history > MAX_HISTORY) return reason('long-history', { max: MAX_HISTORY });
  if (history < 0) return reason('unlimited-history');
  const [issue] = KvBucketDraft.safeParse({ bucket, ...options }).error?.issues ?? [];
  return issue
    ? reason('invalid-bucket', { option: issue.path.join('.'), problem: issue.message.replace(/\.$/, '') })
    : null;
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
