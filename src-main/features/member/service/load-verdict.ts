import { loadMessageId, type Ack } from '#broker/load/index.ts';
import type { LoadVerdict } from '#domain/member/member-change.ts';
import type { LoadService } from '#features/load/service/load-service.ts';
import { readRange } from '#features/message/service/transfer/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

const READ_MS = 15_000;

/**
 * Reads the newest acked messages of the running load back from its stream. `null` if no load runs.
 *
 * @param since the start of the change, in milliseconds since the epoch
 */
export async function judgeLoad(
  load: LoadService,
  account: AccountSession,
  since: number,
): Promise<LoadVerdict | null> {
  const acks = await load.recentAcks();
  const { status } = load;
  if (acks === null || status.at === 'idle') return null;
  const { stream } = status.plan;
  const gaps = status.gaps.filter(({ endedAt }) => (endedAt ?? Infinity) >= since);
  const lengths = gaps.map(({ startedAt, endedAt }) => (endedAt ?? Date.now()) - Math.max(startedAt, since));
  const counts = await countMissing(account, stream, status.runId, acks).catch(() => null);
  return {
    stream,
    ...(counts ?? { acked: acks.length, missing: null }),
    longestGapMs: Math.round(Math.max(0, ...lengths)),
  };
}

/** `null` if the stream deletes messages from its middle by itself, so that a missing one proves nothing. */
async function countMissing(account: AccountSession, stream: string, runId: string, acks: readonly Ack[]) {
  const { config, state } = await account.api.streamInfo(stream, { request: `the state of ${stream}`, stream });
  if (config.retention !== 'limits' || config.max_msgs_per_subject > 0) return null;
  // A limit or a purge has removed the messages before the first sequence.
  const due = acks.filter(([, sequence]) => sequence >= state.first_seq);
  const from = due.reduce((first, [, sequence]) => Math.min(first, sequence), state.last_seq);
  const stored = new Map<number, string | undefined>();
  const range = { stream, subject: null, from: Math.max(1, from), to: state.last_seq };
  for await (const messages of readRange(account, range, AbortSignal.timeout(READ_MS))) {
    for (const { seq, headers } of messages) stored.set(seq, headers.find(([name]) => name === 'Nats-Msg-Id')?.[1]);
  }
  const after = await account.api.streamInfo(stream, { request: `the state of ${stream}`, stream });
  const kept = due.filter(([, sequence]) => sequence >= after.state.first_seq);
  const missing = kept.filter(([number, sequence]) => stored.get(sequence) !== loadMessageId(runId, number));
  return { acked: kept.length, missing: missing.length };
}
