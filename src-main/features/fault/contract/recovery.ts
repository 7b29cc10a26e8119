import { z } from 'zod';
import { SiteName } from '#domain/lab/lab-shape.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { RegionCopy } from '../model/region-copies.ts';

const copy = z.string().min(1);

/**
 * The contract for disaster recovery between two regions of the lab: mirroring a stream, failing over to the mirror,
 * and failing back.
 */
export const recovery = {
  'recovery.copies': topic({ past: 'none', params: z.null(), value: z.array(RegionCopy) }),
  /** Creates a mirror in the other region. */
  'recovery.protect': command({
    effect: 'write',
    input: z.object({ stream: copy, region: SiteName, name: z.string().min(1).optional() }),
    output: z.object({ copy }),
  }),
  /**
   * Fails over: moves the subjects of the stream to its mirror in the other region (`copy`). While the regions are
   * connected, it first waits until the mirror is complete. `rescue` lets the mirror's region elect a meta leader
   * without a majority of all servers.
   */
  'recovery.takeOver': command({
    effect: 'write',
    input: z.object({ copy, rescue: z.boolean() }),
    output: z.object({
      /** The sequence of the last message that the mirror copied before the failover. */
      upTo: z.number(),
      isRescued: z.boolean(),
      /** The number of durable consumers that continue after their last ack. */
      consumers: z.number().int(),
      tookMs: z.number(),
    }),
  }),
  /**
   * After a failover, republishes the messages that only the former stream has, so that the stream that took over
   * stores them.
   */
  'recovery.bringOver': command({
    effect: 'write',
    input: z.object({ copy }),
    output: z.object({
      brought: z.number().int(),
      /**
       * The number of messages that were skipped because clients had resent them, so that both streams already have
       * them.
       */
      twice: z.number().int(),
    }),
  }),
  /**
   * Prepares a failback: deletes the stream that had the subjects before the failover, and recreates it as a mirror of
   * the stream that has them now. `confirm` must be the name of the deleted stream.
   */
  'recovery.prepareReturn': command({
    effect: 'write',
    input: z.object({ copy, confirm: z.string() }),
    output: z.null(),
  }),
};
