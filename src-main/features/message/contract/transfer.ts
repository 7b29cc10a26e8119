import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { TransferId, TransferJob } from '../model/transfer.ts';

/** Name of a file in the workspace's folder for transfers, without a path. */
const FileName = z
  .string()
  .min(1)
  .max(200)
  .regex(/^[\p{L}\p{N}_][\p{L}\p{N}_. -]*$/u, 'letters, digits, dots, spaces and hyphens');
const sequence = z.number().int().min(1).nullable();

const started = z.object({ id: TransferId, file: z.string() });

export const transfer = {
  /** Writes messages of a stream to a file. `ndjson` keeps every byte, `csv` is for viewing. */
  'transfer.export': command({
    effect: 'read',
    input: z.object({
      stream: z.string().min(1),
      format: z.enum(['ndjson', 'csv']),
      subject: z.string().max(1_024).nullable(),
      from: sequence,
      to: sequence,
      /** Whether to keep the values of known secrets. */
      withSecrets: z.boolean().default(false),
    }),
    output: started,
  }),
  /**
   * Uploads a file in pieces. Each piece must begin at the offset where the previous one ended; offset 0 restarts the
   * upload.
   */
  'transfer.upload': command({
    effect: 'read',
    input: z.object({ file: FileName, offset: z.number().int().min(0), base64: z.string().max(900_000) }),
    output: z.object({ size: z.number() }),
  }),
  'transfer.check': command({
    effect: 'read',
    input: z.object({ file: FileName, stream: z.string().min(1) }),
    output: started,
  }),
  'transfer.import': command({
    effect: 'write',
    input: z.object({
      file: FileName,
      stream: z.string().min(1),
      /** Whether to drop the headers that the server acts on: expectations, rollups, schedules, batches and TTL. */
      leaveOutActing: z.boolean(),
      /**
       * Generates each message id from the file and the line number, so that importing the file again within the
       * duplicate window stores no duplicates.
       */
      messageIds: z.boolean(),
    }),
    output: started,
  }),
  'transfer.cancel': command({ effect: 'read', input: z.object({ id: TransferId }), output: z.null() }),
  /** Running and recent transfers, newest first. */
  'transfer.jobs': topic({ past: 'none', params: z.null(), value: z.array(TransferJob) }),
  /** Reads a piece of a transfer file. */
  'transfer.read': command({
    effect: 'read',
    input: z.object({ file: FileName, offset: z.number().int().min(0), length: z.number().int().min(1).max(600_000) }),
    output: z.object({ base64: z.string(), size: z.number() }),
  }),
  /**
   * Deletes a file, and removes its ended jobs from the list. If a job is still using the file, it is deleted when that
   * job ends.
   */
  'transfer.removeFile': command({ effect: 'read', input: z.object({ file: FileName }), output: z.null() }),
};
