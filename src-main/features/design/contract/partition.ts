import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { PartitionTrial, TrialInput } from '../model/partition/trial.ts';

const OneMember = z.object({ member: z.number().int().min(0) });

/**
 * The contract for trying out a partition plan with real workers in the lab, on streams created for the trial.
 * Available to every window, whatever its target.
 */
export const partition = {
  /** Returns when the trial has begun. The trial stops by itself after ten minutes. */
  'partition.start': command({ effect: 'write', input: TrialInput, output: z.null() }),
  /** The running trial, or the most recent trial if none is running. */
  'partition.trial': topic({ past: 'none', params: z.null(), value: PartitionTrial.nullable() }),
  /**
   * Kills a worker of the trial with SIGKILL while it processes its next message, or after two seconds if it gets none.
   */
  'partition.kill': command({ effect: 'write', input: OneMember, output: z.null() }),
  'partition.revive': command({ effect: 'write', input: OneMember, output: z.null() }),
  /**
   * Stops the publishers, waits for the workers, and computes the verdict. Returns after the trial has been cleaned up.
   */
  'partition.finish': command({ effect: 'write', input: z.null(), output: PartitionTrial }),
};
