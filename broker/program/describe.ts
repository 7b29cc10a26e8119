import type { BatchPart, Sent } from '#domain/program/ledger.ts';
import type { Frame } from '../link/index.ts';
import { idIn, hashOf } from './hash.ts';
import { marksOf } from './marks.ts';

/** The fields of a message that are recorded. */
export type Described = Pick<Sent, 'subject' | 'size' | 'id' | 'print' | 'gist' | 'marks' | 'isConditional' | 'batch'>;

/**
 * A message's role in a fast batch, indexed by the operation number in its reply subject (ADR-50): 0 start, 1 append, 2
 * commit, 3 end of batch.
 */
const FAST_ROLES = ['member', 'member', 'commit', 'end'] as const;

/**
 * Extracts the fields of a message that are recorded. The payload itself is not kept, only hashes of it.
 *
 * @param withMarks whether to compute `gist` and `marks` too, which is skipped under load to save time
 */
export function describe(frame: Frame, subject: string, withMarks: boolean): Described {
  const { bytes, headersAt, payloadAt, payloadEnd, reply } = frame;
  const headers = payloadAt === headersAt ? '' : bytes.toString('utf8', headersAt, payloadAt);
  const described: Described = {
    subject,
    size: payloadEnd - payloadAt,
    id: headers === '' ? null : idIn(headers),
    print: hashOf(bytes, payloadAt, payloadEnd),
    gist: null,
    marks: null,
    isConditional: headers.includes('\nNats-Expected-Last-S'),
    batch: reply?.endsWith('.$FI') ? fastBatchIn(reply) : atomicBatchIn(headers),
  };
  return withMarks ? Object.assign(described, marksOf(described, bytes.subarray(payloadAt, payloadEnd))) : described;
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
