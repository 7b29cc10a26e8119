import { z } from 'zod';
import { Actor } from '#broker/cluster/lab/model/node.ts';

/** A change that Jetlab found by comparing two samples of the cluster. */
export const SeenChange = z.object({
  what: z.enum(['created', 'deleted', 'config', 'version']),
  /** The id of the asset: `stream/ORDERS`, `consumer/ORDERS/billing`, `node/n1`. */
  thing: z.string(),
  /** When Jetlab saw the change; for `created`, when the server created the asset. */
  at: z.number(),
  /** The time of the previous sample, after which the change happened; `null` if `at` is exact. */
  after: z.number().nullable(),
  /** The configuration field that changed, as the JetStream API names it; `null` unless `what` is `config`. */
  field: z.string().nullable(),
  /** `from` and `to` are the old and new value as JSON, or the old and new version of a node. */
  from: z.string().nullable(),
  to: z.string().nullable(),
});
export type SeenChange = z.infer<typeof SeenChange>;

/** One entry in the report "What changed". */
export const Change = SeenChange.extend({
  what: z.enum([...SeenChange.shape.what.options, 'leader', 'node', 'rate', 'lab', 'data']),
  text: z.string(),
  by: Actor.nullable(),
  /** The timeline event that reports the change; `null` if there is none. */
  event: z.number().int().nullable(),
});
export type Change = z.infer<typeof Change>;

/** What changed between two moments, newest first. */
export const ChangeReport = z.object({
  from: z.number(),
  to: z.number(),
  /** The periods in which Jetlab took samples. The report says nothing about other times. */
  looked: z.array(z.object({ from: z.number(), to: z.number() })),
  changes: z.array(Change),
  /** The total number of changes in the period. `changes` may contain only the newest of them. */
  total: z.number().int(),
});
export type ChangeReport = z.infer<typeof ChangeReport>;
