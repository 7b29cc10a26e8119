import type { Actor } from '#broker/cluster/lab/model/node.ts';
import {
  formatChange,
  formatLoadVerdict,
  formatResult,
  interruptedNoticeId,
  isImpaired,
} from '#broker/cluster/member/model/format.ts';
import type { MemberOperation, MemberPlan } from '#broker/cluster/member/model/member-change.ts';
import { nodeOfChange } from '#broker/cluster/member/model/plan-input.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { formatByActor } from '#features/event/model/format-actor.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import type { Recorder } from './recorder.ts';

/** Adds a change of the lab's members to the timeline. Call the returned function when the change has ended. */
export function recordMemberChange(
  recorder: Recorder,
  journal: Journal,
  { plan, startedAt }: MemberOperation,
  by: Actor,
): (ended: MemberOperation) => void {
  const { change, isGone, newNode, groups } = plan;
  const attempt = formatChange(change);
  const started = `${attempt}, started${formatByActor(by)}.`;
  const node = nodeOfChange(change);
  const facts = {
    // The node that gives up its leaderships or clients in this change. Empty if the node is already down, because it
    // then lost its leaderships and clients before the change.
    nodes: isGone ? '' : (node ?? ''),
    newNode,
    ...(change.kind === 'balance' && { groups: groups.map(({ id }) => id).join(' ') }),
  };
  const { id } = recorder.add({
    lane: 'actions',
    kind: `member.${change.kind}`,
    at: startedAt,
    open: true,
    title: attempt,
    text: started,
    actor: by,
    node: node ?? newNode,
    group: change.kind === 'move' ? streamGroupId(change.stream) : null,
    facts,
  });
  const entry = journal.begin({
    notice: `Jetlab stopped during “${attempt}”. \`jetlab groups\` shows where the replicas are. To finish it, do it again.`,
    noticeId: interruptedNoticeId(change),
  });
  return ({ endedAt, result, load, error }) => {
    entry[Symbol.dispose]();
    const isLoss = (result?.groups.some(({ isLost }) => isLost) ?? false) || (load?.missing ?? 0) > 0;
    const isWhole = error === null && !isLoss && !result?.groups.some(isImpaired);
    recorder.change(id, {
      open: false,
      endedAt: endedAt ?? Date.now(),
      title: error === null ? titleOf(plan) : `${attempt}: not finished`,
      text: [started, error?.message, result && formatResult(result), load && formatLoadVerdict(load)]
        .filter(Boolean)
        .join(' '),
      // Do not use the severity `late`: it marks a refused action, which is never taken as the cause of another event.
      severity: isWhole ? 'info' : 'down',
      facts: { ...facts, members: result?.meta.members.join(' ') ?? '', ...load },
    });
  };
}

function titleOf({ change, newNode }: MemberPlan): string {
  switch (change.kind) {
    case 'add':
      return `${newNode} added`;
    case 'evacuate':
      return `${change.node} evacuated`;
    case 'remove':
      return `${change.node} removed`;
    case 'replace':
      return `${change.node} replaced by ${newNode}`;
    case 'move':
      return `${change.stream} moved off ${change.from}`;
    case 'balance':
      return 'Leaders balanced';
  }
}
