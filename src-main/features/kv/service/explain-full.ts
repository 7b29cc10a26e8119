import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { fullBucketAdvice } from '#basics/nats/full-bucket.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { kvError } from '../model/errors.ts';
import type { BucketInfo } from './bucket-info.ts';
import { countKeys } from './count-keys.ts';

/**
 * Runs a write. If it fails because the bucket is full, adds advice to the error that says whether markers of deleted
 * keys take up space.
 */
export async function explainingFull<T>(
  account: AccountSession,
  bucketInfo: BucketInfo,
  write: () => Promise<T>,
): Promise<T> {
  try {
    return await write();
  } catch (error) {
    const advise = async () =>
      fullBucketAdvice(bucketInfo.stream, (await countKeys(account, bucketInfo))?.markers ?? null);
    if (isJetlabError(error, 'bucket-full'))
      throw kvError('bucket-full', { ...error.details, advice: await advise() }, { cause: error.cause });
    if (isJetlabError(error, 'resources-exhausted') && error.details.description.startsWith('maximum '))
      throw natsError('resources-exhausted', { ...error.details, advice: await advise() }, { cause: error.cause });
    throw error;
  }
}
