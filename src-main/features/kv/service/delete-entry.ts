import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError } from '#basics/errors/errors.ts';
import { readFromLeader, type StoredMessage } from '#features/bucket/service/read-message.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import { kvError } from '../model/errors.ts';
import type { KvExpect } from '../model/kv-entry.ts';
import { existingSubject, type BucketInfo } from './bucket-info.ts';
import { markEntry, type KeyTools } from './entries.ts';
import { operationOf } from './kv-message.ts';

/**
 * The maximum number of attempts to delete a key. Without a limit, other clients that keep writing the key could make
 * Jetlab retry forever.
 */
const MAX_TRIES = 20;

/**
 * Deletes a key by writing a delete marker. Returns the old value for an undo, because a bucket with a history of 1
 * does not keep it. The marker is written only if the key is unchanged since that value was read, so a newer value is
 * never lost.
 *
 * @param options.onRead called with the value before each attempt, because an attempt without an ack may have deleted
 * it
 * @throws JetlabError `key-not-found` if the key does not exist, `revision-conflict`, and the errors of a write
 */
export async function deleteEntry(
  tools: KeyTools,
  bucketInfo: BucketInfo,
  options: { key: string; expect: KvExpect; writeId?: string | undefined; onRead?: (hidden: StoredMessage) => void },
): Promise<{ revision: number; hidden: StoredMessage | null }> {
  const { key, writeId } = options;
  const subject = existingSubject(bucketInfo, key);
  for (let tries = 1; ; tries += 1) {
    const last = await readFromLeader(tools.account, bucketInfo.stream, { last_by_subj: subject });
    const hidden = last !== null && operationOf(last.headers) === 'put' ? last : null;
    if (hidden !== null) options.onRead?.(hidden);
    else if (last !== null && writeId !== undefined && headerValue(last.headers, 'Nats-Msg-Id') === writeId) {
      return { revision: last.seq, hidden: null };
    } else if (options.expect.at === 'any') {
      const why = last === null ? 'no revision' : operationOf(last.headers);
      throw kvError('key-not-found', { bucket: bucketInfo.bucket, key, why });
    }
    const expect =
      hidden !== null && options.expect.at === 'any'
        ? ({ at: 'revision', revision: hidden.seq } as const)
        : options.expect;
    try {
      const { revision } = await markEntry(tools, bucketInfo, { key, how: 'delete', expect, writeId });
      return { revision, hidden };
    } catch (error) {
      const isOvertaken = isJetlabError(error, 'revision-conflict') && options.expect.at === 'any';
      if (!isOvertaken || tries === MAX_TRIES) throw error;
      await delay(tries);
    }
  }
}
