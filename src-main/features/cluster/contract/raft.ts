import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { RaftGroup, RaftLog } from '#broker/cluster/raft/model/raft.ts';
import { command, topic } from '#platform/protocol/contract.ts';

export const raft = {
  'raft.groups': topic({ past: 'recorded', params: z.null(), value: z.array(RaftGroup) }),
  /** The logs of a group's peers; `null` while the group is unknown. */
  'raft.log': topic({ past: 'none', params: z.object({ group: z.string().max(600) }), value: RaftLog.nullable() }),
  /**
   * The Raft logs of at most 12 groups. The meta group and the groups of streams are chosen first. Recordings of the
   * lab store this topic.
   */
  'raft.logs': topic({ past: 'recorded', params: z.null(), value: z.array(RaftLog) }),
  /** Asks the leader to step down, in favour of `preferred` if given. Returns the new leader. */
  'raft.stepDown': command({
    effect: 'write',
    input: z.object({ group: z.string(), preferred: NodeName.optional() }),
    output: z.object({ from: NodeName, to: NodeName.nullable(), tookMs: z.number().nullable() }),
  }),
};
