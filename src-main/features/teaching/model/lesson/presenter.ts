import { z } from 'zod';

const short = z.string().max(600);

/** What the presenter's window shows, for the audience windows that mirror it. */
export const PresenterView = z.object({
  /** The id of the presenter's window. If several windows present, the one that began last wins. */
  window: z.string().max(64),
  /** The path of the screen: `/cluster`, `/streams/ORDERS`. */
  path: z.string().regex(/^\//).max(2_000),
  /** The selection in the topology. */
  selection: z.discriminatedUnion('at', [
    z.object({ at: z.literal('nothing') }),
    z.object({ at: z.literal('node'), node: short }),
    z.object({ at: z.literal('link'), link: short }),
    z.object({ at: z.literal('change') }),
  ]),
  /** Id of the Raft group whose roles are shown; `null` if none is selected. */
  group: short.nullable(),
  moment: z.discriminatedUnion('at', [
    z.object({ at: z.literal('live') }),
    z.object({ at: z.literal('past'), time: z.number() }),
  ]),
  /** Id of the imported recording that is shown instead of the lab; `null` for the lab itself. */
  recording: z.string().max(200).nullable(),
  /** Dims everything except the selected element. */
  spotlight: z.boolean(),
  /** The audience sees an empty screen. */
  blank: z.boolean(),
});
export type PresenterView = z.infer<typeof PresenterView>;

/** The command that a key of the presenter's clicker stands for. */
export const ClickerMove = z.enum(['next', 'previous', 'blank', 'start', 'leave']);
export type ClickerMove = z.infer<typeof ClickerMove>;
