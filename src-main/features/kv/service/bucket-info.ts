import { isJetlabError } from '#basics/errors/errors.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { kvError } from '../model/errors.ts';
import type { KvBucketSummary } from '../model/kv-bucket.ts';
import { kvDraftOf, renamedKeyPrefix, type KvBucketDraft } from '../model/kv-config.ts';
import { checkKey, kvStreamName, kvSubjectPrefix } from '../model/kv-key.ts';

/** Where the keys of a bucket are: the stream, and the prefix of their subjects. */
export interface BucketInfo {
  bucket: string;
  stream: string;
  /**
   * The prefix of the keys' subjects, such as `$KV.fleet.`. A mirror uses the prefix of the mirrored bucket, unless its
   * subject transform sets another.
   */
  prefix: string;
  config: KvBucketDraft;
}

/**
 * Looks up a bucket's stream, subject prefix and options.
 *
 * @throws JetlabError `bucket-not-found`; `server-timeout` if the stream has no leader and Jetlab has not seen the
 * bucket before
 */
export async function findBucket(
  account: AccountSession,
  bucket: string,
  known: readonly Pick<KvBucketSummary, 'config' | 'keyPrefix'>[],
): Promise<BucketInfo> {
  const listed = known.find((item) => item.config.bucket === bucket);
  if (listed) return bucketInfoOf(listed.config, listed.keyPrefix);
  const { raw, draft } = await readConfig(account, bucket);
  return bucketInfoOf(draft, renamedKeyPrefix(raw));
}

/**
 * Builds the `BucketInfo` from a bucket's options.
 *
 * @param keyPrefix the result of `renamedKeyPrefix` for the bucket's stream
 */
export function bucketInfoOf(config: KvBucketDraft, keyPrefix?: string): BucketInfo {
  const { bucket, mirror } = config;
  return { bucket, stream: kvStreamName(bucket), prefix: keyPrefix ?? kvSubjectPrefix(mirror ?? bucket), config };
}

/**
 * Reads the bucket's current configuration, both as a stream configuration and as bucket options.
 *
 * @throws JetlabError `bucket-not-found`
 */
export async function readConfig(
  account: AccountSession,
  bucket: string,
): Promise<{ raw: StreamConfig; draft: KvBucketDraft }> {
  const stream = kvStreamName(bucket);
  const context = { request: `the configuration of ${bucket}`, stream };
  const info = await account.api.streamInfo(stream, context).catch((error: unknown) => {
    if (isJetlabError(error, 'stream-not-found')) throw kvError('bucket-not-found', { bucket });
    throw error;
  });
  const raw = info['config'] as StreamConfig;
  const draft = kvDraftOf(raw);
  if (draft === null) throw kvError('bucket-not-found', { bucket });
  return { raw, draft };
}

/**
 * Returns the subject for writing a key.
 *
 * @throws JetlabError `key-illegal`, `read-only-bucket`
 */
export function writeSubject(bucketInfo: BucketInfo, key: string): string {
  const reason = checkKey(key);
  if (reason !== null) throw kvError('key-illegal', { key, reason });
  return existingSubject(bucketInfo, key);
}

/**
 * Returns the subject for changing an existing key. Unlike `writeSubject`, it accepts keys that client libraries
 * reject, because other programs may have written such keys.
 */
export function existingSubject(bucketInfo: BucketInfo, key: string): string {
  const { mirror, bucket } = bucketInfo.config;
  if (mirror !== null) throw kvError('read-only-bucket', { bucket, origin: mirror });
  return readSubject(bucketInfo, key);
}

/**
 * Returns the subject for reading a key.
 *
 * @throws JetlabError `key-illegal` if the key is not a valid subject, or has wildcards
 */
export function readSubject(bucketInfo: BucketInfo, key: string): string {
  const [problem] = checkSubject(key);
  if (problem) throw kvError('key-illegal', { key, reason: describeSubjectProblem(problem) });
  if (key.split('.').some((token) => token === '*' || token === '>'))
    throw kvError('key-illegal', { key, reason: 'A key cannot contain the wildcards * and >.' });
  return `${bucketInfo.prefix}${key}`;
}
