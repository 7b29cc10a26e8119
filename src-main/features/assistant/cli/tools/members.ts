import { z } from 'zod';
import { MemberChange } from '#broker/cluster/member/model/member-change.ts';
import { tool } from '../tool.ts';

export const changeMembers = tool({
  name: 'change_members',
  title: 'Change the nodes of the lab',
  description:
    'Adds, evacuates, removes or replaces a node of the lab for good, moves a replica, or balances the leaders. Returns the members that the servers report afterwards.',
  input: z.strictObject({
    kind: z.enum(MemberChange.options.map(({ shape }) => shape.kind.value)),
    node: z.string().optional().describe('n2, leader:STREAM, follower:STREAM or meta-leader; for move, the source'),
    stream: z.string().optional().describe('for move'),
    to: z.string().optional().describe('for move'),
    preview: z.boolean().default(false).describe('only say what would move or be lost'),
  }),
  does: 'changes',
  isLabOnly: true,
  run: async (input, call) => (await import('../change-members.ts')).changeMembers(input, call),
});
