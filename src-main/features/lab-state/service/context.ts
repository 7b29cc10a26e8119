import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { LabListener } from '#features/cluster/service/lab-listener.ts';
import type { Host } from '#features/contracts.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import type { ReplaceContext } from './replace.ts';

/** The services and settings that saving, restoring and resizing need. */
export interface LabStateContext extends ReplaceContext {
  listener: LabListener;
  /** Limit for the size of all saved states, in bytes. */
  budget: number;
  streams(): readonly StreamSummary[];
  hostFor(actor: Actor): Host;
}
