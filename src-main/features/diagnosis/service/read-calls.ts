import type { ActivityQuery, StreamActivity } from '#broker/observe/call/model/activity.ts';
import type { Target } from '#features/target/service/target.ts';
import { optional } from './servers.ts';

/** What the call log has seen of these streams; `undefined` outside the lab, or while the log is off. */
export async function readActivity(
  { run }: Target,
  streams: ActivityQuery['streams'],
): Promise<StreamActivity[] | undefined> {
  const asking = run.callLog?.().then((log) => log.activity({ account: run.accountId, streams }));
  return (asking && (await optional(asking, null))) ?? undefined;
}

/** Like `readActivity`, for one stream. */
export async function readCalls(
  target: Target,
  stream: ActivityQuery['streams'][number],
): Promise<StreamActivity | undefined> {
  return (await readActivity(target, [stream]))?.[0];
}

/** A stream or consumer as the call log is asked about it. */
export function lifetimeOf(name: string, created: string): { name: string; createdAt: number } {
  return { name, createdAt: Date.parse(created) || 0 };
}
