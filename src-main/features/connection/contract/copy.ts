import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { CopyJob, CopyPlan } from '../model/copy.ts';

const id = CopyJob.shape.id;

/**
 * The contract for copying streams from remote servers into the lab. Any window can start a copy, whatever its target.
 */
export const copy = {
  /**
   * Creates the stream in the lab, then copies in the background. For a whole account, both happen in the background.
   */
  'copy.start': command({ effect: 'write', input: CopyPlan, output: z.object({ id }) }),
  'copy.jobs': topic({ past: 'none', params: z.null(), value: z.array(CopyJob) }),
  'copy.cancel': command({ effect: 'write', input: z.object({ id }), output: z.null() }),
};
