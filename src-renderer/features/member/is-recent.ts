import type { MemberOperation } from '#domain/member/member-change.ts';

/** How long the cluster diagram shows the result of a change. */
const SHOWN_MS = 30_000;

/** Whether a change runs, or has just ended. */
export function isRecent(operation: MemberOperation | null, now: number): boolean {
  return operation !== null && (operation.endedAt === null || now - operation.endedAt < SHOWN_MS);
}
