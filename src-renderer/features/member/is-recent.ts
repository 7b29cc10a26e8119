import type { MemberOperation } from '#broker/cluster/member/model/member-change.ts';

/** How long the cluster diagram shows the result of a change of cluster members. */
const SHOWN_MS = 30_000;

/** Whether a change of cluster members is still running, or ended less than `SHOWN_MS` ago. */
export function isRecent(operation: MemberOperation | null, now: number): boolean {
  return operation !== null && (operation.endedAt === null || now - operation.endedAt < SHOWN_MS);
}
