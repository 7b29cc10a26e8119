import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';

/**
 * The limits for trying a partition plan in the lab. They are low because each partition is a Raft group, and each
 * member (worker) a process.
 */
export const TRIAL_LIMITS = { partitions: 64, members: 8, keys: 64, maxAckPending: 1_000, minutes: 10 } as const;

const count = z.number().int().nonnegative();
const member = z.number().int().nonnegative().describe('the index of a member, from 0');

export const TrialInput = z.object({
  way: z.enum(['mapping', 'source']),
  partitions: z.number().int().min(1).max(TRIAL_LIMITS.partitions, 'a trial has at most 64 partitions'),
  members: z.number().int().min(1).max(TRIAL_LIMITS.members, 'a trial has at most 8 workers'),
  /** The values of the partition key with which the trial publishes. Each must be a valid subject token. */
  keys: z
    .array(z.string().regex(/^[^\s.*>]{1,200}$/))
    .min(1)
    .max(TRIAL_LIMITS.keys)
    .refine((keys) => new Set(keys).size === keys.length, 'the keys must differ'),
  /**
   * The consumers' `max_ack_pending`. A partition plan uses 1; a higher value lets the user see how the order breaks.
   */
  maxAckPending: z.number().int().min(1).max(TRIAL_LIMITS.maxAckPending),
});
export type TrialInput = z.infer<typeof TrialInput>;

/**
 * A message that a worker finished while a different message of the same key was due. The messages of a key are
 * numbered from 1.
 */
export const OutOfOrder = z.object({
  key: z.string(),
  number: count,
  expected: count,
  /** The stream sequence of the message. */
  sequence: count,
  member,
});
export type OutOfOrder = z.infer<typeof OutOfOrder>;

/** What happened to the messages of one key. */
export const KeyOrder = z.object({
  key: z.string(),
  /** The partition that the server chose; `null` until a message has arrived. */
  partition: count.nullable(),
  /** The number of messages that were acked to the publisher. */
  published: count,
  /** The number of distinct messages that workers finished. */
  done: count,
  /** The number of times that workers finished a message that had already been finished. */
  again: count,
  /** The workers that processed messages of this key, in the order in which they first did so. */
  members: z.array(member),
  first: OutOfOrder.nullable(),
});
export type KeyOrder = z.infer<typeof KeyOrder>;

export const PartitionTrial = TrialInput.omit({ keys: true, partitions: true, members: true }).extend({
  /** `finishing`: the publishers have stopped, and the workers process the remaining messages. */
  at: z.enum(['starting', 'running', 'finishing', 'ended']),
  startedAt: z.number(),
  members: z.array(z.object({ state: z.enum(['starting', 'up', 'dead', 'ended']), done: count })),
  /** `holder` is the worker that received the partition's latest message. That worker may be dead by now. */
  partitions: z.array(z.object({ holder: member.nullable(), waiting: count, done: count })),
  keys: z.array(KeyOrder),
  kills: z.array(
    z.object({
      member,
      at: z.number(),
      /**
       * The message that the killed worker was processing, and how long it took until another worker had finished it.
       */
      held: z.object({ key: z.string(), number: count, doneAfterMs: z.number().nullable() }).nullable(),
    }),
  ),
  /** The first out-of-order message across all keys. */
  first: OutOfOrder.nullable(),
  /** `unproved`: nothing was out of order, but not every message was finished. `null` until the verdict is known. */
  verdict: z.enum(['held', 'broken', 'unproved']).nullable(),
  error: ErrorValue.nullable(),
});
export type PartitionTrial = z.infer<typeof PartitionTrial>;
