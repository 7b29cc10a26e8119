import type { WholeMessage } from '../model/message.ts';
import type { StoredMessage } from './stored-message.ts';

/** The limit for the payload bytes in one response. The first message is always returned, even if it is larger. */
export const MAX_RESPONSE_BYTES = 1_048_576;

/**
 * Converts stored messages to the form that the host sends to clients. Takes only as many, from the first one on, as
 * fit into one response.
 */
export function wholeMessages(messages: readonly StoredMessage[]): WholeMessage[] {
  const whole: WholeMessage[] = [];
  let bytes = 0;
  for (const { seq, subject, time, headers, data } of messages) {
    bytes += data.length;
    if (bytes > MAX_RESPONSE_BYTES && whole.length > 0) break;
    const payload = Buffer.from(data).toString('base64');
    whole.push({ seq, subject, time, headers: headers.map(([name, value]) => [name, value]), payload });
  }
  return whole;
}
