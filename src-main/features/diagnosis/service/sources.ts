import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import type { KeptLoss } from '#features/consumer/model/retained.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import type { Target } from '#features/target/service/target.ts';
import type { ItemSource } from '#platform/rpc/serve.ts';
import type { Past } from './past.ts';

/** The data sources of a diagnosis. */
export interface Sources {
  target: Target;
  streams(): readonly StreamSummary[];
  /** Mappings and users of the account; only the lab knows them. */
  extras?: Pick<AccountEditor, 'present'> | null;
  /** The logs of the servers; only the lab has them. */
  log?: ItemSource<LogLine> | null;
  /**
   * Whether the servers are those of the lab, so that Jetlab may read their disks.
   */
  isOwn: boolean;
  past?: Past;
  /** Looks up the messages that were deleted because a consumer was changed. */
  losses: { of(stream: string, consumer: string): KeptLoss[] };
}
