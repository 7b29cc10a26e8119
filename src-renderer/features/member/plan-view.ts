import type { GroupOutcome, MemberPlan } from '#broker/cluster/member/model/member-change.ts';
import type { ChipKind } from '#renderer/ui/Chip.tsx';
import { counted } from '#renderer/ui/figures.ts';

/**
 * The chip that the preview shows for each outcome that a change can have for a Raft group, worst first. A harmless
 * outcome has no chip (`null`).
 */
export const OUTCOMES: Record<GroupOutcome, { chip: ChipKind; word: string } | null> = {
  lost: { chip: 'down', word: 'Lost' },
  'at-risk': { chip: 'down', word: 'At risk' },
  'too-few': { chip: 'late', word: 'Too few' },
  stays: { chip: 'late', word: 'Stays' },
  moves: null,
  fills: null,
  leads: null,
};

/** Returns the Raft groups that a planned change affects, sorted with the worst outcome first. */
export function worstFirst({ groups }: MemberPlan): MemberPlan['groups'] {
  const order = Object.keys(OUTCOMES);
  return groups.toSorted((a, b) => order.indexOf(a.outcome) - order.indexOf(b.outcome));
}

/** Summarizes what a plan will do in a few sentences. `kind` is the severity of the worst outcome for any group. */
export function summarizePlan(plan: MemberPlan): { kind: 'down' | 'late' | 'plain'; title: string; text: string } {
  const { change, groups, newNode } = plan;
  const node = 'node' in change ? change.node : 'from' in change ? change.from : '';
  const of = (outcome: GroupOutcome, one: string, many: string): string[] => {
    const { length } = groups.filter((group) => group.outcome === outcome);
    return length === 0 ? [] : [`${counted(length, `group ${one}`, `groups ${many}`)}.`];
  };
  const losses = [
    ...of('lost', `exists only on ${node}, and loses its data`, `exist only on ${node}, and lose their data`),
    ...of('at-risk', 'may lose acked messages', 'may lose acked messages'),
  ];
  const shortfalls = [
    ...of('too-few', 'is left with too few members', 'are left with too few members'),
    ...of('stays', `stays on ${node}`, `stay on ${node}`),
  ];
  const [title = nothingMoves(plan), ...rest] = [
    ...losses,
    ...shortfalls,
    ...of('moves', `moves off ${node}`, `move off ${node}`),
    ...of('fills', `gets its missing replica on ${newNode}`, `get their missing replicas on ${newNode}`),
    ...of('leads', 'gets another leader', 'get another leader'),
    ...(change.kind === 'remove' || change.kind === 'replace' ? [`The storage of ${node} is deleted.`] : []),
  ];
  return { kind: losses.length > 0 ? 'down' : shortfalls.length > 0 ? 'late' : 'plain', title, text: rest.join(' ') };
}

function nothingMoves({ change, newNode }: MemberPlan): string {
  if (change.kind === 'add') return `${newNode} joins the cluster.`;
  return change.kind === 'balance' ? 'No leader needs to move.' : 'No replica moves.';
}
