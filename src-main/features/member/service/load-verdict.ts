import { loadMessageId, type AckRange } from '#broker/cluster/load/index.ts';
import type { LoadVerdict, MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import type { LoadService } from '#features/load/service/load-service.ts';
import type { RunStatus } from '#features/load/service/run-record.ts';
import { readRange } from '#features/message/service/transfer/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';

/** The time limit for reading the load's acked messages back after a change. The newest messages are read first. */
const READ_MS = 15_000;
/**
 * The size of the parts in which the stream is read. Only parts that were read in full count, and the overall time
 * limit is checked between them. The parts are small, because a busy machine reads only a few hundred messages a second
 * from a stream without `allow_direct`.
 */
const PART = { messages: 1_000, bytes: 16 * 1024 ** 2 };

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
        ? { ...counts, unchecked: total - counts.acked }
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

interface History {
  /** The stream's first sequence when the change began; `Infinity` if it is not known. */
  firstBefore: number;
  /** Whether the change discarded the stream's only replica, so that the stream's sequences started over. */
  isEmptied: boolean;
}

/**
 * Looks up the load's acked messages in the stream, and counts how many were checked (`acked`) and how many of those
 * are `missing`. Skips messages that a limit or an earlier purge may have deleted. Returns `null` if the stream's
 * settings can delete any message, as work-queue retention does, so that a missing one proves nothing.
 */
async function countMissing(account: AccountSession, run: RunStatus, ranges: AckRange[], history: History) {
  const { stream, size } = run.plan;
  const { config, state } = await infoOf(account, stream);
  const hasLimit = config.max_msgs > 0 || config.max_bytes > 0 || config.max_age > 0;
  if (config.retention !== 'limits' || config.max_msgs_per_subject > 0 || (hasLimit && history.isEmptied)) return null;
  const partSize = Math.min(PART.messages, Math.ceil(PART.bytes / Math.max(1, size)));
  const lowest = ranges.reduce((min, [, sequence]) => Math.min(min, sequence), Infinity);
  const highest = ranges.reduce((max, [, sequence, count]) => Math.max(max, sequence + count - 1), 0);
  const deadline = performance.now() + READ_MS;
  const counts = { acked: 0, missing: 0 };
  let floor = Math.max(lowest, hasLimit ? state.first_seq : Math.min(state.first_seq, history.firstBefore));
  for (let to = highest; to >= floor && performance.now() < deadline; to -= partSize) {
    const from = Math.max(floor, to - partSize + 1);
    const stored = await readIds(account, stream, Math.max(from, state.first_seq), Math.min(to, state.last_seq));
    // Read the first sequence again, because a limit keeps deleting old messages during the read.
    if (hasLimit) floor = Math.max(floor, (await infoOf(account, stream)).state.first_seq);
    for (const [number, first, count] of ranges) {
      for (let seq = Math.max(first, from, floor); seq < first + count && seq <= to; seq += 1) {
        counts.acked += 1;
        if (stored.get(seq) !== loadMessageId(run.runId, number + seq - first)) counts.missing += 1;
      }
    }
  }
  return counts;
}

/** The Nats-Msg-Id of each message in a range of sequences. */
async function readIds(account: AccountSession, stream: string, from: number, to: number) {
  const ids = new Map<number, string | undefined>();
  if (from > to) return ids;
  for await (const messages of readRange(account, { stream, subject: null, from, to }, AbortSignal.timeout(READ_MS))) {
    for (const { seq, headers } of messages) ids.set(seq, headers.find(([name]) => name === 'Nats-Msg-Id')?.[1]);
  }
  return ids;
}

/** Reads the stream's info, with retries: the stream may still be electing a leader when the change has ended. */
function infoOf(account: AccountSession, stream: string) {
  const context = { request: `the state of ${stream}`, stream };
  return retryDuringElection(AbortSignal.timeout(READ_MS), () => account.api.streamInfo(stream, context));
}
