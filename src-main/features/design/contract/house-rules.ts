import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';

export const houseRules = {
  /** The workspace's house rules file. If it does not exist, `text` is `null` and `path` is where it would be. */
  'rules.file': topic({
    past: 'none',
    params: z.null(),
    value: z.object({ path: z.string(), text: z.string().nullable() }),
  }),
  /**
   * Saves the house rules. `before` is the text that the user started from. If the file no longer has that text, the
   * save is refused with `rules-changed`.
   */
  'rules.save': command({
    effect: 'write',
    input: z.object({ before: z.string().nullable(), text: z.string().max(200_000) }),
    output: z.null(),
  }),
};
