import { z } from 'zod';

/** What is wrong in a file that the user writes, and where. */
export const FileProblem = z.object({
  line: z.number().int(),
  column: z.number().int(),
  field: z.string(),
  text: z.string(),
});
export type FileProblem = z.infer<typeof FileProblem>;
