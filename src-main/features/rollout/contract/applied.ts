import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { Applied, TakeBackPlan } from '../model/applied.ts';
import { ApplyReport, StepsDigest } from '../model/reports.ts';

const id = Applied.shape.id;

/**
 * The contract for the history of applies, and for undoing one. An apply is one application of a design to the target.
 */
export const applied = {
  /** The last 100 applies, newest first. */
  'applied.list': topic({ past: 'none', params: z.null(), value: z.array(Applied) }),
  'applied.plan': command({ effect: 'read', input: z.object({ id }), output: TakeBackPlan }),
  /** Undoes an apply, completely or not at all. The undo is recorded too, so it can be undone itself. */
  'applied.takeBack': command({
    effect: 'write',
    input: z.object({ id, digest: StepsDigest.optional() }),
    output: ApplyReport,
  }),
};
