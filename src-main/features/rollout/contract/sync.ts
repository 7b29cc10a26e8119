import { z } from 'zod';
import { SyncPlan, SyncResult, SyncSource } from '#features/config/model/asset-change.ts';
import { command } from '#platform/protocol/contract.ts';

/**
 * The contract for keeping a lab in sync with the design file of a project. Unlike applying a design, a sync also
 * deletes from the lab what was removed from the file. The user can choose which changes to make.
 */
export const sync = {
  'design.planSync': command({ effect: 'read', input: SyncSource, output: SyncPlan }),
  /** Makes the chosen changes of the plan as one apply, which `applied.takeBack` can undo. */
  'design.sync': command({
    effect: 'write',
    input: SyncSource.extend({ chosen: z.array(z.string()).describe('changes, as KIND:NAME') }),
    output: SyncResult,
  }),
};
