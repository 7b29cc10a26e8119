import { readDirectBatch, readFromLeader, type StoredMessage } from '#features/bucket/service/read-message.ts';
import type { OutputOf } from '#features/contracts.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { BucketInfo } from './bucket-info.ts';
import { operationOf } from './kv-message.ts';

/** The newest messages in the stream of a bucket, or of one key. */
export async function readRecentMessages(
  account: AccountSession,
  bucketInfo: BucketInfo,
  options: { key?: string | undefined; count: number },
): Promise<OutputOf<'kv.tape'>> {
  const context = { request: `the state of ${bucketInfo.bucket}`, stream: bucketInfo.stream };
  const info = await account.api.streamInfo(bucketInfo.stream, context);
  const { first_seq: firstSeq, last_seq: lastSeq } = info.state;
  const { subjects = [] } = (info['config'] ?? {}) as { subjects?: string[] };
  const filter = `${bucketInfo.prefix}${options.key ?? '>'}`;
  const messages: StoredMessage[] = [];
  // For one key, read from the start of the stream, because the key's messages can be far apart. For all keys, it is
  // enough to read the last `count` sequences.
  let seq = options.key === undefined ? Math.max(firstSeq, lastSeq - options.count + 1) : Math.max(1, firstSeq);
  while (seq <= lastSeq) {
    const read = await nextBatch(account, bucketInfo, { seq, filter, count: options.count }, messages);
    if (!read.hasMore || read.lastSeq < seq) break;
    seq = read.lastSeq + 1;
  }
  const newest = new Map(messages.map((message) => [message.subject, message.seq]));
  return {
    firstSeq,
    lastSeq,
    subjects,
    stream: bucketInfo.stream,
    messages: messages.slice(-options.count).map((message) => {
      const { headers } = message;
      return {
        seq: message.seq,
        subject: message.subject,
        key: message.subject.slice(bucketInfo.prefix.length),
        operation: operationOf(headers),
        size: message.data.length,
        time: message.time,
        rollup: headerValue(headers, 'Nats-Rollup') !== undefined,
        isNewest: newest.get(message.subject) === message.seq,
      };
    }),
  };
}

async function nextBatch(
  account: AccountSession,
  bucketInfo: BucketInfo,
  { seq, filter, count }: { seq: number; filter: string; count: number },
  messages: StoredMessage[],
): Promise<{ lastSeq: number; hasMore: boolean }> {
  if (bucketInfo.config.allowDirect) {
    const query = { seq, next_by_subj: filter, batch: Math.max(count, 100), max_bytes: 2_000_000 };
    return readDirectBatch(account, bucketInfo.stream, query, (message) => void messages.push(message));
  }
  const message = await readFromLeader(account, bucketInfo.stream, { seq, next_by_subj: filter });
  if (message === null) return { lastSeq: seq, hasMore: false };
  messages.push(message);
  return { lastSeq: message.seq, hasMore: true };
}
