import { translateClientError } from '#basics/errors/client-errors.ts';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { decodeHeaders } from './decode-message.ts';
import type { DirectQuery, Servers, StoredMessage } from './stored-message.ts';

/**
 * Reads one message from the stream's leader (MSG.GET), so the result is current. Returns `null` if no message matches.
 * This API has no batches: each message needs its own request.
 *
 * @throws JetlabError `stream-not-found`, `no-leader`, `server-timeout`, `no-server`
 */
export async function readFromLeader(
  servers: Pick<Servers, 'api'>,
  stream: string,
  what: DirectQuery,
): Promise<StoredMessage | null> {
  const request = `a read of ${stream}`;
  try {
    const answer = await servers.api.getMessage(stream, what, { request, stream });
    return storedOfApi(answer['message']);
  } catch (error) {
    if (isJetlabError(error, 'server-refused') && error.details.serverCode === 10037) return null;
    if (error instanceof JetlabError) throw error;
    throw translateClientError(error, { request, stream });
  }
}

/** Converts the message in a JetStream API response, whose headers and payload are in base64, to a `StoredMessage`. */
function storedOfApi(message: unknown): StoredMessage | null {
  if (typeof message !== 'object' || message === null) return null;
  const { seq, subject, time, hdrs, data } = message as Record<string, unknown>;
  if (typeof seq !== 'number' || typeof subject !== 'string' || typeof time !== 'string') return null;
  return {
    seq,
    subject,
    time,
    ...decodeHeaders(typeof hdrs === 'string' ? Buffer.from(hdrs, 'base64').toString() : ''),
    data: typeof data === 'string' ? Buffer.from(data, 'base64') : new Uint8Array(0),
  };
}
