import { z } from 'zod';
import { command } from '#platform/protocol/contract.ts';
import { SampleName } from '../model/lesson/samples.ts';

/** The contract for the sample programs that lessons run. Each is a process that connects as an application does. */
export const sample = {
  /** Starts a sample program. Does nothing if it is already running. */
  'sample.start': command({ effect: 'write', input: z.object({ name: SampleName }), output: z.null() }),
  /** Resumes a sample program that has frozen itself. */
  'sample.resume': command({ effect: 'write', input: z.object({ name: SampleName }), output: z.null() }),
  /** Kills one sample program, or all. */
  'sample.kill': command({ effect: 'write', input: z.object({ name: SampleName.optional() }), output: z.null() }),
};
