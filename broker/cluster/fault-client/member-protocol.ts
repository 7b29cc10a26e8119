import { z } from 'zod';
import type { ClientEndpoint } from './protocol.ts';

/**
 * Messages between the host and a member: a worker that reads several consumers, and that Jetlab may kill.
 *
 *     host                      member
 *     join              ->                     first, once
 *                       <-      ready          it pulls from every consumer
 *                       <-      took           it begins to work on a message
 *                       <-      done           it has processed the message
 *     written           ->                     the member acks only now, so the host gets the results in true order
 */
export interface MemberPlan {
  /** The name of the connection. */
  name: string;
  stream: string;
  group: string;
  consumers: { name: string; priority: number }[];
  /** How long the worker spends on each message. */
  workMs: number;
}

export type ToMember = { t: 'join'; endpoint: ClientEndpoint; plan: MemberPlan } | { t: 'written'; consumer: number };

/** One delivery to the worker. `consumer` is an index into `MemberPlan.consumers`. */
const Taken = z.object({ consumer: z.number().int(), sequence: z.number().int(), text: z.string() });
export type Taken = z.infer<typeof Taken>;

export const FromMember = z.discriminatedUnion('t', [
  z.object({ t: z.literal('ready') }),
  z.object({ t: z.literal('took'), message: Taken }),
  z.object({ t: z.literal('done'), message: Taken }),
  z.object({ t: z.literal('failed'), text: z.string() }),
]);
export type FromMember = z.infer<typeof FromMember>;
