import type { AccountSession } from '#platform/nats/account-session.ts';
import type { PublishResult } from '../../model/publish.ts';
import { readFromLeader } from '../leader-get.ts';
import type { Outgoing } from './outgoing.ts';

/** Looks up a message after its ack, to find out whether the stream deleted it at once or raised its TTL. */
export async function checkAfterAck(
  account: AccountSession,
  result: PublishResult,
  { headers }: Outgoing,
): Promise<PublishResult> {
  if (result.at !== 'acked' || result.ack.duplicate || result.ack.batchCount !== null) return result;
  // The stream of that name here may be another one than the ack means.
  if (result.ack.isUnconfirmed) return result;
  const { stream, seq } = result.ack;
  try {
    const stored = await readFromLeader(account, stream, { seq });
    if (stored === null)
      return (await isConsumed(account, stream, seq)) ? { ...result, ack: { ...result.ack, isGone: true } } : result;
    const ttl = stored.headers.find(([name]) => name === 'Nats-TTL')?.[1];
    const isOther = ttl !== undefined && ttl !== headers?.get('Nats-TTL');
    return isOther ? { ...result, ack: { ...result.ack, ttl } } : result;
  } catch {
    // Return the result unchanged, because the ack is valid even if the lookup fails.
    return result;
  }
}

/**
 * Whether interest or work-queue retention may explain why an acked message was not found. The error "no message found"
 * alone does not prove a deletion: on a full disk, the server also returns it for a message that the stream still
 * counts.
 */
async function isConsumed(account: AccountSession, stream: string, seq: number): Promise<boolean> {
  const { config, state } = await account.api.streamInfo(stream, { request: `the state of ${stream}`, stream });
  return config.retention !== 'limits' && (seq < state.first_seq || (state.num_deleted ?? 0) > 0);
}
