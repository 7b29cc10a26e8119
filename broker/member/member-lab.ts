import type { LabMembers } from '#domain/lab/lab-members.ts';
import type { LabShape } from '#domain/lab/lab-shape.ts';
import type { NodeName } from '#domain/lab/node.ts';
import type { Cluster } from '../cluster/cluster.ts';

/** What a change of members needs from the owner of a cluster. */
export interface MemberLab {
  readonly cluster: Cluster;
  /** The shape that was last given to `keep`, else the one of the start. */
  shape(): LabShape;
  /** Stores the members for the next start. It must have done so when it returns. */
  keep(members: LabMembers): void;
  /** Called before a node joins. Throw to refuse it. */
  prepare?(node: NodeName, replacing: NodeName | undefined): Promise<void>;
  /** The streams of the lab's account as they were last seen, to find out what an unresponsive node had in memory. */
  lastSeen?(): readonly { name: string; replicas: readonly NodeName[] }[];
}
