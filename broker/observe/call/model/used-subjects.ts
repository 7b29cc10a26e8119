import { z } from 'zod';

/** The least permissions that the calls of a program need. Ids and the names of ephemeral consumers are wildcards. */
export const UsedSubjects = z.object({
  publish: z.array(z.string()),
  subscribe: z.array(z.string()),
  /** The most replies that it has sent to one request, which `allow_responses` permits. */
  responses: z.number(),
  /** How many calls they come from. */
  calls: z.number(),
  /** Whether the log has all calls of the program. If not, it may need more. */
  isWhole: z.boolean(),
});
export type UsedSubjects = z.infer<typeof UsedSubjects>;
