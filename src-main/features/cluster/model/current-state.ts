import { z } from 'zod';

/** The state that was restored or saved last. */
export const CurrentState = z.object({
  kind: z.enum(['saved', 'ready-made']),
  id: z.string(),
  name: z.string(),
  since: z.number(),
});
export type CurrentState = z.infer<typeof CurrentState>;
