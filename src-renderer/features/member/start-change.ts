import { formatChange, formatResult, lossesOf } from '#broker/cluster/member/model/format.ts';
import type { MemberOperation, MemberPlan } from '#broker/cluster/member/model/member-change.ts';
import { toastRefusal } from '#renderer/actions/index.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { currentPath } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { watchChange } from './show-change.ts';

/**
 * Starts the change that the user has previewed, and shows it on the Cluster screen. Resolves as soon as the change has
 * begun, so that the dialog can close while it runs. Rejects if the host refuses the change.
 */
export async function startChange(host: HostClient, plan: MemberPlan): Promise<void> {
  const { change, confirm } = plan;
  const begun = Promise.withResolvers<void>();
  let before: { id: string | undefined } | null = null;
  const stop = host.watch('member.operation', null, (operation) => {
    before ??= { id: operation?.id };
    if (operation?.id !== before.id) begun.resolve();
  });
  const ended = host.call('member.change', { change, mayLose: lossesOf(plan), ...(confirm !== null && { confirm }) });
  try {
    await Promise.race([begun.promise, ended]);
  } finally {
    stop();
  }
  watchChange();
  ended.then(announceEnd, (error: unknown) => {
    if (currentPath() === '/cluster') announce(`${formatChange(change)} has failed.`);
    else toastRefusal(error, 'member.change');
  });
}

function announceEnd({ plan, result }: MemberOperation): void {
  announce(`${formatChange(plan.change)} has ended. ${result === null ? '' : formatResult(result)}`);
}
