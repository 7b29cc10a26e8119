import type { StreamDetail } from '#features/stream/model/stream.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { unreadableAmong, type Unreadable } from '../model/unreadable.ts';
import { readStored } from './read-stored.ts';

/**
 * Checks whether the stream counts messages as stored that its leader does not find. Returns `null` if the counters
 * explain the missing ones.
 *
 * @param missing the sequences for which the leader has answered "no message found"
 */
export async function confirmUnreadable(
  account: AccountSession,
  { config: { name }, state, created }: Pick<StreamDetail, 'config' | 'state' | 'created'>,
  missing: readonly number[],
): Promise<Unreadable | null> {
  const suspected = unreadableAmong(missing, state)?.seqs;
  if (suspected === undefined) return null;
  // Read the messages and then the stream's state again. A message can be stored or removed between two requests, so it
  // is unreadable only if the stream counts it both before and after the read.
  const read = await Promise.all(suspected.map((seq) => readStored(account, name, { seq })));
  const later = await readStream(account, name);
  const stillMissing = suspected.filter((_, at) => read[at] === null);
  return later.created === created ? unreadableAmong(stillMissing, later.state) : null;
}
