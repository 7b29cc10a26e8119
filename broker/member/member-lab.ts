import type { LabMembers } from '#domain/lab/lab-members.ts';
import type { LabShape } from '#domain/lab/lab-shape.ts';
import type { NodeName } from '#domain/lab/node.ts';
import type { RaftGroup } from '#domain/lab/raft.ts';
import type { Cluster } from '../cluster/cluster.ts';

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
