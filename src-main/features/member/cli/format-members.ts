import {
  formatAbsent,
  formatChange,
  formatLoadVerdict,
  formatMembers,
  formatOutcome,
  isImpaired,
} from '#broker/cluster/member/model/format.ts';
import type {
  MemberOperation,
  MemberPlan,
  PlannedGroup,
  PlannedStep,
} from '#broker/cluster/member/model/member-change.ts';
import type { Style } from '#cli/format/style.ts';
import { facts } from '#cli/format/table.ts';

/** The maximum number of Raft groups without a problem that are listed. `--json` lists all of them. */
const MAX_LISTED = 20;

/** Formats the preview of a membership change: the affected Raft groups, the notes and the steps. */
export function formatPlan(plan: MemberPlan, style: Style): string[] {
  return [
    style.strong(`${formatChange(plan.change)}: the lab will have ${plan.nodesAfter.join(', ')}.`),
    ...formatGroups(plan, style),
    ...plan.notes,
    ...(plan.steps.length > 0 ? ['', 'Steps:'] : []),
    ...plan.steps.flatMap((step, i) => formatStep(`${i + 1}.`, step, style)),
    ...(plan.confirm === null
      ? []
      : ['', style.bad(`This ${formatRisk(plan)}, so it needs --confirm ${plan.confirm}.`)]),
  ];
}

/** Returns the warning for a change that needs a confirmation. It says whether data will be lost or may be lost. */
export function formatRisk({ groups }: MemberPlan): string {
  return groups.some(({ outcome }) => outcome === 'lost') ? 'loses data' : 'may lose data';
}

/** Formats what a membership change will do to each Raft group. */
export function formatGroups({ groups }: MemberPlan, style: Style): string[] {
  const isPlain = ({ outcome }: PlannedGroup): boolean => ['moves', 'fills', 'leads'].includes(outcome);
  return listed(groups, isPlain, (group) => (isPlain(group) ? String : style.bad)(formatOutcome(group)));
}

/**
 * Formats the plan that a change follows, if it differs from the preview. The host plans again when the change begins,
 * and leaders or members can have changed by then.
 */
export function formatChangedPlan(preview: MemberPlan, plan: MemberPlan, style: Style): string[] {
  const summaryOf = ({ groups }: MemberPlan): string =>
    JSON.stringify(groups.map(({ id, outcome, from, candidates }) => [id, outcome, from, candidates]));
  if (summaryOf(preview) === summaryOf(plan)) return [];
  if (plan.groups.length === 0) return ['The cluster has changed, and no group is affected now.'];
  return ['The cluster has changed. The plan is now:', ...formatGroups(plan, style)];
}

/** Formats a step of a change, with the command by which a user could do the step by hand. */
export function formatStep(mark: string, { title, command, request }: PlannedStep, style: Style): string[] {
  const account = request?.account === 'system' ? '  # in the system account' : '';
  return [`${mark} ${title}`, ...(command === null ? [] : [style.faint(`   ${command}${account}`)])];
}

/**
 * Formats the result of a membership change: the members that the servers report, and the verdict on any load that ran
 * during the change.
 */
export function formatOperation({ result, load }: MemberOperation, style: Style): string[] {
  if (result === null) return [];
  const { leader, members, absent } = result.meta;
  return [
    leader === null
      ? style.bad('The meta group has no leader.')
      : `The meta group has ${members.join(', ')}, led by ${leader}${formatAbsent(absent)}.`,
    ...listed(
      result.groups,
      (group) => !isImpaired(group),
      (group) => (isImpaired(group) ? style.bad : String)(formatMembers(group)),
    ),
    ...(load === null ? [] : [(load.missing ? style.bad : String)(formatLoadVerdict(load))]),
  ];
}

function listed<T extends { label: string }>(groups: T[], isPlain: (group: T) => boolean, words: (group: T) => string) {
  const hidden = new Set(groups.filter(isPlain).slice(MAX_LISTED));
  const shown = groups.filter((group) => !hidden.has(group));
  return [
    ...facts(shown.map((group) => [`  ${group.label}`, words(group)])),
    ...(hidden.size > 0 ? [`  and ${hidden.size} more like these`] : []),
  ];
}
