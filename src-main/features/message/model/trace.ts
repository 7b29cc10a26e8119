import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { PublishResult } from './publish.ts';

/** One thing that a server did with a traced message (message tracing, nats-server 2.11). */
export const TraceStep = z.discriminatedUnion('at', [
  /** The message arrived: from a client, over a route, or from JetStream. */
  z.object({
    at: z.literal('in'),
    from: z.string(),
    name: z.string().nullable(),
    subject: z.string().nullable(),
    error: z.string().nullable(),
  }),
  z.object({ at: z.literal('mapped'), to: z.string() }),
  z.object({ at: z.literal('service-import'), account: z.string(), from: z.string(), to: z.string() }),
  z.object({ at: z.literal('stream-export'), account: z.string(), to: z.string() }),
  z.object({
    at: z.literal('stored'),
    stream: z.string(),
    subject: z.string(),
    noInterest: z.boolean(),
    error: z.string().nullable(),
  }),
  /** The message left: to a client, over a route, or into JetStream. */
  z.object({
    at: z.literal('out'),
    to: z.string(),
    name: z.string().nullable(),
    subscription: z.string().nullable(),
    queue: z.string().nullable(),
    error: z.string().nullable(),
  }),
]);
export type TraceStep = z.infer<typeof TraceStep>;

export const TraceHop = z.object({
  node: NodeName,
  /** Position in the path: empty for the publisher's server, then `1`, `1.1` … */
  hop: z.string(),
  steps: z.array(TraceStep),
});
export type TraceHop = z.infer<typeof TraceHop>;

export const TraceReport = z.discriminatedUnion('at', [
  z.object({ at: z.literal('unsupported'), version: z.string() }),
  z.object({
    at: z.literal('traced'),
    /**
     * Whether the message was only traced, and neither stored nor delivered. The hops then show the path that it would
     * take.
     */
    isOnlyTraced: z.boolean(),
    tookMs: z.number(),
    hops: z.array(TraceHop),
    result: PublishResult.nullable(),
    /** The replicas that stored the message, leader first; empty if nothing was stored. */
    replicas: z.array(
      z.object({ node: NodeName, isLeader: z.boolean(), state: z.enum(['stored', 'behind', 'unknown']) }),
    ),
    /** Consumers of the stream whose filters match the subject. */
    consumers: z.array(
      z.object({
        name: z.string(),
        filters: z.array(z.string()),
        /**
         * Whether the consumer has `delivered` the message, still has it `pending`, or is `paused`; `null` if the
         * message was not stored.
         */
        state: z.enum(['delivered', 'pending', 'paused']).nullable(),
      }),
    ),
  }),
]);
export type TraceReport = z.infer<typeof TraceReport>;
