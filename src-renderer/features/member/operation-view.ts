import { formatAbsent, isImpaired } from '#broker/cluster/member/model/format.ts';
import type { MemberOperation, ReplicaMove } from '#broker/cluster/member/model/member-change.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { count, counted, percent } from '#renderer/ui/figures.ts';

/** The replicas that are being moved between two nodes. */
export interface Journey {
  from: string;
  to: string;
  /** The combined progress of these replicas, from 0 to 1. */
  share: number;
  /** Names one moving replica with its progress, and counts the others: "ORDERS 64% +2". */
  label: string;
}

/** The share of a stream's messages that its new replica has; `null` if it is not known. */
export function copiedShare({ copied }: ReplicaMove): number | null {
  if (copied === null) return null;
  return copied.of === 0 ? 1 : Math.min(1, copied.messages / copied.of);
}

/**
 * Groups the running moves by their old and new node. If a replica's old node is not drawn, its move starts at the
 * group's leader.
 *
 * @param nodes the nodes that the topology view draws
 */
export function journeysOf(
  { moves }: MemberOperation,
  groups: readonly RaftGroup[],
  nodes: readonly string[],
): Journey[] {
  const placed = moves.flatMap((move) => {
    const leader = groups.find(({ id }) => id === move.id)?.leader;
    const from = [move.from, leader].find((node) => node && node !== move.to && nodes.includes(node));
    return from && move.to !== null && nodes.includes(move.to) ? { from, to: move.to, move } : [];
  });
  return [...Map.groupBy(placed, ({ from, to }) => `${from} ${to}`).values()].flatMap((all): Journey[] => {
    const moving = all.filter(({ move }) => move.state === 'moving');
    const first = moving.find(({ move }) => move.kind === 'stream') ?? moving[0];
    if (first === undefined) return [];
    const { from, to, move } = first;
    const copied = copiedShare(move);
    const figure = copied === null ? '' : ` ${percent(Math.floor(100 * copied))}`;
    const share = all.reduce((sum, item) => sum + shareOf(item.move), 0) / all.length;
    return [{ from, to, share, label: `${move.label}${figure}${moving.length > 1 ? ` +${moving.length - 1}` : ''}` }];
  });
}

/**
 * Returns the progress of a replica's move, from 0 to 1. A complete copy of the messages counts as 0.7, because the
 * Raft group must still change its members afterwards.
 */
function shareOf(move: ReplicaMove): number {
  return move.state === 'done' ? 1 : move.state === 'waiting' ? 0 : 0.7 * (copiedShare(move) ?? 0);
}

/** The label on the card of each node that a running change affects. */
export function tagsOf({ plan: { change, newNode } }: MemberOperation): { node: string; word: string }[] {
  return [
    ...('node' in change ? [{ node: change.node, word: change.kind === 'evacuate' ? 'Evacuating' : 'Leaving' }] : []),
    ...(newNode === null ? [] : [{ node: newNode, word: 'New' }]),
  ];
}

/**
 * Returns the progress of a running change. `step` is a text such as "2 of 5". `detail` is the server's status text for
 * a moving replica, or else the title of the current step.
 */
export function progressOf({ steps, moves }: MemberOperation): { step: string; detail: string; share: number } {
  const done = steps.filter(({ state }) => state !== 'waiting' && state !== 'running').length;
  const running = steps.find(({ state }) => state === 'running') ?? steps[done];
  const moving = moves.find(({ state, status }) => state === 'moving' && status !== null);
  return {
    step: `${Math.min(done + 1, steps.length)} of ${steps.length}`,
    detail: moving?.status ? `${moving.label}: ${moving.status.description}` : (running?.title ?? ''),
    share: done / Math.max(1, steps.length),
  };
}

/** Whether a moved replica starts empty, because the only copy of its data was on a node that is gone. */
export function isEmptied({ id }: ReplicaMove, { plan, result }: MemberOperation): boolean {
  if (result !== null) return result.groups.some((group) => group.id === id && group.isLost);
  return plan.groups.some((group) => group.id === id && group.outcome === 'lost');
}

/**
 * Sums up the result of a change of members by its most severe problem. `kind` is `ok` only once the servers have
 * reported the resulting members. If the load generator ran, its messages must also have been checked.
 */
export function verdictOf({ state, plan, result, load }: MemberOperation): {
  kind: 'ok' | 'late' | 'down';
  text: string;
} {
  const lost = result?.groups.filter(({ isLost }) => isLost) ?? [];
  const impaired = result?.groups.filter(isImpaired).length ?? 0;
  if (load?.missing)
    return { kind: 'down', text: `${counted(load.missing, 'acked message is', 'acked messages are')} lost` };
  const whose = lost.length === 1 ? `${lost[0]?.label} has lost its` : `${count(lost.length)} groups have lost their`;
  if (lost.length > 0) return { kind: 'down', text: `${whose} data` };
  if (state === 'failed') return { kind: 'down', text: 'It was not finished' };
  if (!result?.meta.leader) return { kind: 'late', text: 'No meta leader reports the members' };
  const inDoubt = result.groups.filter(({ isUnchecked }) => isUnchecked);
  const which = inDoubt.length === 1 ? inDoubt[0]?.label : `${count(inDoubt.length)} groups`;
  if (inDoubt.length > 0) return { kind: 'late', text: `${which} may have lost data` };
  if (impaired > 0) return { kind: 'late', text: counted(impaired, 'group is not whole', 'groups are not whole') };
  const stayed = plan.groups.filter(({ id, outcome, from }) => {
    return outcome === 'stays' && result.groups.some((group) => group.id === id && group.members.includes(from ?? ''));
  });
  if (stayed.length > 0)
    return { kind: 'late', text: `${counted(stayed.length, 'group is', 'groups are')} still on ${stayed[0]?.from}` };
  const unchecked = load?.missing === null ? load.acked : load?.unchecked;
  if (unchecked)
    return { kind: 'late', text: `${counted(unchecked, 'acked message was', 'acked messages were')} not checked` };
  const { members, absent = [] } = result.meta;
  const emptied = plan.change.kind === 'evacuate' ? `The replicas have left ${plan.change.node}. ` : '';
  return {
    kind: absent.length > 0 ? 'late' : 'ok',
    text: `${emptied}The members are ${members.join(', ')}${formatAbsent(absent)}`,
  };
}
