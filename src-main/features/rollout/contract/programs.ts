import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { DesignNames, Running } from '../model/programs/running.ts';

const Since = z.number().describe('Earlier calls do not count. Milliseconds since the epoch.');

/** The contract for the programs on the lab as a system of services, which comes from the call log. */
export const programs = {
  /** What runs. Fails with `programs-unseen` on other servers than the lab, and while the call log is off. */
  'design.programs': command({
    effect: 'read',
    input: DesignNames.extend({ since: Since.default(0) }),
    output: Running,
  }),
  /** The same, kept up to date, or why there is nothing to show. */
  'design.running': topic({
    past: 'live',
    params: DesignNames.extend({ since: Since.optional() }),
    value: z.union([Running, z.object({ refusal: z.string() })]),
  }),
};
