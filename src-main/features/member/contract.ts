import { z } from 'zod';
import { MemberChange, MemberOperation, MemberPlan } from '#domain/member/member-change.ts';
import { command, topic } from '#platform/protocol/contract.ts';

/** Adds, evacuates, removes and replaces nodes of the running lab, and moves its replicas and leaders. */
export const member = {
  /** What a change would do, from what the servers report now. An impossible change has a `refusal`. */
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
      /** The ids of the groups whose loss the preview showed. If given, a change that would lose another is refused. */
      mayLose: z.array(z.string()).optional(),
    }),
    output: MemberOperation,
  }),
  /** The running change, or else the last change since the lab was started. */
  'member.operation': topic({ past: 'recorded', params: z.null(), value: MemberOperation.nullable() }),
};
