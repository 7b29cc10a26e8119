import { isJetlabError } from '#basics/errors/errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { messageError } from '../model/errors.ts';
import { readBatch } from './direct-get.ts';
import { readFromLeader } from './leader-get.ts';
import type { StoredMessage } from './stored-message.ts';

/**
 * Reads one complete message, from a replica if the stream allows it, otherwise from its leader.
 *
 * @throws JetlabError `message-not-found`, `stream-not-found`, `no-leader`, `server-timeout`, `no-server`
 */
export async function readMessage(account: AccountSession, stream: string, seq: number): Promise<StoredMessage> {
  try {
    const { messages } = await readBatch(account, stream, { seq }, { count: 1 });
    const [first] = messages;
    if (first?.seq === seq) return first;
    // The replica may be behind the leader, so ask the leader for a message that the replica did not have.
  } catch (error) {
    if (!isJetlabError(error, 'no-leader')) throw error;
  }
  const found = await readFromLeader(account, stream, { seq });
  if (found === null) throw messageError('message-not-found', { stream, seq });
  return found;
}
