import { z } from 'zod';
import { MemberChange, MemberOperation, MemberPlan } from '#broker/cluster/member/model/member-change.ts';
import { command, topic } from '#platform/protocol/contract.ts';

/** Adds, evacuates, removes and replaces nodes of the running lab, and moves its replicas and leaders. */
export const member = {
  /**
   * Returns what a membership change would do, based on what the servers report now. If the change is impossible, the
   * plan has a `refusal`.
   */
  'member.preview': command({ effect: 'read', input: z.object({ change: MemberChange }), output: MemberPlan }),
  /**
   * Makes a change, and returns when it has ended. If the change's plan has a `confirm` text, the input must repeat it.
   * Only one change runs at a time.
   */
  'member.change': command({
    effect: 'write',
    input: z.object({
      change: MemberChange,
      confirm: z.string().optional(),
      /**
       * The ids of the Raft groups for which the preview showed a loss of data. If given, the change is refused if any
       * other group would lose data.
       */
      mayLose: z.array(z.string()).optional(),
    }),
    output: MemberOperation,
  }),
  /** The running change, or else the last change since the lab was started. */
  'member.operation': topic({ past: 'recorded', params: z.null(), value: MemberOperation.nullable() }),
};
