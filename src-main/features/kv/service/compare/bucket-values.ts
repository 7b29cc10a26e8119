import { commandError } from '#basics/errors/command-errors.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { readWhole } from '#features/bucket/service/read-whole.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { kvError } from '../../model/errors.ts';
import { checkKeyPattern } from '../../model/kv-key.ts';
import type { BucketInfo } from '../bucket-info.ts';
import { applicationHeaders, operationOf, type StoredValue } from '../kv-message.ts';

/** The size limit for all values of one bucket together. A comparison holds the values of both sides in memory. */
const MAX_BYTES = 100_000_000;

export type Valued = StoredValue & { revision: number };

/**
 * Reads the current values of a bucket, by key.
 *
 * @throws JetlabError `key-illegal`; `not-allowed` if the values exceed `MAX_BYTES`
 */
export async function bucketValues(
  account: AccountSession,
  { stream, prefix, bucket }: BucketInfo,
  pattern: string,
): Promise<Map<string, Valued>> {
  const reason = checkKeyPattern(pattern);
  if (reason !== null) throw kvError('key-illegal', { key: pattern, reason });
  const values = new Map<string, Valued>();
  const tooLarge = new AbortController();
  let bytes = 0;
  const options = { account: () => account, stream, filter: `${prefix}${pattern}`, from: 'last-per-subject' } as const;
  await readWhole(
    { ...options, headersOnly: false },
    ({ subject, headers, data, seq }) => {
      const key = subject.slice(prefix.length);
      if (operationOf(headers) !== 'put') return void values.delete(key);
      bytes += data.length;
      if (bytes > MAX_BYTES) {
        return tooLarge.abort(
          commandError('not-allowed', {
            reason: `${bucket} has more than ${formatBytes(MAX_BYTES)} to compare`,
            wayOut: 'Compare a part of it with a pattern, such as app.>.',
          }),
        );
      }
      const ttl = headerValue(headers, 'Nats-TTL');
      values.set(key, {
        value: data.slice(),
        revision: seq,
        headers: applicationHeaders(headers),
        ...(ttl ? { ttl } : {}),
      });
    },
    { signal: tooLarge.signal },
  );
  return values;
}
