import { z } from 'zod';

export const ErrorValue = z.object({
  code: z.string(),
  message: z.string(),
  help: z.string(),
  details: z.record(z.string(), z.unknown()),
  cause: z.string().optional(),
});
export type ErrorValue = z.infer<typeof ErrorValue>;
