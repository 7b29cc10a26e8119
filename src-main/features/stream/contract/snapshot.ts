import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { Repeats } from '../model/restored.ts';
import { Snapshot } from '../model/snapshot.ts';

export const snapshot = {
  /**
   * The snapshots, newest first. `budget` is the limit for their total size in bytes; Jetlab deletes the oldest first.
   */
  'snapshot.list': topic({
    past: 'none',
    params: z.null(),
    value: z.object({ snapshots: z.array(Snapshot), bytes: z.number(), budget: z.number() }),
  }),
  /**
   * Restores the stream with its consumers. If a stream with this name exists, refuses (`stream-exists`) unless you set
   * `replace`, which deletes the current stream, or give another name with `as`.
   */
  'snapshot.undo': command({
    effect: 'write',
    input: z.object({ id: z.string(), as: z.string().nullable(), replace: z.boolean() }),
    output: z.object({
      stream: z.string(),
      messages: z.number(),
      mayExpire: z.boolean().optional(),
      repeats: Repeats.optional(),
    }),
  }),
  /** Deletes a snapshot from the disk. */
  'snapshot.forget': command({ effect: 'write', input: z.object({ id: z.string() }), output: z.null() }),
};
