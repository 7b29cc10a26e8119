import { isChanged } from '#broker/cluster/lab/model/lab-shape.ts';
import type { MemberLab } from '#broker/cluster/member/index.ts';
import { withoutMember } from '#broker/cluster/member/model/lab-members.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { requireMemory } from '#features/cluster/service/require-memory.ts';
import { removeFolder } from '#features/cluster/service/storage.ts';
import type { SeenStream } from '#features/stream/service/seen-streams.ts';

/**
 * Adapts the running lab to the `MemberLab` interface that membership changes use.
 *
 * @throws JetlabError `lab-not-running`
 */
export function memberLab(lab: LabService, lastSeen: () => readonly SeenStream[]): MemberLab {
  const { status, programs } = lab;
  return {
    cluster: lab.run.cluster,
    shape: () => status.shape,
    keep: (members) => lab.shapes.keepMembers(members),
    lastSeen,
    lastGroups: () => status.groups.value,
    prepare: async (node, replacing) => {
      requireMemory(status.allNodes.length + 1, 1);
      // A replacement runs the version of the node that it replaces.
      if (replacing !== undefined) programs.inherit(node, replacing);
      await programs.find(programs.wanted(node));
    },
  };
}

/**
 * If Jetlab exited in the middle of removing a node, drops that node and its data from the lab, because the servers may
 * already have removed the node from the cluster. Call this before the lab starts.
 */
export async function dropLeaving(lab: LabService): Promise<void> {
  const { shape, allNodes } = lab.status;
  if (!isChanged(shape) || shape.leaving === undefined || !allNodes.includes(shape.leaving)) return;
  const store = lab.storage.storeDir(shape.leaving);
  await Promise.all([store, `${store}.copy`].map(removeFolder));
  lab.shapes.use(withoutMember(shape, shape.leaving, allNodes));
}
