import { z } from 'zod';
import { NODE_NAME } from '../lab/model/node-name.ts';
import type { NodeName } from '../lab/model/node.ts';
import { LoginMessage } from '../login/index.ts';
import type { Acks } from './ack-log.ts';
import type { AckGap, LoadFigures, LoadPlan, LoadStatus } from './model/load.ts';

/**
 * Messages between the host and the load process it forked, over Node's IPC channel.
 *
 *     host                                 load process
 *     { t: 'start', … }            ->                           first, once
 *                                  <-      { t: 'status', … }   four times a second
 *                                  <-      { t: 'gap', … }      at once
 *     { t: 'pause' | 'resume' }    ->
 *     { t: 'acks' }                ->
 *                                  <-      { t: 'acks', … }     its acks so far
 *     { t: 'stop' }                ->
 *                                  <-      { t: 'ended', … }    last, then the process exits
 *
 * Both ends check what they receive. When the channel closes, the load process ends.
 */
const NodeNameMessage: z.ZodType<NodeName> = z.string().regex(NODE_NAME);

const Plan = z.object({
  stream: z.string(),
  subjects: z.array(z.string()).min(1),
  rate: z.number().int().min(1),
  size: z.number().int().min(0),
  node: NodeNameMessage.optional(),
}) satisfies z.ZodType<LoadPlan>;

/** A node, and the URL of its client link. */
export const LoadServer = z.object({ node: NodeNameMessage, url: z.string() });
export type LoadServer = z.infer<typeof LoadServer>;

export const ToLoad = z.discriminatedUnion('t', [
  z.object({
    t: z.literal('start'),
    runId: z.string(),
    plan: Plan,
    servers: z.array(LoadServer).min(1),
    login: LoginMessage,
  }),
  z.object({ t: z.literal('pause') }),
  z.object({ t: z.literal('resume') }),
  z.object({ t: z.literal('acks') }),
  z.object({ t: z.literal('stop') }),
]);
export type ToLoad = z.infer<typeof ToLoad>;

const count = z.number().int().nonnegative();

const Figures = z.object({
  acked: count,
  duplicates: count,
  failed: count,
  indeterminate: count,
  inFlight: count,
  retries: count,
  ackedPerSecond: z.number(),
  p50Ms: z.number().nullable(),
  p99Ms: z.number().nullable(),
  node: NodeNameMessage.nullable(),
  lastError: z.string().nullable(),
}) satisfies z.ZodType<LoadFigures>;

const Gap = z.object({
  startedAt: z.number(),
  endedAt: z.number().nullable(),
  lengthMs: z.number(),
}) satisfies z.ZodType<AckGap>;

export type LoadSample = Extract<LoadStatus, { history: unknown }>['history'][number];

const Sample = z.object({
  at: z.number(),
  ackedPerSecond: z.number(),
  p99Ms: z.number().nullable(),
}) satisfies z.ZodType<LoadSample>;

const AckList = z.object({ total: count, ranges: z.array(z.tuple([count, count, count])) }) satisfies z.ZodType<Acks>;

export const FromLoad = z.discriminatedUnion('t', [
  z.object({ t: z.literal('status'), figures: Figures, openGap: Gap.nullable(), sample: Sample }),
  z.object({ t: z.literal('gap'), change: z.enum(['opened', 'closed']), gap: Gap }),
  z.object({ t: z.literal('acks'), acks: AckList }),
  /** `failure` is `null` if the load ended because the host sent `stop`. */
  z.object({ t: z.literal('ended'), figures: Figures, acks: AckList, failure: z.string().nullable() }),
]);
export type FromLoad = z.infer<typeof FromLoad>;
