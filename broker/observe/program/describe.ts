import type { Frame } from '#broker/cluster/link/index.ts';
import { framesOf, replyOf } from '../call/call-buffer.ts';
import { ownSubjectOf } from '../call/read/subjects.ts';
import type { CallRecord } from '../call/record.ts';
import { idIn, printOf } from './hash.ts';
import { marksOf } from './marks.ts';
import type { BatchPart, Sent } from './model/ledger.ts';

/** What the ledger needs of a message beyond its call: the facts that only its bytes have. */
export type Described = Pick<Sent, 'id' | 'print' | 'gist' | 'marks' | 'fields' | 'isConditional' | 'batch' | 'reply'>;

/**
 * A message's role in a fast batch, indexed by the operation number in its reply subject (ADR-50): 0 start, 1 append, 2
 * commit, 3 end of batch.
 */
const FAST_ROLES = ['member', 'member', 'commit', 'end'] as const;

/**
 * Describes a message as it passes. The payload itself is not kept, only hashes of it.
 *
 * @param withMarks whether to compute `gist` and `marks` too, which is skipped under load to save time
 */
export function describeFrame(frame: Frame, withMarks: boolean): Described {
  const { bytes, headersAt, payloadAt, payloadEnd, subject, reply } = frame;
  const payload = bytes.subarray(payloadAt, payloadEnd);
  return describe(
    { subject, reply, headers: bytes.subarray(headersAt, payloadAt), payload },
    printOf(payload),
    withMarks,
  );
}

/** Describes a message that the log has kept. A payload that it has only the start of gets no `gist` and `marks`. */
export function describeKept(call: CallRecord, withMarks: boolean): Described | null {
  const [first] = framesOf(call);
  if (!first?.payload) return null;
  const { headers, payload, size, tail } = first;
  const message = { subject: call.subject, reply: replyOf(first), headers, payload };
  return describe(message, printOf(payload, tail), withMarks && payload.length === size);
}

function describe(
  message: { subject: string; reply: string | null; headers: Buffer; payload: Buffer },
  print: number,
  withMarks: boolean,
): Described {
  const { reply, payload } = message;
  const headers = message.headers.length === 0 ? '' : message.headers.toString();
  const id = headers === '' ? null : idIn(headers);
  const subject = ownSubjectOf(message.subject) ?? message.subject;
  const { gist = null, marks = null, fields = null } = withMarks ? marksOf({ subject, headers, print }, payload) : {};
  return {
    id,
    print,
    gist,
    marks,
    fields,
    isConditional: headers.includes('\nNats-Expected-Last-S'),
    batch: reply?.endsWith('.$FI') ? fastBatchIn(reply) : atomicBatchIn(headers),
    // A message in the middle of a fast batch gets no answer, although it has a reply subject.
    reply: reply?.endsWith('.1.$FI') ? null : reply,
  };
}

function atomicBatchIn(headers: string): BatchPart | null {
  if (!headers.includes('\nNats-Batch-Id:')) return null;
  const id = /\nNats-Batch-Id:[ \t]*(\S*)/.exec(headers)?.[1] ?? '';
  const commit = /\nNats-Batch-Commit:[ \t]*(\S*)/.exec(headers)?.[1];
  return { id, role: commit === undefined ? 'member' : commit === 'eob' ? 'end' : 'commit', isAtomic: true };
}

/** Parses `INBOX.BATCH.FLOW.GAPS.SEQUENCE.OPERATION.$FI`. */
function fastBatchIn(reply: string): BatchPart {
  const tokens = reply.split('.');
  return { id: tokens.slice(0, -5).join('.'), role: FAST_ROLES[Number(tokens.at(-2))] ?? 'member', isAtomic: false };
}
