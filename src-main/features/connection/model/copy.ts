import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { ConnectionId } from '#basics/nats/connection.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';

const time = z.number().nullable().describe('milliseconds since the epoch');

/** What to copy from remote servers into the lab, where faults can be tested on it. */
export const CopyPlan = z.object({
  from: ConnectionId,
  /** `null` copies the whole account: every stream and bucket. */
  stream: z.string().min(1).max(255).nullable(),
  /** The maximum number of messages to copy, of all streams together. The newest are copied; `null` copies all. */
  most: z.number().int().min(0).max(1_000_000_000).nullable(),
  /** Only messages on this subject. Wildcards are allowed. */
  subject: z.string().min(1).max(1_024).nullable(),
  /** Only messages at or after `since`, and before `until`. */
  since: time,
  until: time,
  /**
   * The values to mask before messages are stored in the lab. Each entry is a JSONPath such as `$.customer.email`, or
   * the name of a header.
   */
  masks: z.array(z.string().min(1).max(500)).max(50),
  /** Also copies the durable consumers. Each copy resumes after the messages that the original consumer has acked. */
  consumers: z.boolean(),
  /**
   * If true, the copied consumers begin with the first copied message, and not at the original consumers' positions.
   */
  fromStart: z.boolean().optional(),
});
export type CopyPlan = z.infer<typeof CopyPlan>;

/** The reasons why a message was not copied. */
const LEFT_OUT = {
  unwanted: 'not chosen',
  inherited: 'come from the copied origin',
  unmaskable: 'not JSON, so their fields cannot be masked',
  untaken: 'on subjects that the stream does not take',
  repeated: 'with the message id of another one',
  refused: 'refused by the lab',
  unsure: 'without an ack, so nobody knows',
} as const;
export type LeftOut = keyof typeof LEFT_OUT;

export const CopiedStream = z.object({
  stream: z.string(),
  /** The progress of this stream. `left-out` means that the lab has no copy of it. */
  at: z.enum(['waiting', 'copying', 'done', 'left-out']),
  /** The number of messages in the stream when the copy began. */
  messages: z.number(),
  copied: z.number(),
  /** Payload bytes of the copied messages. */
  bytes: z.number(),
  /** The number of skipped messages by reason. Each message counts once. */
  left: z.partialRecord(z.enum(Object.keys(LEFT_OUT) as [LeftOut, ...LeftOut[]]), z.number()),
  consumers: z.number(),
  /** Why the stream, a consumer or a message was not copied: the first 20 problems. */
  problems: z.array(z.string()),
});
export type CopiedStream = z.infer<typeof CopiedStream>;

export const CopyJob = z.object({
  id: z.string().max(64),
  from: ConnectionId,
  at: z.enum(['running', 'done', 'failed', 'cancelled']),
  startedAt: z.number(),
  endedAt: z.number().nullable(),
  error: ErrorValue.nullable(),
  /** The progress of each stream, in the order in which the streams are copied. */
  streams: z.array(CopiedStream),
});
export type CopyJob = z.infer<typeof CopyJob>;

/** Summarizes a copy: "3 of 10 messages, 4 kB, 1 consumer. Left out: 7 not chosen." */
export function describeCopied({
  copied,
  messages,
  bytes,
  consumers,
  left,
}: Omit<CopiedStream, 'stream' | 'at'>): string {
  const out = (Object.keys(LEFT_OUT) as LeftOut[]).flatMap((why) =>
    left[why] ? `${formatCount(left[why])} ${LEFT_OUT[why]}` : [],
  );
  const of = copied === messages ? '' : `${formatCount(copied)} of `;
  const came = `${of}${formatCountOf(messages, 'message')}, ${formatBytes(bytes)}`;
  const also = consumers === 0 ? '' : `, ${formatCountOf(consumers, 'consumer')}`;
  return `${came}${also}.${out.length === 0 ? '' : ` Left out: ${out.join(', ')}.`}`;
}

/** Adds up the counts of all copied streams. */
export function copiedSum(streams: readonly CopiedStream[]): Omit<CopiedStream, 'stream' | 'at'> {
  const sum = { messages: 0, copied: 0, bytes: 0, consumers: 0, left: {} as CopiedStream['left'], problems: [] };
  for (const { left, ...one } of streams) {
    for (const field of ['messages', 'copied', 'bytes', 'consumers'] as const) sum[field] += one[field];
    for (const [why, messages] of Object.entries(left) as [LeftOut, number][]) {
      sum.left[why] = (sum.left[why] ?? 0) + messages;
    }
  }
  return sum;
}
