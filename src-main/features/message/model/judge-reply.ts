import { describeAckAsReply } from './ack-remark.ts';
import type { Reply } from './publish.ts';

/** What a reply to a request is. `text` explains it to the user. */
export type ReplyVerdict = { is: 'answer' } | { is: 'refusal' | 'ack' | 'possible-ack'; text: string };

/** Judges one reply. Single and repeated requests use it, so that they agree on what an answer is. */
export function judgeReply(reply: Pick<Reply, 'error' | 'status' | 'ackOf' | 'mayBeAck'>): ReplyVerdict {
  const { error, status, ackOf, mayBeAck } = reply;
  if (error !== null) return { is: 'refusal', text: `The service answered with an error: ${error}` };
  if (status !== undefined) return { is: 'refusal', text: `The answer has the status ${status}.` };
  if (ackOf !== undefined) return { is: 'ack', text: describeAckAsReply(ackOf) };
  if (!mayBeAck) return { is: 'answer' };
  const text =
    'The answer has the form of a stream’s ack. Jetlab cannot tell whether a stream or a service has sent it.';
  return { is: 'possible-ack', text };
}
