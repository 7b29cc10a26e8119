import { isJetlabError } from '#basics/errors/errors.ts';
import { NO_MESSAGE, serverCodeOf, type RequestContext } from '#basics/errors/server-errors.ts';
import { MARK_HEADER } from '../fault-client/index.ts';
import type { JetStreamApi } from '../jetstream/api.ts';

/** A poison message in a stream. */
export interface MarkedMessage {
  stream: string;
  sequence: number;
  /** The id of the fault that published it. */
  mark: string;
}

/**
 * Deletes a poison message, but only if its header still names the fault `mark`. Returns whether the message is gone;
 * `false` if the stream does not allow the deletion.
 *
 * @throws JetlabError if no server answers
 */
export async function removeMarked(
  api: JetStreamApi<RequestContext>,
  { stream, sequence, mark }: MarkedMessage,
): Promise<boolean> {
  const message = `message ${sequence} of ${stream}`;
  try {
    const answer = await api.getMessage(stream, { seq: sequence }, { request: message, stream });
    const headers = Buffer.from(answer.message?.hdrs ?? '', 'base64').toString('utf8');
    if (!headers.includes(`${MARK_HEADER}: ${mark}`)) return true;
  } catch (error) {
    if (isJetlabError(error, 'stream-not-found') || serverCodeOf(error) === NO_MESSAGE) return true;
    throw error;
  }
  try {
    await api.deleteMessage(
      stream,
      { seq: sequence, no_erase: true },
      { request: `the removal of ${message}`, stream },
    );
    return true;
  } catch (error) {
    if (serverCodeOf(error) === null) throw error;
    return false;
  }
}
