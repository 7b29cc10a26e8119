import type { Cluster } from '../lab/cluster.ts';
import type { LabShape } from '../lab/model/lab-shape.ts';
import type { NodeName } from '../lab/model/node.ts';
import type { RaftGroup } from '../raft/model/raft.ts';
import type { LabMembers } from './model/lab-members.ts';

/** What `MemberChanges` needs from the code that runs the cluster. */
export interface MemberLab {
  readonly cluster: Cluster;
  /** The lab's current shape: the members last passed to `keep`, or else the shape at the start. */
  shape(): LabShape;
  /** Stores the members for the next start. They must be saved by the time this returns. */
  keep(members: LabMembers): void;
  /** Called before a node joins. Throw to keep the node from joining. */
  prepare?(node: NodeName, replacing: NodeName | undefined): Promise<void>;
  /** Returns the last known streams of the lab's account. They show which memory streams an unresponsive node held. */
  lastSeen?(): readonly { name: string; replicas: readonly NodeName[]; tags?: string[] | undefined }[];
  /** The last known Raft groups of the lab's account. They show which consumers exist only on a node that is down. */
  lastGroups?(): readonly RaftGroup[];
}
