import { subjectMatches } from '#basics/subject/subject.ts';
import { readWhole } from '#features/bucket/service/read-whole.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { kvError } from '../model/errors.ts';
import type { KvChosen } from '../model/kv-bulk.ts';
import { checkKeyPattern } from '../model/kv-key.ts';
import type { BucketInfo } from './bucket-info.ts';
import { operationOf } from './kv-message.ts';

/** Returns the keys in `chosen` that currently have a value, and whether each value has its own TTL. */
export async function chosenKeys(
  account: AccountSession,
  bucketInfo: BucketInfo,
  chosen: KvChosen,
): Promise<Map<string, { hasTtl: boolean }>> {
  for (const pattern of chosen.patterns) {
    const reason = checkKeyPattern(pattern);
    if (reason !== null) throw kvError('key-illegal', { key: pattern, reason });
  }
  const named = new Set(chosen.keys);
  const isChosen = (key: string) => named.has(key) || chosen.patterns.some((pattern) => subjectMatches(key, pattern));
  const keys = new Map<string, { hasTtl: boolean }>();
  const [only] = chosen.keys.length === 0 && chosen.patterns.length === 1 ? chosen.patterns : ['>'];
  const filter = `${bucketInfo.prefix}${only ?? '>'}`;
  const options = {
    account: () => account,
    stream: bucketInfo.stream,
    filter,
    from: 'last-per-subject',
    headersOnly: true,
  } as const;
  await readWhole(options, (message) => {
    const key = message.subject.slice(bucketInfo.prefix.length);
    if (!isChosen(key)) return;
    if (operationOf(message.headers) === 'put')
      keys.set(key, { hasTtl: headerValue(message.headers, 'Nats-TTL') !== undefined });
    else keys.delete(key);
  });
  return keys;
}
