import { READABLE_MS, type Question } from '#broker/observe/verdict/model/evidence.ts';
import type { ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import type { TrialContext } from './plan.ts';

const JUDGE_EVERY_MS = 300;
/** The longest wait for a retry or a redelivery, whatever the ack_wait. */
const SETTLES_MS = 120_000;
/**
 * Like `SETTLES_MS`, but for the audit at the end of the trial. It is shorter because each situation has already
 * waited.
 */
const AUDIT_SETTLES_MS = 20_000;
/**
 * How far before a situation's start its verdict looks at the traffic, to learn how the program normally behaves. The
 * final audit uses all traffic.
 */
const LEARNS_MS = 60_000;
/** How many times `settle` may run a job again, so that it takes the messages that its consumer redelivers. */
const MAX_RERUNS = 2;

/** The time span of the trial that belongs to one situation. */
export type Period = Pick<Question, 'from' | 'to' | 'stalledAt'>;

/** Returns the verdict of a period as it is now. */
export function verdictOf(period: Period, context: TrialContext): Promise<ProgramVerdict> {
  return context.view.host.call('program.verdict', questionOf(period, context));
}

/** Requests the verdict repeatedly, until the outcome of every message in the period is decided. */
export async function settle(period: Period, context: TrialContext): Promise<ProgramVerdict> {
  const { underTest, patienceMs } = context;
  for (let reruns = 0; ;) {
    const verdict = await verdictOf(period, context);
    if (isDecided([verdict], Date.now() - period.to, SETTLES_MS + patienceMs)) return verdict;
    await triggerRedeliveries(period, context);
    if (!underTest.isJob || underTest.sum('taken') === 0 || reruns++ >= MAX_RERUNS) continue;
    underTest.runAgain();
    await underTest.whyNotGoingOn();
  }
}

/**
 * Judges all periods again at the end of the trial, reading the streams once. Each period is extended to the start of
 * the next (the last one until now), so that every message counts once. Only this final audit finds late retries, and
 * old messages that a stream lost afterwards.
 */
export async function audit(periods: readonly Period[], context: TrialContext): Promise<(ProgramVerdict | null)[]> {
  const { view, startedAt, patienceMs } = context;
  const begunAt = Date.now();
  for (;;) {
    const [first, ...rest] = periods.map((period, i) => {
      const next = periods[i + 1];
      return { ...questionOf({ ...period, to: next ? next.from - 0.001 : begunAt }, context), since: startedAt };
    });
    if (first === undefined) return [];
    const verdicts = await view.host.call('program.audit', { periods: [first, ...rest] });
    const known = verdicts.filter((verdict) => verdict !== null);
    if (isDecided(known, Date.now() - begunAt, AUDIT_SETTLES_MS + patienceMs)) return verdicts;
    await triggerRedeliveries(first, context);
  }
}

function isDecided(verdicts: readonly ProgramVerdict[], waitedMs: number, maxMs: number): boolean {
  const isRead = waitedMs > READABLE_MS || verdicts.every(({ unread }) => unread.length === 0);
  return waitedMs > maxMs || (isRead && verdicts.every(({ open }) => open === 0));
}

/** Makes the consumers redeliver unacked messages now, so that the verdict need not wait for `ack_wait` to expire. */
async function triggerRedeliveries({ from }: Period, { view, underTest, startedAt }: TrialContext): Promise<void> {
  // Also include the time before the period, because an ack that was lost during the period can belong to an earlier
  // delivery.
  const since = Math.max(startedAt, from - AUDIT_SETTLES_MS);
  await view.host.call('program.redeliver', {
    programs: underTest.names,
    from: since,
    killedAt: underTest.kills.at(-1),
  });
  await view.pause(JUDGE_EVERY_MS);
}

function questionOf(period: Period, { underTest, feed, drive, patienceMs, startedAt }: TrialContext): Question {
  const hasEndedJob = underTest.isJob && underTest.ended !== undefined;
  return {
    ...period,
    programs: underTest.names,
    // Do not wait for the retries of a publishing job that has ended, because none can come.
    patienceMs: hasEndedJob && underTest.sum('taken') === 0 ? 0 : patienceMs,
    since: Math.max(startedAt, period.from - LEARNS_MS),
    kills: underTest.kills,
    starts: underTest.starts,
    hasCallers: drive !== null,
    failedCalls: [...(drive?.failed ?? []), ...(feed?.failed ?? [])].slice(-10_000),
  };
}
