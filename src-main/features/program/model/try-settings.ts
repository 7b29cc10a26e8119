import { z } from 'zod';
import { SITUATION_IDS } from '#broker/observe/verdict/model/situations.ts';
import { Harm } from '#broker/observe/verdict/model/verdict.ts';

/** A value of `allow`: a kind of harm that does not fail a situation, or `twice` for both kinds of duplicates. */
export const Allowed = z.enum([...Harm.options, 'twice']);
export type Allowed = z.infer<typeof Allowed>;

/** The settings under the key `try` in `jetlab.yaml`. The options of `jetlab try` take precedence over them. */
export const TrySettings = z.object({
  allow: z.array(Allowed).optional().describe('what does not fail a situation; out-of-order, unless given'),
  situations: z.array(z.enum(SITUATION_IDS)).optional().describe('the short set, unless given'),
  feed: z.string().min(1).optional().describe('the subject on which Jetlab sends messages for a worker'),
  payload: z.string().optional().describe('their payload, with fields such as {{n}} and {{uuid}}'),
  drive: z.string().min(1).optional().describe('a shell command that makes work for the program; run again and again'),
  check: z
    .string()
    .min(1)
    .optional()
    .describe(
      'a shell command that checks the work after each situation; it reads the inputs as JSON lines, and exits with 0 or 1',
    ),
});
export type TrySettings = z.infer<typeof TrySettings>;
