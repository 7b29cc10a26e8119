import { natsError } from '#basics/errors/nats-errors.ts';
import { proved, unproved } from '../evidence/poll-until.ts';
import { defineFault } from '../fault.ts';

/** Asks a leader to step down. The group has no leader for some milliseconds. */
export const leaderStepDown = defineFault({
  kind: 'leader.step-down',
  undo: 'one-way',
  aim: async ({ group: id, preferred }, roles) => {
    const group = await roles.group(id);
    if (group.leader === null) throw natsError('no-leader', { asset: group.label });
    if (preferred !== undefined) await roles.node({ by: 'node', node: preferred });
    return { title: `${group.label} stepdown`, resolved: [group.leader], nodes: [group.leader], links: [] };
  },
  inject: async ({ recipe, context }) => {
    const groups = await context.groups();
    const group = groups.find((group) => group.id === recipe.group);
    if (group === undefined) throw natsError('group-unknown', { group: recipe.group });
    const { from, to } = await context.stepDown(group, recipe.preferred ?? null);
    return {
      facts: { group: group.label, from, to },
      prove: async () => {
        if (to === null) return unproved(`${from} was asked to step down, but ${group.label} had no election.`);
        return proved(`${to} leads ${group.label} instead of ${from}.`);
      },
      heal: async () => undefined,
      isOver: 'at-proof',
    };
  },
});
