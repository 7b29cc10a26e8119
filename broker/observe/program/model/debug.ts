import { z } from 'zod';

/** How long the link keeps one delivery alive, and answers for a program that is silent. */
export const DEBUG_LIMIT_MS = 30 * 60_000;

/** How much the link reads on for a connection that takes no data. The server would close it as a slow consumer. */
export const DEBUG_BUFFER_BYTES = 64 * 1024 ** 2;

/** How long a repeat waits for the next pull. The official clients renew an idle one after 30 s. */
export const NEXT_PULL_MS = 35_000;

/**
 * For how long the link keeps the deliveries of a program alive.
 *
 * - `while-silent`: while the program does not answer pings, as when a debugger has stopped the whole process.
 * - `until-answered`: until it answers them, for a debugger that stops one thread.
 */
export const DebugMode = z.enum(['while-silent', 'until-answered']);
export type DebugMode = z.infer<typeof DebugMode>;

/** A program in debug mode. */
export const Debugged = z.object({
  program: z.string(),
  mode: DebugMode,
  /** Since when one of its connections has not answered; `null` if all do. */
  silentSince: z.number().nullable(),
  /** How many deliveries the link keeps alive now. */
  keptAlive: z.number(),
  /** Why the mode has no effect now; `null` if it has. */
  obstacle: z.string().nullable(),
});
export type Debugged = z.infer<typeof Debugged>;

/** A message that is to be delivered again, if the log does not have all of it. Both parts are in base64. */
export const RepeatedMessage = z.object({ headers: z.string(), payload: z.string() });
export type RepeatedMessage = z.infer<typeof RepeatedMessage>;
