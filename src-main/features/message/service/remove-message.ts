import { isJetlabError } from '#basics/errors/errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { messageError } from '../model/errors.ts';
import type { StreamFacts } from '../model/message.ts';

/**
 * The server's error codes for a missing message: "sequence not found", a failed deletion ("stream store EOF"), and "no
 * message found".
 */
const NOT_THERE = [10043, 10057, 10037];

/**
 * Deletes one message permanently. `secure` also overwrites its bytes on disk.
 *
 * @throws JetlabError `message-kept`, `message-not-found`, `stream-not-found`, `no-leader`, `server-timeout`
 */
export async function removeMessage(
  account: AccountSession,
  facts: StreamFacts | null,
  what: { stream: string; seq: number; secure: boolean },
): Promise<void> {
  const { stream, seq, secure } = what;
  if (facts?.keeps) throw messageError('message-kept', { stream, reason: facts.keeps });
  const context = { request: `the deletion of message ${seq} of ${stream}`, stream };
  try {
    await account.api.deleteMessage(stream, { seq, no_erase: !secure }, context);
  } catch (error) {
    if (isJetlabError(error, 'server-refused') && NOT_THERE.includes(error.details.serverCode)) {
      throw messageError('message-not-found', { stream, seq }, { cause: error.cause });
    }
    throw error;
  }
}
