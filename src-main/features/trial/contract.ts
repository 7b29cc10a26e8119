import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { ProgramName } from '#broker/cluster/fault/model/trip.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { TrialSummary } from './model/summary.ts';

const Progress = z.object({ done: z.number(), total: z.number(), doing: z.string() });

/** A trial that a window has started. */
export const TrialRun = z.discriminatedUnion('at', [
  z.object({ at: z.literal('running'), program: z.string(), progress: Progress }),
  z.object({ at: z.literal('done'), program: z.string(), summary: TrialSummary }),
  z.object({ at: z.literal('failed'), program: z.string(), error: ErrorValue }),
]);
export type TrialRun = z.infer<typeof TrialRun>;

export const trial = {
  /** The latest trial that a window has started; `null` if none has run yet, or if the latest was stopped. */
  'trial.run': topic({ past: 'live', params: z.null(), value: TrialRun.nullable() }),
  /**
   * Starts `jetlab try --client` for a connected program, with the default situations. It does not run the `drive` and
   * `check` commands of jetlab.yaml.
   */
  'trial.start': command({ effect: 'write', input: z.object({ program: ProgramName }), output: z.null() }),
  /** Stops the running trial, which ends its faults. */
  'trial.stop': command({ effect: 'write', input: z.null(), output: z.null() }),
};
