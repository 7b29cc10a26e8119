import { isJetlabError } from '#basics/errors/errors.ts';
import { restoreSize } from '#broker/cluster/member/index.ts';
import { describeHarm, formatChange, losesData, lossesOf } from '#broker/cluster/member/model/format.ts';
import type { MemberChange } from '#broker/cluster/member/model/member-change.ts';
import { isStranded } from '#broker/cluster/member/model/plan-groups.ts';
import { teachingError } from '../../../model/errors.ts';
import { valueNow } from '../require-free.ts';
import type { LessonContext, Performers } from './context.ts';
import { required } from './on-nodes.ts';

/** How long to wait for a running change of the members, such as one that the learner has started. */
const CHANGE_MS = 120_000;

/** The actions of a lesson that add, remove or replace nodes, or move replicas and leaders between them. */
export const onMembers = {
  'node.add': async ({ upTo = Infinity }, context) => {
    await untilIdle(context);
    if (valueNow(context.host, 'lab.snapshot').nodes.length < upTo) await change({ kind: 'add' }, context);
  },
  'node.evacuate': ({ node }, context) => change({ kind: 'evacuate', node: required(node, context) }, context),
  'node.remove': ({ node }, context) => change({ kind: 'remove', node: required(node, context) }, context),
  'node.replace': ({ node }, context) => change({ kind: 'replace', node: required(node, context) }, context),
  'replica.move': ({ stream, from, to }, context) =>
    change({ kind: 'move', stream, from: required(from, context), to: to && required(to, context) }, context),
  'replica.setApart': ({ stream, before }, context) => setApart(stream, before === 'evacuation', context),
  'leaders.balance': (_, context) => change({ kind: 'balance' }, context),
} satisfies Partial<Performers>;

/**
 * Restores the number of nodes that the lab had before a lesson. Keeps a node that a stream of the user needs, and
 * leaves the lab alone if the user has resized it.
 */
export async function putMembersBack(size: number, context: LessonContext): Promise<void> {
  await untilIdle(context);
  const lab = () => valueNow(context.host, 'lab.snapshot');
  if (lab().changed === undefined) return;
  const nodes = () => lab().nodes.map(({ name }) => name);
  await restoreSize(size, { nodes, make: (wanted) => change(wanted, context) }).catch((error: unknown) => {
    if (!isJetlabError(error, 'lesson-action')) throw error;
  });
}

/** Waits for the end of a running change of the members. */
export function untilIdle({ host, waiter }: LessonContext): Promise<void> {
  const isIdle = (): boolean => valueNow(host, 'member.operation')?.state !== 'running';
  return waiter.until('The end of the change of members', isIdle, CHANGE_MS);
}

async function setApart(stream: string, isForEvacuation: boolean, context: LessonContext): Promise<void> {
  const from = required(`leader of ${stream}`, context);
  const nodes = valueNow(context.host, 'lab.snapshot').nodes.map(({ name }) => name);
  const isObstacle = isForEvacuation ? isStranded : losesData;
  const copies: string[] = [];
  for (const node of new Set([from, ...nodes])) {
    const { groups } = await context.host.call('member.preview', { change: { kind: 'remove', node } });
    const only = groups.find(
      (group) => isObstacle(group) && (group.account !== null || !ownStreams(context).includes(group.stream)),
    );
    if (only === undefined)
      return node === from ? undefined : change({ kind: 'move', stream, from, to: node }, context);
    copies.push(`${only.label} on ${node}`);
  }
  throw teachingError('lesson-needs-node', { copies, ...(isForEvacuation && { isForEvacuation }) });
}

function ownStreams({ owns }: LessonContext): string[] {
  return [...owns.streams, ...owns.buckets.map((bucket) => `KV_${bucket}`)];
}

async function change(wanted: MemberChange, context: LessonContext): Promise<void> {
  const { host } = context;
  const plan = await host.call('member.preview', { change: wanted });
  const harm = describeHarm(plan, ownStreams(context));
  if (harm !== null) {
    throw teachingError('lesson-action', {
      action: formatChange(wanted),
      reason: `${harm}, and it does not belong to the lesson`,
    });
  }
  await host.call('member.change', {
    change: wanted,
    mayLose: lossesOf(plan),
    ...(plan.confirm !== null && { confirm: plan.confirm }),
  });
}
