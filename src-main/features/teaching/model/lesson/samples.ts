import { z } from 'zod';

/**
 * The programs that lessons can run. The first seven are named after their files in `docs/examples/programs`. The last
 * two are instances of a program that holds a lease (`service/sample/lease-holder.ts`).
 */
export const SampleName = z.enum([
  'careful-publisher',
  'ignores-refusals',
  'retry-without-id',
  'careful-worker',
  'ack-before-work',
  'works-twice',
  'slow-worker',
  'holder-a',
  'holder-b',
]);
export type SampleName = z.infer<typeof SampleName>;
