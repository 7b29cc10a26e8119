import { z } from 'zod';
import { DesignSource } from '#features/design/model/design.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { TrafficReport, TrafficWatch } from '../model/traffic/traffic.ts';

const WEEK_S = 7 * 86_400;

/**
 * The contract for watching a cluster's traffic, for a minute or for days: which subjects are used, how often, by whom,
 * with which payloads.
 */
export const traffic = {
  /** Starts watching the traffic. Only one watch runs at a time, and it continues while no window is open. */
  'traffic.start': command({
    effect: 'read',
    input: z.object({
      seconds: z.number().int().min(1).max(WEEK_S),
      subject: z.string().min(1).max(1_000).default('>'),
    }),
    output: z.null(),
  }),
  'traffic.stop': command({ effect: 'read', input: z.null(), output: z.null() }),
  'traffic.watch': topic({ past: 'none', params: z.null(), value: TrafficWatch }),
  /** The traffic observed so far, or the result of the last watch. */
  'traffic.report': command({
    effect: 'read',
    input: z.object({ plan: DesignSource.nullable().default(null), name: z.string().default('discovered') }),
    output: TrafficReport,
  }),
};
