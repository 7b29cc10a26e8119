import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';

export const TransferId = z.string().max(64);

/** The result of checking a file without importing it. */
export const ImportReport = z.object({
  lines: z.number(),
  messages: z.number(),
  /** Payload bytes. */
  bytes: z.number(),
  /** The most frequent subjects, at most 20. */
  subjects: z.array(z.object({ subject: z.string(), messages: z.number() })),
  distinctSubjects: z.number(),
  /** The number of messages whose subject the stream does not capture. */
  notTaken: z.number(),
  /** Headers that control the server, such as Nats-Rollup, and how many messages have them. */
  acting: z.array(z.object({ header: z.string(), messages: z.number() })),
  /** The fields in the file that an import ignores, and how many messages have them. */
  others: z.array(z.object({ field: z.string(), messages: z.number() })).default([]),
});
export type ImportReport = z.infer<typeof ImportReport>;

/** The results of an import. Every line is in exactly one of these counts. */
export const ImportCounts = z.object({
  acked: z.number(),
  duplicates: z.number(),
  refused: z.number(),
  indeterminate: z.number(),
  /** The number of lines that are not valid messages, or whose subject the stream does not capture. */
  skipped: z.number(),
});
export type ImportCounts = z.infer<typeof ImportCounts>;

export const TransferJob = z.object({
  id: TransferId,
  kind: z.enum(['export', 'check', 'import']),
  at: z.enum(['running', 'done', 'failed', 'cancelled']),
  stream: z.string(),
  file: z.string(),
  startedAt: z.number(),
  endedAt: z.number().nullable(),
  /** The progress: in messages for an export or import, in lines for a check. */
  done: z.number(),
  /** The final value of `done`; `null` if it is not known in advance. */
  total: z.number().nullable(),
  /** Bytes of the file that were written or read. */
  bytes: z.number(),
  /** Size of the file that is read. */
  totalBytes: z.number().nullable(),
  perSecond: z.number(),
  error: ErrorValue.nullable(),
  /** The first 200 problems, with line numbers that start at 1. */
  problems: z.array(z.object({ line: z.number(), text: z.string() })),
  problemCount: z.number(),
  /** The names of the secrets that an export has masked. */
  masked: z.array(z.string()),
  report: ImportReport.nullable(),
  counts: ImportCounts.nullable(),
});
export type TransferJob = z.infer<typeof TransferJob>;
