import { ACK_PREFIX } from '#basics/nats/ack-subject.ts';
import type { Frame } from '#broker/cluster/link/index.ts';
import type { Counted } from './program-stats.ts';

/**
 * Says what a message counts as while its connection is too fast to be read, from the first bytes of its subjects.
 * `null` for a request to the servers, or a status.
 */
export function skippedAs(frame: Frame, isFromServer: boolean): keyof Counted | null {
  const { subjectAt, replyAt, replyEnd, headersAt, payloadAt } = frame;
  const isInbox = frame.has('_INBOX', subjectAt);
  if (!isFromServer) {
    if (!frame.has('$JS.', subjectAt)) return isInbox ? 'replied' : 'published';
    if (!frame.has(ACK_PREFIX, subjectAt) || frame.has('+WPI', payloadAt)) return null;
    return frame.has('-NAK', payloadAt) || frame.has('+TERM', payloadAt) ? 'rejected' : 'acked';
  }
  if (replyEnd > 0 && frame.has(ACK_PREFIX, replyAt)) return 'taken';
  if (!isInbox) return 'received';
  if (payloadAt > headersAt && frame.has('NATS/1.0 ', headersAt))
    return frame.has('503', headersAt + 9) ? 'refused' : null;
  return frame.has('{"error"', payloadAt) ? 'refused' : 'answered';
}
