import { z } from 'zod';
import { DesignId, DesignSource, DesignTraffic } from '#features/design/model/design.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { Inference, Simulation } from '../model/reports.ts';

export const sampling = {
  /**
   * Creates a design from the subjects of the target's streams and of the traffic seen while listening for `seconds`.
   */
  'design.discover': command({
    effect: 'read',
    input: z.object({
      seconds: z.number().min(0).max(30),
      name: z.string().default('discovered'),
      withBuckets: z.boolean().optional().describe('Whether the design also gets the KV buckets and object stores.'),
    }),
    output: z.object({
      text: z.string(),
      inferences: z.array(Inference),
      /** The number of distinct subjects seen, and the number of messages examined. */
      seen: z.object({ subjects: z.number().int(), messages: z.number().int() }),
    }),
  }),
  /** The message rate of each planned subject. Of busy servers it examines a share, which `sampled` gives. */
  'design.traffic': topic({ past: 'none', params: z.object({ id: DesignId }), value: DesignTraffic }),
  /** Publishes generated messages on the design's subjects at their planned rates, for the given time. */
  'design.simulate': command({
    effect: 'write',
    input: z.object({
      design: DesignSource,
      /** The planned subjects to publish on; by default all that have a rate. */
      subjects: z.array(z.string()).max(10_000).optional(),
      factor: z.number().positive().max(1_000).default(1),
      seconds: z.number().int().min(1).max(86_400).default(300),
    }),
    output: z.null(),
  }),
  'design.simulation': topic({ past: 'none', params: z.null(), value: Simulation }),
  'design.stopSimulation': command({ effect: 'write', input: z.null(), output: z.null() }),
};
