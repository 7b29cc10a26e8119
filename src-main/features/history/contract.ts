import { z } from 'zod';
import { command } from '#platform/protocol/contract.ts';
import { ChangeReport } from './model/change.ts';

/** The id of an asset: `stream/ORDERS`, `consumer/ORDERS/billing`, `node/n1`. */
const assetId = z.string().max(600);
const time = z.number().describe('milliseconds since the epoch');

export const history = {
  /** Lists all assets with a history, by name. `goneAt` is set for an asset that no longer exists. */
  'history.things': command({
    effect: 'read',
    input: z.null(),
    output: z.array(z.object({ thing: assetId, goneAt: time.nullable() })),
  }),
  /**
   * Returns the history of one asset's figures, in the order of `FIGURES`, with the period divided into `steps` equal
   * intervals. A value is `null` where Jetlab has no data. An interval is never shorter than the time between two
   * stored samples.
   */
  'history.series': command({
    effect: 'read',
    input: z.object({ thing: assetId, from: time, to: time, steps: z.number().int().min(1).max(1_000) }),
    output: z.object({ from: time, stepMs: z.number(), figures: z.array(z.array(z.number().nullable())) }),
  }),
  /**
   * Lists what changed in a period. `things` limits only the search for sudden rate changes to these assets. Other
   * kinds of change are listed for all assets.
   */
  'history.changes': command({
    effect: 'read',
    input: z.object({ from: time, to: time, things: z.array(assetId).optional() }),
    output: ChangeReport,
  }),
};
