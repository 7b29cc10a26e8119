import { z } from 'zod';
import { PlannedMapping, PlannedRole } from '#broker/cluster/access/model/roles.ts';
import { Actor } from '#broker/cluster/lab/model/node.ts';
import { Declared } from '#features/config/model/asset-change.ts';
import { PlannedConsumer, PlannedStream } from '#features/design/model/document.ts';
import { RenamePhaseName, RenamingInput } from './rename/rename.ts';
import { ApplyReport, DesignStep, StepsDigest } from './reports.ts';

const sinceEpoch = z.number().describe('milliseconds since the epoch');

/**
 * An entry in the history of applies. It records one application of a design or of a rename phase to the servers, and
 * the result.
 */
export const Applied = z.object({
  id: z.string(),
  at: sinceEpoch,
  by: Actor,
  /** Such as "Design orders" or "Rename orders.> to shop.order.>: Accept both names". */
  title: z.string(),
  report: ApplyReport,
  /** When the apply was undone; `null` if it was not. */
  takenBackAt: sinceEpoch.nullable(),
  /** The rename phase that this apply carried out, if any. */
  rename: RenamingInput.extend({ phase: RenamePhaseName }).nullable(),
  /** The id of the apply that this one undid. */
  takesBack: z.string().nullable().default(null),
});
export type Applied = z.infer<typeof Applied>;

/** Whether Jetlab exited in the middle of the apply. The outcome is then `half`. */
export function wasInterrupted({ steps }: ApplyReport): boolean {
  return steps.some(({ error }) => error?.code === 'apply-interrupted');
}

const Assets = z.object({
  streams: z.array(PlannedStream),
  consumers: z.array(PlannedConsumer),
  mappings: z.array(PlannedMapping),
  roles: z.array(PlannedRole),
});

/** The data that Jetlab needs to undo an apply. */
export const AppliedRecord = Applied.extend({
  /** The text of the design; `null` if there was none. */
  text: z.string().nullable(),
  touched: z.object({ before: Assets, after: Assets, created: z.array(z.string()) }),
  /**
   * What the design had declared for the changed assets before this apply. Present only if the apply was part of
   * setting up a project.
   */
  declared: Declared.optional(),
  /** Snapshots of streams that lost messages, by stream. */
  snapshots: z.record(z.string(), z.string()),
  /**
   * For each stream that the apply deleted or updated, its message count before the apply. The count is recorded as 0
   * if the stream lost no messages.
   */
  messages: z.record(z.string(), z.number()),
  /** The positions of deleted consumers, by `STREAM/NAME`. */
  positions: z.record(z.string(), z.object({ ackFloor: z.number(), retention: z.string() })),
});
export type AppliedRecord = z.infer<typeof AppliedRecord>;

/** The plan for undoing an apply, given the current state of the cluster. */
export const TakeBackPlan = z.object({
  steps: z.array(DesignStep),
  digest: StepsDigest,
  /** Sentences about data that cannot be restored, and about changes that others have made since. */
  remarks: z.array(z.string()),
  /** The streams in which the undo would delete messages, and the consumers that would skip some. Each needs a yes. */
  questions: z.array(z.object({ name: z.string(), text: z.string() })),
});
export type TakeBackPlan = z.infer<typeof TakeBackPlan>;
