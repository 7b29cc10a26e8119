import { z } from 'zod';

/**
 * The programs that lessons can run: six by their names in `docs/examples/programs`, and two instances of a program
 * that holds a lease (`service/sample/lease-holder.ts`).
 */
export const SampleName = z.enum([
  'careful-publisher',
  'ignores-refusals',
  'retry-without-id',
  'careful-worker',
  'ack-before-work',
  'works-twice',
  'holder-a',
  'holder-b',
]);
export type SampleName = z.infer<typeof SampleName>;
