import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import {
  formatChange,
  formatMembers,
  formatOutcome,
  isImpaired,
  losesData,
  lossesOf,
} from '#broker/cluster/member/model/format.ts';
import { MemberChange } from '#broker/cluster/member/model/member-change.ts';
import { nodeOf } from '#features/cluster/cli/node-of.ts';
import type { Call } from './call.ts';
import { badInput } from './tool.ts';

const MAX_GROUPS = 30;

interface Wanted {
  kind: MemberChange['kind'];
  node?: string | undefined;
  stream?: string | undefined;
  to?: string | undefined;
  preview: boolean;
}

/** Runs the tool `change_members`: previews the change, or makes it. A change that loses data needs consent. */
export async function changeMembers({ kind, stream, preview, ...names }: Wanted, call: Call): Promise<object> {
  const lab = await call.lab();
  const [node, to] = await Promise.all([names.node, names.to].map(async (word) => word && nodeOf(lab, word)));
  const { data: change } = MemberChange.safeParse({ kind, node, from: node, stream, to });
  if (!change) throw badInput('change_members', `${kind} needs "node"${kind === 'move' ? ' and "stream"' : ''}`);
  const plan = await lab.host.call('member.preview', { change });
  if (plan.refusal) throw JetlabError.fromData(plan.refusal as ErrorData);
  const outcomes = (groups: typeof plan.groups) =>
    groups.slice(0, MAX_GROUPS).map((group) => `${group.label} ${formatOutcome(group)}.`);
  const commands = plan.steps.slice(0, MAX_GROUPS).flatMap(({ command }) => command ?? []);
  if (preview) {
    const groups = outcomes(
      plan.groups.toSorted((a, b) => Number(a.outcome === 'moves') - Number(b.outcome === 'moves')),
    );
    return { nodesAfter: plan.nodesAfter, groups, notes: plan.notes, commands };
  }
  const title = formatChange(change);
  if (plan.confirm !== null) {
    const effect = outcomes(plan.groups.filter(losesData)).join(' ');
    call.agree({ kind: 'delete', act: `${title.charAt(0).toLowerCase()}${title.slice(1)} for good`, effect });
  }
  call.progress(title);
  const { result, load } = await lab.host.call('member.change', {
    change,
    confirm: plan.confirm ?? undefined,
    mayLose: lossesOf(plan),
  });
  const groups = result?.groups.toSorted((a, b) => Number(isImpaired(b)) - Number(isImpaired(a))) ?? [];
  return {
    nodes: result?.meta.members,
    groups: groups.slice(0, MAX_GROUPS).map((group) => `${group.label}: ${formatMembers(group)}`),
    load: load ?? undefined,
    commands,
  };
}
