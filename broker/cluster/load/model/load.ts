import { z } from 'zod';
import { NodeName } from '../../lab/model/node.ts';

export const LoadPlan = z.object({
  stream: z.string().min(1),
  /** The subjects to publish to, in rotation. They have no wildcards. */
  subjects: z.array(z.string().min(1)).min(1).max(64),
  /** Messages per second, 1 to 50,000. */
  rate: z.number().int().min(1).max(50_000),
  /** Payload bytes. */
  size: z.number().int().min(0).max(1_000_000),
  /** The node that the client first connects to. If that fails, it uses another one. */
  node: NodeName.optional(),
});
export type LoadPlan = z.infer<typeof LoadPlan>;

/**
 * A period of more than 250 ms in which the load generator got no ack. `endedAt` is `null` until the next ack arrives.
 */
export const AckGap = z.object({ startedAt: z.number(), endedAt: z.number().nullable(), lengthMs: z.number() });
export type AckGap = z.infer<typeof AckGap>;

/**
 * The load generator's figures. Each message is counted in exactly one of `acked` (stored), `failed` (refused, so not
 * stored), `indeterminate` (no answer in time, so it may or may not be stored) and `inFlight` (no outcome yet).
 */
export const LoadFigures = z.object({
  acked: z.number().int(),
  duplicates: z.number().int(),
  failed: z.number().int(),
  indeterminate: z.number().int(),
  inFlight: z.number().int(),
  retries: z.number().int(),
  ackedPerSecond: z.number(),
  /** Latency of acks in the last second, in milliseconds; `null` if there were none. */
  p50Ms: z.number().nullable(),
  p99Ms: z.number().nullable(),
  /** The node that the client is connected to. */
  node: NodeName.nullable(),
  lastError: z.string().nullable(),
});
export type LoadFigures = z.infer<typeof LoadFigures>;

export const LoadStatus = z.discriminatedUnion('at', [
  z.object({ at: z.literal('idle') }),
  z.object({
    at: z.enum(['running', 'paused', 'stopping', 'ended']),
    runId: z.string(),
    plan: LoadPlan,
    startedAt: z.number(),
    endedAt: z.number().nullable(),
    figures: LoadFigures,
    /** The periods without acks since the load started, newest last, at most 1,000. */
    gaps: z.array(AckGap),
    longestGapMs: z.number(),
    /** One sample every 250 ms over the last 60 s, oldest first. */
    history: z.array(z.object({ at: z.number(), ackedPerSecond: z.number(), p99Ms: z.number().nullable() })),
    /** Why the load process ended by itself, if it did. */
    failure: z.string().nullable(),
  }),
]);
export type LoadStatus = z.infer<typeof LoadStatus>;
