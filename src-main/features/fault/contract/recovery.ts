import { z } from 'zod';
import { SiteName } from '#broker/cluster/lab/model/lab-shape.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { RegionCopy } from '../model/region-copies.ts';

const copy = z.string().min(1);

/**
 * The contract for disaster recovery between two regions of the lab: mirroring a stream, failing over to the mirror,
 * and failing back.
 */
export const recovery = {
  'recovery.copies': topic({ past: 'none', params: z.null(), value: z.array(RegionCopy) }),
  /** Protects a stream against the loss of its region, by creating a mirror of it in `region`. */
  'recovery.protect': command({
    effect: 'write',
    input: z.object({ stream: copy, region: SiteName, name: z.string().min(1).optional() }),
    output: z.object({ copy }),
  }),
  /**
   * Fails over: moves a stream's subjects to `copy`, its mirror in the other region. If the regions are connected,
   * first waits until the mirror has all messages. `rescue` lets the mirror's region elect a meta leader without a
   * majority of all servers.
   */
  'recovery.takeOver': command({
    effect: 'write',
    input: z.object({ copy, rescue: z.boolean() }),
    output: z.object({
      /** The sequence of the last message that the mirror copied before the failover. */
      upTo: z.number(),
      isRescued: z.boolean(),
      /**
       * The number of durable consumers that were recreated on the mirror, where they continue after their last ack.
       */
      consumers: z.number().int(),
      tookMs: z.number(),
    }),
  }),
  /**
   * After a failover, republishes the messages that the original stream stored but its mirror never copied. They end up
   * in the former mirror, which now captures the subjects.
   */
  'recovery.bringOver': command({
    effect: 'write',
    input: z.object({ copy }),
    output: z.object({
      brought: z.number().int(),
      /**
       * The number of messages that were skipped because the former mirror already has them: their clients resent them
       * after the failover.
       */
      twice: z.number().int(),
    }),
  }),
  /**
   * Prepares a failback: deletes the original stream, and recreates it as a mirror of `copy`, which has had the
   * subjects since the failover. `confirm` must be the name of the original stream.
   */
  'recovery.prepareReturn': command({
    effect: 'write',
    input: z.object({ copy, confirm: z.string() }),
    output: z.null(),
  }),
};
