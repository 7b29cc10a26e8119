import type { AckRange } from '#broker/cluster/load/index.ts';
import type { LoadVerdict, MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import type { LoadService } from '#features/load/service/load-service.ts';
import { countMissing, infoOf } from '#features/load/service/read-back.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/** Judges how the load fared during a change that has ended; `null` if no load ran during the change. */
export type JudgeLoad = (operation: MemberOperation) => Promise<LoadVerdict | null>;

/**
 * Starts watching the load; call it before a membership change. Call the returned function after the change. It checks
 * that the stream still has every message for which the load got an ack.
 */
export function watchLoad(load: LoadService, account: AccountSession): JudgeLoad {
  const before = load.status;
  // Do not await these requests: a stream without a leader answers late or never, which must not delay the change.
  const isRunning = before.at !== 'idle' && before.at !== 'ended';
  const infoBefore = isRunning ? infoOf(account, before.plan.stream).catch(() => null) : null;
  const acksBefore = isRunning ? load.acks().catch(() => null) : null;

  return async (operation) => {
    const run = load.status;
    if (run.at === 'idle' || (run.endedAt ?? Infinity) < operation.startedAt) return null;
    // Request the acks before any other `await`, because another load could start meanwhile and replace them.
    const acks = await load.acks();
    const { stream } = run.plan;
    const isSameRun = before.at !== 'idle' && before.runId === run.runId;
    const firstBefore = isSameRun ? ((await infoBefore)?.state.first_seq ?? Infinity) : 0;
    const isEmptied = operation.plan.groups.some(
      (group) =>
        group.account === null && group.kind === 'stream' && group.stream === stream && group.outcome === 'lost',
    );
    const total = acks?.total ?? run.figures.acked;
    // Leave out the messages that the stream had lost before this change began.
    const ranges = acks?.ranges.slice(isSameRun ? lastRestartIn((await acksBefore)?.ranges ?? []) : 0);
    const counts = ranges && (await countMissing(account, run, ranges, { firstBefore, isEmptied }).catch(() => null));
    const latest = load.status;
    const { gaps } = latest.at !== 'idle' && latest.runId === run.runId ? latest : run;
    // Count a gap with its full length, as the timeline does, even if it began before the change because a node died.
    const during = gaps.filter(({ endedAt }) => (endedAt ?? Infinity) >= operation.startedAt);
    return {
      stream,
      ...(counts?.acked
        ? { acked: counts.acked, missing: counts.missing, unchecked: total - counts.acked }
        : { acked: total, missing: total === 0 ? 0 : null, unchecked: 0 }),
      longestGapMs: Math.max(0, ...during.map(({ lengthMs }) => lengthMs)),
      isWaiting: during.some(({ endedAt }) => endedAt === null),
    };
  };
}

/**
 * Returns the index of the first range of acks after the stream's sequence numbers were last reset; 0 if they were
 * never reset.
 */
function lastRestartIn(ranges: readonly AckRange[]): number {
  const first = ranges[0]?.[1] ?? 0;
  return Math.max(
    0,
    ranges.findLastIndex(([, sequence]) => sequence <= first),
  );
}
