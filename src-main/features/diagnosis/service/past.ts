import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { KeptLoss } from '#features/consumer/model/retained.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { ChangeReport } from '#features/history/model/change.ts';
import type { Snapshot } from '#features/stream/model/snapshot.ts';

/** Reads Jetlab's history and timeline of a target. */
export interface Past {
  /** The recorded changes in this period; `null` if Jetlab has no history of these servers. */
  changes(range: Range & { things: string[] }): Promise<ChangeReport | null>;
  events(range: Range): Promise<TimelineEvent[]>;
  /** The faults that were injected, including those that are still active. Only the lab has faults. */
  faults?(): readonly Injection[] | undefined;
  /** The snapshots with which a deletion or a purge can be undone. */
  snapshots?(): Promise<readonly Snapshot[]>;
  /** The changes of a stream's consumers that left messages without a reader. */
  losses?(stream: string): readonly KeptLoss[];
  /** The configuration of the stream in one of these snapshots. */
  configOfSnapshot?(id: string): Promise<StreamConfig>;
}

interface Range {
  from: number;
  to: number;
}
